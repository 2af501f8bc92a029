package example.retry;

import java.util.List;

/** A table of the changes that a shop has yet to publish. */
interface Outbox {

    /** A row. Ids ascend from 1. */
    record Change(int id, String product, String price) {
    }

    /** The rows with higher ids, in their order. */
    List<Change> after(int id);

    void delete(Change change);
}
