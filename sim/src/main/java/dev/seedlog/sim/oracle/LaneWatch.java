package dev.seedlog.sim.oracle;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows the client requests that wait in one process, independently of the scheduler's own queues. */
final class LaneWatch {

    /** The connections that have a waiting request, in arrival order. */
    private final Map<Object, Queue> queueOfConnection = new LinkedHashMap<>();
    private final Map<List<Object>, Queue> queues = new LinkedHashMap<>();

    /** The waiting requests of one lane on one event loop. */
    private static final class Queue {
        private final List<Object> key;
        private final Set<Object> connections = new LinkedHashSet<>();
        /** How often the first request was seen waiting, although no memory was draining. */
        private int idleChecks;

        Queue(List<Object> key) {
            this.key = key;
        }

        boolean startsWith(Object connection) {
            return connections.iterator().next() == connection;
        }
    }

    void add(Object connection, Object server, Object lane) {
        Queue queue = queues.computeIfAbsent(List.of(server, lane), Queue::new);
        queue.connections.add(connection);
        queueOfConnection.put(connection, queue);
    }

    /** Whether an earlier request of another connection is waiting in the lane. */
    boolean hasEarlierRequest(Object connection, Object server, Object lane) {
        Queue queue = queues.isEmpty() ? null : queues.get(List.of(server, lane));
        return queue != null && !queue.startsWith(connection);
    }

    void remove(Object connection) {
        Queue queue = queueOfConnection.remove(connection);
        if (queue == null) {
            return;
        }
        if (queue.startsWith(connection)) {
            queue.idleChecks = 0;
        }
        queue.connections.remove(connection);
        if (queue.connections.isEmpty()) {
            queues.remove(queue.key);
        }
    }

    /** Counts a check at which no memory was draining. Returns the count, or 0 unless the request is first in line. */
    int countIdleCheck(Object connection) {
        Queue queue = queueOfConnection.get(connection);
        return queue != null && queue.startsWith(connection) ? ++queue.idleChecks : 0;
    }
}
