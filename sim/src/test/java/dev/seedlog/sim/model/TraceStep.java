package dev.seedlog.sim.model;

import dev.seedlog.metadata.PartitionImage;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * One observed step of a partition. {@code specs/tla/TraceValidation.tla} maps it to an action of the specification.
 *
 * @param action the kind of step
 * @param nanos the virtual time
 * @param broker the broker that acts, or -1 for the controller
 * @param epoch the leader epoch in which the broker acts
 * @param offset the resulting log end offset, or the new high watermark
 * @param state the resulting partition state, the settings or the proposal, as a TLA+ record; empty for other steps
 */
record TraceStep(Action action, long nanos, int broker, int epoch, long offset, String state) {

    enum Action {
        CHANGE, UNCLEAN_ELECTION, UPDATE_FEATURES, CRASH, LOSE_DATA, REGISTER, REGISTER_WITH_LOSS, REPORT_LOSS,
        DELETE_LOG, LEAD, APPEND,
        COMMIT, PROPOSE, CONFIRM, TRUNCATE, FETCH, POLL
    }

    TraceStep withOffset(long other) {
        return new TraceStep(action, nanos, broker, epoch, other, state);
    }

    static String stateOf(PartitionImage partition) {
        return ("[leader |-> %d, leaderEpoch |-> %d, isr |-> %s, elr |-> %s, "
                + "replicas |-> %s, adding |-> %s, removing |-> %s]")
                .formatted(partition.leader(), partition.leaderEpoch(), set(partition.isr()), set(partition.elr()),
                        set(partition.replicas()), set(partition.assignment().adding()),
                        set(partition.assignment().removing()));
    }

    static String set(Collection<Integer> brokers) {
        return brokers.stream().sorted().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
    }

    /** The step as a call of the operator {@code S} in the generated module. */
    String toTla() {
        return "S(\"%s\",%d,%d,%d,%s)".formatted(action, broker, epoch, offset, state.isEmpty() ? "0" : state);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%9.3fs  %-9s %-9s %s", nanos / 1e9,
                broker < 0 ? "metadata" : "broker " + broker,
                action, state.isEmpty() ? "epoch " + epoch + ", offset " + offset : state.replace(" |->", ""));
    }
}
