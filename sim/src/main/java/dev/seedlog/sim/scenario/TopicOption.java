package dev.seedlog.sim.scenario;

import dev.seedlog.sim.workload.plan.TopicPlan;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** An option for creating a topic in a scenario. The defaults are one partition and at most 3 replicas. */
public final class TopicOption {

    private final Consumer<Shape> effect;

    private TopicOption(Consumer<Shape> effect) {
        this.effect = effect;
    }

    /** Sets the number of partitions. */
    public static TopicOption partitions(int count) {
        return new TopicOption(shape -> shape.partitions = count);
    }

    /** Sets the replication factor. */
    public static TopicOption replicas(int count) {
        return new TopicOption(shape -> shape.replicas = count);
    }

    /** Sets {@code min.insync.replicas}. */
    public static TopicOption minIsr(int count) {
        return setting("min.insync.replicas", String.valueOf(count));
    }

    /** Sets a configuration. */
    public static TopicOption setting(String name, String value) {
        return new TopicOption(shape -> shape.settings.put(name, value));
    }

    static TopicPlan plan(String topic, int usualReplicas, TopicOption... options) {
        Shape shape = new Shape(usualReplicas);
        for (TopicOption option : options) {
            option.effect.accept(shape);
        }
        return new TopicPlan(topic, shape.partitions, shape.settings, TopicPlan.Kind.KEPT, (short) shape.replicas);
    }

    /** Collects the options. */
    private static final class Shape {
        private int partitions = 1;
        private int replicas;
        private final Map<String, String> settings = new TreeMap<>();

        private Shape(int replicas) {
            this.replicas = replicas;
            // A register in the history, which is written with the creation.
            settings.put("max.message.bytes", "2000000");
        }
    }
}
