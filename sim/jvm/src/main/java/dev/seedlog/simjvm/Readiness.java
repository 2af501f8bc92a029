package dev.seedlog.simjvm;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.simjvm.hook.HookedThread;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channel;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/** Tracks which I/O operations a simulated channel is ready for, and the selectors and threads waiting for them. */
final class Readiness {

    private final Channel channel;
    private final IntSupplier readyOps;
    private final List<SimulatedSelector.Key> keys = new ArrayList<>();
    private final List<SimulatedThread> waiters = new ArrayList<>();

    /** A simulated channel. */
    interface Source {
        Readiness readiness();
    }

    Readiness(Channel channel, IntSupplier readyOps) {
        this.channel = channel;
        this.readyOps = readyOps;
    }

    int readyOps() {
        return readyOps.getAsInt();
    }

    void onRegistered(SimulatedSelector.Key key) {
        keys.removeIf(each -> !each.isValid());
        keys.add(key);
    }

    void onChanged() {
        keys.forEach(SimulatedSelector.Key::onChannelChanged);
        waiters.forEach(waiter -> waiter.wake(SimulatedThread.Wait.SOCKETS));
    }

    /** Waits as a blocking channel does: an interrupt closes it. */
    void awaitAsChannel(int op) throws IOException {
        while (isPending(op) && !Thread.currentThread().isInterrupted()) {
            block(HookedThread.FOREVER);
        }
        if (!channel.isOpen()) {
            throw new AsynchronousCloseException();
        }
        if (Thread.currentThread().isInterrupted()) {
            channel.close();
            throw new ClosedByInterruptException();
        }
    }

    /** Waits as a Socket does, which only the interrupt of a virtual thread closes. A timeout of 0 is none. */
    void awaitAsSocket(int op, int timeoutMs, String action) throws IOException {
        Clock clock = SimulatedThread.current().process().env().clock();
        long deadlineNanos = clock.nanoTime() + Nanos.ofMillis(timeoutMs);
        while (isPending(op)) {
            if (Thread.currentThread() instanceof VirtualThreadStandIn self && self.isInterrupted()) {
                channel.close();
                throw new SocketException("Closed by interrupt");
            }
            long leftNanos = timeoutMs == 0 ? HookedThread.FOREVER : deadlineNanos - clock.nanoTime();
            if (leftNanos <= 0) {
                throw new SocketTimeoutException(action + " timed out");
            }
            block(leftNanos);
        }
        if (!channel.isOpen()) {
            throw new SocketException("Socket closed");
        }
    }

    private boolean isPending(int op) {
        return channel.isOpen() && (readyOps() & op) == 0;
    }

    private void block(long timeoutNanos) {
        SimulatedThread self = SimulatedThread.current();
        waiters.add(self);
        self.block(SimulatedThread.Wait.SOCKETS, timeoutNanos);
        waiters.remove(self);
    }
}
