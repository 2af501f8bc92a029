package dev.seedlog.real;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A barrier that pauses a node. Each shard (event loop) blocks here between iterations until the node is resumed. */
final class NodePause {

    private final CountDownLatch runningShards;
    private final CountDownLatch ended = new CountDownLatch(1);

    NodePause(int shards) {
        this.runningShards = new CountDownLatch(shards);
    }

    /** Blocks the thread of a shard until the pause ends. */
    void hold() throws InterruptedException {
        runningShards.countDown();
        ended.await();
    }

    /** Waits until all shards are held; false after the timeout. */
    boolean awaitHeld(long timeoutMs) throws InterruptedException {
        return runningShards.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /** Lets the shards continue. */
    void end() {
        ended.countDown();
    }
}
