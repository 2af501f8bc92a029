"""A member of a LiveGroup with confluent-kafka (librdkafka). It has the arguments of GroupMember.java."""

import select
import sys

import confluent_kafka
from confluent_kafka import Consumer, KafkaException, TopicPartition

BOOTSTRAP, FOLDER, NAME, TOPICS = sys.argv[1:5]
HISTORY = open(f"{FOLDER}/history", "ab", buffering=0)


def log(event, topic, partition, *offset):
    HISTORY.write(" ".join([NAME, event, f"{topic}-{partition}", *map(str, offset)]).encode() + b"\n")


def listener(event):
    return lambda _, partitions: [log(event, each.topic, each.partition) for each in partitions]


def read_and_commit(consumer, message):
    log("read", message.topic(), message.partition(), message.offset())
    try:
        offsets = [TopicPartition(message.topic(), message.partition(), message.offset() + 1)]
        for result in consumer.commit(offsets=offsets, asynchronous=False):
            if result.error is None:
                log("committed", result.topic, result.partition, result.offset)
    except KafkaException as e:
        print(f"the next owner reads this record again: {e}", flush=True)


def main():
    print(f"librdkafka {confluent_kafka.libversion()[0]}", flush=True)
    consumer = Consumer({"bootstrap.servers": BOOTSTRAP, "reconnect.backoff.max.ms": 200,
                         **dict(setting.split("=", 1) for setting in sys.argv[5:])})
    consumer.subscribe([TOPICS], on_assign=listener("assigned"), on_revoke=listener("revoked"),
                       on_lost=listener("lost"))
    while not select.select([sys.stdin], [], [], 0)[0]:
        # One record at a time: consume() can revoke a partition before it returns the records of that partition.
        message = consumer.poll(0.1)
        if message is None:
            continue
        if message.error() is None:
            read_and_commit(consumer, message)
        elif message.error().fatal():
            raise KafkaException(message.error())
        else:
            print(message.error(), flush=True)
    consumer.close()


main()
