"""Fix: the event id comes from the outbox row. A crash still repeats the event, but consumers can skip the copy."""

import os
import sqlite3

from clients import new_producer, send

producer = new_producer("relay")
database = sqlite3.connect(os.environ["DATABASE"], isolation_level=None)
for row_id, event in database.execute("SELECT id, event FROM outbox ORDER BY id").fetchall():
    send(producer, "events", event, key=f"event-{row_id}")
    database.execute("DELETE FROM outbox WHERE id = ?", [row_id])
