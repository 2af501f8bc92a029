package example.rebalance;

/** The database table of invoices, shared by all instances of the billing service. */
interface Invoices {

    boolean exists(String order);

    void insert(String order) throws InterruptedException;

    /** Atomically inserts a row if absent, like {@code ON CONFLICT DO NOTHING}. Returns whether it was inserted. */
    boolean insertIfAbsent(String order) throws InterruptedException;
}
