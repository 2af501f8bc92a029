package example.retry;

import java.util.List;

/** A database table of the price changes that a shop has not yet published to Kafka. */
interface Outbox {

    /** An outbox row. Ids increase from 1. */
    record Change(int id, String product, String price) {
    }

    /** Returns the rows after the given id, in id order. */
    List<Change> after(int id);

    void delete(Change change);
}
