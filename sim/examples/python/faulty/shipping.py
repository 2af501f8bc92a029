"""Bug: a crash between the send and the commit ships the order again, even though the producer is idempotent."""

from clients import messages, new_consumer, new_producer, send

producer = new_producer("shipping")
consumer = new_consumer("shipping", "orders")
for order in messages(consumer):
    send(producer, "shipments", order.value())
    consumer.commit(order, asynchronous=False)
