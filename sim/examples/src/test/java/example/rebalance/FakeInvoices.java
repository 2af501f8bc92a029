package example.rebalance;

import java.util.ArrayList;
import java.util.List;

/** An in-memory invoice table. Writes take time, because a fault can affect a thread only while it is blocked. */
class FakeInvoices implements Invoices {

    private static final int WRITE_MS = 100;

    private final List<String> orders = new ArrayList<>();

    List<String> orders() {
        return orders;
    }

    @Override
    public boolean exists(String order) {
        return orders.contains(order);
    }

    @Override
    public void insert(String order) throws InterruptedException {
        Thread.sleep(WRITE_MS);
        orders.add(order);
    }

    @Override
    public boolean insertIfAbsent(String order) throws InterruptedException {
        Thread.sleep(WRITE_MS);
        return !exists(order) && orders.add(order);
    }
}
