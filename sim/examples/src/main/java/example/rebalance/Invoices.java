package example.rebalance;

/** A table in a database that all instances share. */
interface Invoices {

    boolean exists(String order);

    void insert(String order) throws InterruptedException;

    /** Inserts a missing row atomically, as {@code ON CONFLICT DO NOTHING} does. Returns whether it was missing. */
    boolean insertIfAbsent(String order) throws InterruptedException;
}
