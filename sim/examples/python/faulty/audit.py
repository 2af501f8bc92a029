"""Bug: a commit that coincides with a rebalance raises an exception, which crashes the service."""

from clients import messages, new_consumer

consumer = new_consumer("audit", "logins")
for login in messages(consumer):
    print("audited", login.value().decode())
    consumer.commit(login, asynchronous=False)
