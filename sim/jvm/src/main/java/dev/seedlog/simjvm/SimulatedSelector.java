package dev.seedlog.simjvm;

import dev.seedlog.simjvm.hook.HookedThread;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A selector that waits in virtual time. Keys are kept in registration order. */
final class SimulatedSelector extends AbstractSelector {

    private final JavaProcess process;
    private final Set<SelectionKey> keys = new LinkedHashSet<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private @Nullable SimulatedThread waiter;
    private boolean isWakeupPending;

    /** The registration of a channel. */
    final class Key extends AbstractSelectionKey {

        private final SelectableChannel channel;
        private final Readiness readiness;
        private int interestOps;
        private int readyOps;

        private Key(SelectableChannel channel) {
            this.readiness = ((Readiness.Source) channel).readiness();
            this.channel = channel;
        }

        void onChannelChanged() {
            if (isValid() && (readiness.readyOps() & interestOps) != 0) {
                wakeWaiter();
            }
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return SimulatedSelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interestOps;
        }

        @Override
        public SelectionKey interestOps(int ops) {
            requireValid();
            interestOps = ops;
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return readyOps;
        }

        private void requireValid() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }
    }

    SimulatedSelector(JavaProcess process) {
        super(process.selectorProvider());
        this.process = process;
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int ops, @Nullable Object attachment) {
        Key key = new Key(channel);
        key.interestOps(ops).attach(attachment);
        key.readiness.onRegistered(key);
        keys.add(key);
        return key;
    }

    @Override
    public Set<SelectionKey> keys() {
        return Collections.unmodifiableSet(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        return selected;
    }

    @Override
    public int selectNow() {
        return selectWithin(0);
    }

    @Override
    public int select() {
        return selectWithin(HookedThread.FOREVER);
    }

    @Override
    public int select(long timeoutMs) {
        return timeoutMs == 0 ? select() : selectWithin(TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    private int selectWithin(long timeoutNanos) {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
        process.checkClientUse();
        SimulatedThread self = SimulatedThread.current();
        int ready = collectReady();
        if (ready > 0 || timeoutNanos > 0) {
            self.resetIdleTime();
        }
        if (ready == 0 && !isWakeupPending && !Thread.currentThread().isInterrupted()) {
            waiter = self;
            if (timeoutNanos > 0) {
                self.block(SimulatedThread.Wait.SOCKETS, timeoutNanos);
            } else {
                self.idle(SimulatedThread.Wait.SOCKETS);
            }
            waiter = null;
            ready = collectReady();
        }
        isWakeupPending = false;
        return ready;
    }

    private int collectReady() {
        for (SelectionKey cancelled : cancelledKeys()) {
            keys.remove(cancelled);
            selected.remove(cancelled);
            deregister((Key) cancelled);
        }
        cancelledKeys().clear();
        int ready = 0;
        for (SelectionKey each : keys) {
            Key key = (Key) each;
            int ops = key.readiness.readyOps() & key.interestOps;
            if (ops != 0) {
                key.readyOps = ops;
                selected.add(key);
                ready++;
            }
        }
        return ready;
    }

    @Override
    public Selector wakeup() {
        process.checkClientUse();
        isWakeupPending = true;
        wakeWaiter();
        return this;
    }

    private void wakeWaiter() {
        if (waiter != null) {
            waiter.wake(SimulatedThread.Wait.SOCKETS);
        }
    }

    @Override
    protected void implCloseSelector() {
        keys.forEach(SelectionKey::cancel);
        wakeWaiter();
    }
}
