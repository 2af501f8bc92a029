"""Fix: the offset is committed after the receipt is acknowledged. A crash can only repeat a receipt."""

import json

from clients import messages, new_consumer, new_producer, send

producer = new_producer("receipts")
consumer = new_consumer("receipts", "payments")
for message in messages(consumer):
    payment = json.loads(message.value())
    send(producer, "receipts", f"You paid {payment['cents']} cents.", key=payment["id"])
    consumer.commit(message, asynchronous=False)
