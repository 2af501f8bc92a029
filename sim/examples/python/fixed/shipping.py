"""Fix: a transaction commits the shipment and the order's offset together."""

from confluent_kafka import TopicPartition

from clients import messages, new_consumer, new_producer, send

producer = new_producer("shipping", transactional=True)
producer.init_transactions()
consumer = new_consumer("shipping", "orders")
for order in messages(consumer):
    producer.begin_transaction()
    send(producer, "shipments", order.value())
    position = TopicPartition(order.topic(), order.partition(), order.offset() + 1)
    producer.send_offsets_to_transaction([position], consumer.consumer_group_metadata())
    producer.commit_transaction()
