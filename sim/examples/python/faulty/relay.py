"""Bug: each attempt gets a new event id, so consumers cannot recognize an event that a crash has repeated."""

import os
import sqlite3
import uuid

from clients import new_producer, send

producer = new_producer("relay")
database = sqlite3.connect(os.environ["DATABASE"], isolation_level=None)
for row_id, event in database.execute("SELECT id, event FROM outbox ORDER BY id").fetchall():
    send(producer, "events", event, key=str(uuid.uuid4()))
    database.execute("DELETE FROM outbox WHERE id = ?", [row_id])
