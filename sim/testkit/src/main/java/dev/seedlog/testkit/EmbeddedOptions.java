package dev.seedlog.testkit;

import dev.seedlog.sim.driver.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster options parsed from an {@link EmbeddedSeedlog} annotation, including its Spring-compatible attributes.
 *
 * @param ports the client ports in broker order, possibly fewer than there are brokers; 0 selects a free port
 */
record EmbeddedOptions(ClusterSpec spec, Security security, List<Integer> ports, boolean hasSchemaRegistry) {
    private static final Pattern FIRST_PORT = Pattern.compile("\\s*listeners\\s*=[^,]*:(\\d+)");

    /**
     * Parses an annotation.
     *
     * @param placeholders resolves property placeholders in topic names and settings
     * @throws IllegalArgumentException for an invalid count, an unknown setting or an invalid value
     */
    static EmbeddedOptions of(EmbeddedSeedlog annotation, UnaryOperator<String> placeholders) {
        int brokers = annotation.count() == 1 ? annotation.brokers() : annotation.count();
        if (annotation.brokers() != 1 && annotation.brokers() != brokers) {
            throw new IllegalArgumentException("brokers and count are aliases: set only one");
        }
        List<String> ofSpring = Stream.of(annotation.brokerProperties()).map(placeholders).toList();
        List<String> config = new ArrayList<>(List.of("controlled.shutdown.enable=" + annotation.controlledShutdown()));
        ofSpring.stream().filter(setting -> !isSkipped(setting.split("=", 2)[0].strip())).forEach(config::add);
        Stream.of(annotation.config()).map(placeholders).forEach(config::add);
        List<Integer> ports = IntStream.of(annotation.ports()).boxed().toList();
        if (ports.size() > brokers) {
            throw new IllegalArgumentException("too many ports: " + ports + " for " + brokers + " brokers");
        } else if (ports.isEmpty() && brokers == 1) {
            ports = ofSpring.stream().map(FIRST_PORT::matcher).filter(Matcher::lookingAt)
                    .map(found -> Integer.valueOf(found.group(1))).limit(1).toList();
        }
        String[] topics = Stream.of(annotation.topics()).map(placeholders).toArray(String[]::new);
        return new EmbeddedOptions(
                ClusterSpec.of(brokers, topics, annotation.partitions(), config.toArray(String[]::new)),
                annotation.security(), ports, annotation.schemaRegistry());
    }

    /** Kafka has ignored {@code port} since 3.0, but many tests still have it. */
    private static boolean isSkipped(String name) {
        return name.isEmpty() || name.equals("port") || ClusterSpec.RESERVED.contains(name);
    }
}
