from confluent_kafka import Consumer, Producer


def test_a_record_makes_a_round_trip(kafka):
    producer = Producer({"bootstrap.servers": kafka.bootstrap_servers})
    producer.produce("greetings", "hello")
    producer.flush()

    group = {"group.id": "readers", "auto.offset.reset": "earliest"}
    consumer = Consumer({"bootstrap.servers": kafka.bootstrap_servers, **group})
    consumer.subscribe(["greetings"])
    message = consumer.poll(30)
    consumer.close()
    assert message.value() == b"hello"
