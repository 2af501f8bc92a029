package dev.seedlog.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The partition replicas that this broker hosts for one topic. */
final class ReplicaTopic {

    private final String name;
    private final List<Replica> byNumber = new ArrayList<>();

    ReplicaTopic(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    @Nullable Replica partition(int number) {
        return number >= 0 && number < byNumber.size() ? byNumber.get(number) : null;
    }

    void put(int number, Replica replica) {
        while (byNumber.size() <= number) {
            byNumber.add(null);
        }
        byNumber.set(number, replica);
    }

    void remove(int number) {
        byNumber.set(number, null);
    }

    Collection<Replica> partitions() {
        List<Replica> present = new ArrayList<>();
        addTo(present);
        return Collections.unmodifiableList(present);
    }

    void addTo(List<Replica> all) {
        for (Replica replica : byNumber) {
            if (replica != null) {
                all.add(replica);
            }
        }
    }
}
