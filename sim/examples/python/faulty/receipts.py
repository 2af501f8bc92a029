"""Bug: the offset is committed before the receipt is sent, so a crash in between loses the receipt."""

import json

from clients import messages, new_consumer, new_producer, send

producer = new_producer("receipts")
consumer = new_consumer("receipts", "payments")
for message in messages(consumer):
    payment = json.loads(message.value())
    consumer.commit(message, asynchronous=False)
    send(producer, "receipts", f"You paid {payment['cents']} cents.", key=payment["id"])
