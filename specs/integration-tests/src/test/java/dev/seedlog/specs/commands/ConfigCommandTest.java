package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code seedlog config} against a real cluster. */
class ConfigCommandTest {

    private final RealCluster cluster =
            ClusterDriver.real().config("message.max.bytes", "1000000").topic("orders", 1, 1).start();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    private CommandRun config(String line) {
        return CommandRun.of(cluster, "config " + line);
    }

    private void awaitValue(String value, String source) {
        String row = "[{\"key\":\"max.message.bytes\",\"value\":\"" + value + "\",\"source\":\"" + source + "\"}]\n";
        Supplier<String> actual = () -> config("get -t orders max.message.bytes --json").succeeds();
        cluster.awaitUntil(row, () -> actual.get().equals(row), actual);
    }

    @Test
    void theStrongestSourceOfAValueIsShown() {
        awaitValue("1000000", "static");
        config("set --cluster message.max.bytes=2000000").succeeds();
        awaitValue("2000000", "cluster");
        config("set --broker 1 message.max.bytes=3000000").succeeds();
        awaitValue("3000000", "broker");
        assertEquals("""
                KEY                OLD VALUE  NEW VALUE
                max.message.bytes  3000000    4000000
                """, config("set --topic orders max.message.bytes=4000000").succeeds());
        awaitValue("4000000", "topic");
        assertFalse(config("get -t orders --no-defaults").succeeds().contains("default"));
        config("unset --topic orders max.message.bytes").succeeds();
        awaitValue("3000000", "broker");
        assertTrue(config("unset --topic orders max.message.bytes").err().contains("was not set on topic 'orders'"));
    }

    @Test
    void aGroupHasSettingsBeforeItExists() {
        String key = "share.delivery.count.limit";
        assertEquals("[{\"key\":\"" + key + "\",\"old_value\":\"5\",\"new_value\":\"3\"}]\n",
                config("set --group workers " + key + "=3 --json").succeeds());
        cluster.awaitUntil(() -> config("get -g workers " + key).succeeds().endsWith(" 3      group\n"));
        config("unset --group workers " + key).succeeds();
        cluster.awaitUntil(() -> config("get -g workers " + key).succeeds().endsWith(" 5      default\n"));
        config("set -g workers group." + key + "=3").fails(ExitStatus.USAGE, "did you mean '" + key + "'?");
        config("set -g workers share.auto.offset.reset=start").fails(ExitStatus.FAILURE, "latest, earliest or");
    }

    @Test
    void mistakesAreNamedAndSecretsAreHidden() {
        config("get").fails(ExitStatus.USAGE, "specify one of --topic NAME, --group ID, --broker ID or --cluster");
        config("get --broker 7").fails(ExitStatus.FAILURE, "broker 7 is down or does not exist");
        config("get -t ordres").fails(ExitStatus.FAILURE, "topic 'ordres'");
        config("set -t orders retention.ms=soon").fails(ExitStatus.FAILURE, "INVALID_CONFIG");
        config("unset -t orders retension.ms").fails(ExitStatus.USAGE, "did you mean 'retention.ms'?");
        config("set -t orders log.retention.hours=1").fails(ExitStatus.USAGE, "did you mean 'retention.ms'?");
        config("set --cluster retention.ms=1").fails(ExitStatus.USAGE, "did you mean 'log.retention.ms'?");
        assertFalse(config("set --broker 1 my.plugin.token=s3cret --force").succeeds().contains("s3cret"));
        cluster.awaitUntil(() -> config("get --broker 1 my.plugin.token").out().contains("(hidden)"));
        config("unset --broker 1 my.plugin.token").succeeds();
    }
}
