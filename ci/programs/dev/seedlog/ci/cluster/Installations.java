package dev.seedlog.ci.cluster;

import dev.seedlog.sim.driver.ChildProcesses;
import dev.seedlog.sim.driver.NodeImplementation;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The Seedlog and Kafka installations that checks run. Paths are relative to the root of the checkout. */
final class Installations {

    static final Path LAUNCHER = Path.of("bin/seedlog");
    static final NodeImplementation SEEDLOG = NodeImplementation.seedlog(LAUNCHER);
    /** JVM options for a quick start and timestamped logs. They are not suitable for benchmarks. */
    static final List<String> KAFKA_OPTIONS = List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.showDateTime=true", "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");

    private static final Path DIRECTORY = Path.of("target/installations").toAbsolutePath();
    private static final Map<String, String> KAFKA_CLASS_PATHS = new HashMap<>();

    private Installations() {
    }

    /** Returns a Kafka release, such as {@code 3.9.1}. Maven downloads missing jars. */
    static NodeImplementation kafka(String version) {
        return NodeImplementation.kafka("Kafka " + version, kafkaClassPath(version), KAFKA_OPTIONS);
    }

    static String kafkaClassPath(String version) {
        return KAFKA_CLASS_PATHS.computeIfAbsent(version, unresolved -> {
            Path file = DIRECTORY.resolve("kafka-" + version + ".classpath");
            run("./mvnw", "-q", "-B", "-ntp", "-f", "ci/clients/kafka-tools/pom.xml", "dependency:build-classpath",
                    "-Dkafka.version=" + version, "-Dmdep.outputFile=" + file, "-DexcludeArtifactIds=slf4j-reload4j");
            return CheckFiles.read(file).strip();
        });
    }

    /** Returns the Seedlog in a built checkout, which is named after its commit. */
    static NodeImplementation seedlog(Path checkout) {
        return NodeImplementation.seedlog("Seedlog " + checkout.getFileName(),
                List.of(checkout.resolve(LAUNCHER).toString()));
    }

    /** Runs a setup command that must succeed. */
    static void run(String... command) {
        int status = ChildProcesses.start(new ProcessBuilder(command).inheritIO()).onExit().join().exitValue();
        if (status != 0) {
            throw new IllegalStateException(String.join(" ", command) + " failed with exit status " + status);
        }
    }
}
