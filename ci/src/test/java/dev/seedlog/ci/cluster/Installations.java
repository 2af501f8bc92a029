package dev.seedlog.ci.cluster;

import dev.seedlog.sim.driver.NodeImplementation;
import java.nio.file.Path;
import java.util.List;

/** The Seedlog and Kafka installations that checks run. Paths are relative to the root of the checkout. */
final class Installations {

    static final Path LAUNCHER = Path.of("bin/seedlog");
    static final NodeImplementation SEEDLOG = NodeImplementation.seedlog(LAUNCHER);
    /** JVM options for a quick start and timestamped logs. They are not suitable for benchmarks. */
    static final List<String> KAFKA_OPTIONS = List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.showDateTime=true", "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");

    private Installations() {
    }
}
