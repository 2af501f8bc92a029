"""Fix: the service keeps polling. A later commit covers the record, or the partition's next owner repeats it."""

from confluent_kafka import KafkaError, KafkaException

from clients import messages, new_consumer

REBALANCE_ERRORS = {KafkaError.REBALANCE_IN_PROGRESS, KafkaError.ILLEGAL_GENERATION, KafkaError.UNKNOWN_MEMBER_ID}

consumer = new_consumer("audit", "logins")
for login in messages(consumer):
    print("audited", login.value().decode())
    try:
        consumer.commit(login, asynchronous=False)
    except KafkaException as exception:
        if exception.args[0].code() not in REBALANCE_ERRORS:
            raise
