package example.retry;

import java.util.List;
import java.util.TreeMap;

/** An in-memory outbox table. */
class FakeOutbox implements Outbox {

    private final TreeMap<Integer, Change> rows = new TreeMap<>();
    private int lastId;

    void insert(String product, String price) {
        lastId++;
        rows.put(lastId, new Change(lastId, product, price));
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    @Override
    public List<Change> after(int id) {
        return List.copyOf(rows.tailMap(id, false).values());
    }

    @Override
    public void delete(Change change) {
        rows.remove(change.id());
    }
}
