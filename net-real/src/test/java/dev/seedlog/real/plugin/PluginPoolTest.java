package dev.seedlog.real.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.plugin.Plugin;
import dev.seedlog.env.plugin.Plugins;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PluginPoolTest {

    private final PluginPool pool = new PluginPool("node", "policy", new Plugin() {
    });
    private final BlockingQueue<Object> outcomes = new LinkedBlockingQueue<>();

    @AfterEach
    void close() throws InterruptedException {
        pool.close().join();
    }

    private Plugins.Submission submit(Plugins.Task<Plugin, Object> task) {
        return pool.submit(task, outcomes::add, failure -> outcomes.add(failure.getMessage()));
    }

    @Test
    void threadsAndQueueAreBoundedAndRecover() throws InterruptedException {
        List<Plugins.Submission> running = new ArrayList<>();
        for (int i = 0; i < PluginPool.MAX_THREADS; i++) {
            running.add(submit(plugin -> hang()));
            assertEquals("started", outcomes.take());
        }
        List<Plugins.Submission> queued =
                Stream.generate(() -> submit(plugin -> "withdrawn")).limit(PluginPool.MAX_QUEUED_TASKS).toList();
        submit(plugin -> "too many");
        assertEquals("the policy is overloaded", outcomes.take());
        assertTrue(queued.stream().allMatch(Plugins.Submission::tryWithdraw));

        submit(plugin -> Thread.currentThread().isInterrupted());
        assertFalse(running.get(0).tryWithdraw());
        assertTrue(running.get(0).interrupt().contains("PluginPoolTest.hang"));
        assertEquals(List.of("interrupted", false), List.of(outcomes.take(), outcomes.take()));
    }

    private String hang() {
        outcomes.add("started");
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
        return "interrupted";
    }

    @Test
    void theMessageOfAnExceptionIsNotReported() throws InterruptedException {
        submit(plugin -> {
            throw new NoSuchMethodError("hunter2");
        });
        String reported = (String) outcomes.take();
        assertTrue(reported.startsWith("the policy threw java.lang.NoSuchMethodError at "), reported);
        assertFalse(reported.contains("hunter2"));
    }

    @Test
    void secretsAreRemovedFromStartupErrors() {
        PluginSecrets secrets = new PluginSecrets();
        Map.of("oauth.client.secret", "hunter2", "user_bob", "hunter", "host", "vault").forEach(secrets::add);
        secrets.hidePermanently();
        assertEquals("java.io.IOException: (hidden) at https://(hidden)@vault",
                PluginSecrets.describe(new IOException("hunter2 at https://a:b@vault")));
    }
}
