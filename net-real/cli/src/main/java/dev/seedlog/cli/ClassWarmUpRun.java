package dev.seedlog.cli;

import dev.seedlog.base.HostPort;
import dev.seedlog.client.warmup.ClassWarmUp;
import dev.seedlog.real.NodeListener;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import dev.seedlog.record.CodecInstances;
import java.util.concurrent.CountDownLatch;

/** Runs the {@link ClassWarmUp} client against a node to trigger class loading, then stops the node. */
final class ClassWarmUpRun implements NodeListener {

    private final CountDownLatch over = new CountDownLatch(1);

    /**
     * Starts the client in its own threads.
     *
     * @param stop stops the node
     */
    static void begin(HostPort bootstrap, Runnable stop) {
        ClassWarmUpRun run = new ClassWarmUpRun();
        RealNode client = RealNode.start(RealNodeOptions.named("class-warm-up"),
                new ClassWarmUp(bootstrap, CodecInstances.fastest(), committed -> run.over.countDown()), run);
        new Thread(() -> {
            try {
                run.over.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            client.close();
            stop.run();
        }, "class warm-up").start();
    }

    @Override
    public void ready(HostPort at) {
        // The client has no connections to serve.
    }

    @Override
    public void fatal(int exitStatus, String why) {
        over.countDown();
    }

    @Override
    public void stopped() {
        over.countDown();
    }
}
