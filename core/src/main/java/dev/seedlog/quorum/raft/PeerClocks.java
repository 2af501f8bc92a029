package dev.seedlog.quorum.raft;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.wire.extension.ClocksField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Exchanges wall clock readings with the other nodes, in the metadata log fetches that serve as the quorum's
 * heartbeats. Unlike broker heartbeats, these fetches also come from dedicated controllers, and start before a broker
 * recovers its logs.
 *
 * <p>About once a second, a fetch request carries the sender's clock, and the response carries all clocks that the
 * quorum leader knows. Between exchanges, a reading advances with this node's monotonic clock. A node that is down
 * therefore keeps its vote for a day, and restarting a node does not leave a wrong clock with only one opponent.
 * Network delays make a reading too early, never too late. Kafka nodes ignore the field, and have no reading.
 */
public final class PeerClocks {

    private static final long EXCHANGE_INTERVAL_MS = 1_000;
    private static final long MAX_AGE_MS = 24 * 3_600_000;
    /** A new broker fetches before it registers, and its clock should count from the registration on. */
    private static final long MAX_UNREGISTERED_AGE_MS = 10_000;

    private final Clock clock;
    private final int nodeId;
    private final Map<Integer, Reading> readings = new TreeMap<>();
    private Runnable onChange = () -> {};
    /** The monotonic time from which fetch requests ask for an exchange. */
    private long nextExchangeMs;

    /**
     * Another node's clock. All values are relative to this node's monotonic clock, in milliseconds.
     *
     * @param wallOffsetMs the node's wall clock minus the monotonic clock
     * @param expiryOffsetMs the same, without the forward jumps that the node is ignoring
     * @param takenMs when the reading was taken
     */
    public record Reading(long wallOffsetMs, long expiryOffsetMs, long takenMs) {
    }

    public PeerClocks(Clock clock, int nodeId) {
        this.clock = clock;
        this.nodeId = nodeId;
        this.nextExchangeMs = nowMs();
    }

    /** Sets the action that runs after readings have arrived. */
    public void whenChanged(Runnable action) {
        onChange = action;
    }

    /** Forgets old readings, and returns the remaining readings of the cluster's nodes. */
    public List<Reading> refresh(Set<Integer> nodeIds) {
        long nowMs = nowMs();
        readings.entrySet().removeIf(entry -> nowMs
                - entry.getValue().takenMs > (nodeIds.contains(entry.getKey()) ? MAX_AGE_MS : MAX_UNREGISTERED_AGE_MS));
        return nodeIds.stream().filter(readings::containsKey).map(readings::get).toList();
    }

    /** Adds this node's clock to an outgoing request, if an exchange is due. */
    FetchRequest addTo(FetchRequest request) {
        return nowMs() < nextExchangeMs ? request : request.toBuilder()
                .unknownTaggedFields(Extension.fields(new ClocksField(List.of(ownClock())))).build();
    }

    /** Records the clock in a request from a node of this cluster. */
    void onRequest(FetchRequest request) {
        ClocksField field = ClocksField.in(request);
        if (field != null) {
            record(field);
        }
    }

    /** Adds all known clocks to a response, if the request asked for an exchange. */
    FetchResponse addTo(FetchResponse response, FetchRequest request) {
        if (!ClocksField.isIn(request)) {
            return response;
        }
        long nowMs = nowMs();
        List<ClocksField.Entry> clocks = new ArrayList<>(List.of(ownClock()));
        readings.forEach((id, reading) -> clocks.add(new ClocksField.Entry(id, nowMs + reading.wallOffsetMs,
                reading.wallOffsetMs - reading.expiryOffsetMs, nowMs - reading.takenMs)));
        return response.toBuilder().unknownTaggedFields(Extension.fields(new ClocksField(clocks))).build();
    }

    /** Records the clocks in a response. */
    void onResponse(FetchResponse response) {
        ClocksField field = ClocksField.in(response);
        if (field != null) {
            nextExchangeMs = nowMs() + EXCHANGE_INTERVAL_MS;
            record(field);
        }
    }

    private void record(ClocksField field) {
        long nowMs = nowMs();
        for (ClocksField.Entry entry : field.clocks()) {
            if (entry.nodeId() != nodeId) {
                long wallOffsetMs = entry.epochMs() - nowMs;
                readings.put(entry.nodeId(),
                        new Reading(wallOffsetMs, wallOffsetMs - entry.ignoredJumpMs(), nowMs - entry.ageMs()));
            }
        }
        onChange.run();
    }

    private ClocksField.Entry ownClock() {
        return new ClocksField.Entry(nodeId, clock.epochMillis(), clock.ignoredJumpMs(), 0);
    }

    private long nowMs() {
        return Nanos.toMillis(clock.nanoTime());
    }
}
