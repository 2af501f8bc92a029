package dev.seedlog.simworld;

import dev.seedlog.env.AuditBacklog;
import dev.seedlog.env.Shards;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A simulated host with a disk, a clock and processes. */
final class SimHost {

    private final SimContext context;
    private final String host;
    private final int index;
    private final Consumer<SimHost> onBoot;
    private final List<Observer> observers = new ArrayList<>();
    private final SimDisk disk;
    private SimClock clock;
    private boolean powered = true;
    private BooleanSupplier rejecting = () -> false;
    private int boots = 1;
    private long memoryBytes = Shards.DEFAULT_MEMORY_BYTES;
    private AuditBacklog auditBacklog = AuditBacklog.NONE;

    /** Observes host events that affect the host's processes. */
    interface Observer {

        /** The power has failed. */
        void powerLost();

        /** The clock has changed, so deadlines have other virtual times. */
        void clockChanged();
    }

    /**
     * Creates a host that is powered on.
     *
     * @param onBoot is called after each reboot
     */
    SimHost(SimContext context, String host, int index, Consumer<SimHost> onBoot) {
        this.context = context;
        this.host = host;
        this.index = index;
        this.onBoot = onBoot;
        this.disk = new SimDisk(context, host, index);
        this.clock = newClock();
    }

    String host() {
        return host;
    }

    int index() {
        return index;
    }

    SimDisk disk() {
        return disk;
    }

    SimClock clock() {
        return clock;
    }

    boolean powered() {
        return powered;
    }

    /** Whether all new connections are rejected. */
    boolean rejecting() {
        return rejecting.getAsBoolean();
    }

    void setRefusing(BooleanSupplier reject) {
        rejecting = reject;
    }

    void observe(Observer observer) {
        observers.add(observer);
    }

    /** Stops all processes without notice, and applies a power failure to the disk. */
    void powerCut() {
        if (!powered) {
            return;
        }
        context.trace().note(Trace.Kind.POWER_CUT, index, 0, boots, 0);
        observers.forEach(Observer::powerLost);
        powered = false;
        disk.powerCut();
    }

    /** Boots the host if it is off. */
    void powerOn() {
        if (!powered) {
            powered = true;
            boots++;
            clock = newClock();
            onBoot.accept(this);
        }
    }

    /** The number of boots. */
    int boots() {
        return boots;
    }

    private void clockChanged(long by) {
        context.trace().note(Trace.Kind.CLOCK, index, 0, by, 0);
        context.observer().onEvent(host, new HostEvent.ClockChanged());
        observers.forEach(Observer::clockChanged);
    }

    private SimClock newClock() {
        return new SimClock(context, context.stream("clock/" + host + "/" + boots), clock, this::clockChanged);
    }

    /** The heap of each process. */
    long memoryBytes() {
        return memoryBytes;
    }

    void setMemory(long bytes) {
        memoryBytes = bytes;
    }

    AuditBacklog auditBacklog() {
        return auditBacklog;
    }

    void setAuditBacklog(AuditBacklog backlog) {
        auditBacklog = backlog;
    }
}
