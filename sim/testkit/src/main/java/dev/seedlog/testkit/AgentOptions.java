package dev.seedlog.testkit;

import dev.seedlog.simjvm.agent.Agent;
import java.util.Objects;

/** Checks that the JVM was started with the Java agent and the options that simulated tests require. */
final class AgentOptions {

    private static final String HASH_OPTIONS = "-XX:+UnlockExperimentalVMOptions -XX:hashCode=2";

    private AgentOptions() {
    }

    /** @throws IllegalStateException if the options are missing; the message shows what to add to the build */
    static void require() {
        if (!Agent.hasOptions()) {
            throw new IllegalStateException(advice(
                    Objects.requireNonNullElse(AgentOptions.class.getPackage().getImplementationVersion(), "VERSION")));
        }
    }

    static String advice(String version) {
        return "A simulated test needs Seedlog's agent. Add this line to your build.\nMaven, in <properties>:\n"
                + "  <argLine>\"-javaagent:${settings.localRepository}/dev/seedlog/seedlog-test/" + version
                + "/seedlog-test-" + version + ".jar\" " + HASH_OPTIONS + "</argLine>\nGradle, in tasks.test:\n"
                + "  jvmArgs(\"-javaagent:\" + classpath.find { it.name.startsWith(\"seedlog-test-\") }, \""
                + HASH_OPTIONS.replace(" ", "\", \"") + "\")";
    }
}
