package dev.seedlog.sim.model;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.PartitionEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.SeedlogNodes;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.oracle.metadata.MetadataReplay;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.run.RunObserver;
import dev.seedlog.sim.run.RunOptions;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Observes a simulated run, and passes its metadata records and events to a {@link PartitionTrace} per partition. */
final class TraceRecorder implements RunObserver {

    private static final String MIN_ISR = "min.insync.replicas";
    /** Media faults name a position in the file, unlike an operator's changes. */
    private static final Pattern MEDIA_FAULT = Pattern.compile("(at|from) byte \\d+");

    private final String runName;
    private final Plan plan;
    private final List<PartitionTrace> all = new ArrayList<>();
    private final Map<TopicPartition, PartitionTrace> byName = new TreeMap<>();
    private SimulatedCluster cluster;

    private TraceRecorder(String runName, Plan plan) {
        this.runName = runName;
        this.plan = plan;
    }

    /** Runs a plan, and returns the traces of its replicated partitions. */
    static List<RecordedTrace> record(String runName, Plan plan) {
        TraceRecorder recorder = new TraceRecorder(runName, plan);
        SeedResult result = SeedRun.run(plan, new SeedlogNodes(), RunOptions.USUAL.observedBy(recorder));
        if (result.verdict() != Verdict.OK) {
            System.out.println(runName + ": the simulator's own checks report "
                    + result.violations().stream().map(Violation::kind).distinct().toList());
        }
        return recorder.all.stream().flatMap(trace -> trace.finish().stream()).toList();
    }

    @Override
    public void onStart(SimulatedCluster started) {
        cluster = started;
        MetadataReplay replay = new MetadataReplay(cluster::nowNanos, (nodeId, endOffset) -> Optional.empty());
        replay.observe(this::onBatch);
        cluster.observe(replay);
        cluster.world().observe((node, event) -> cluster.servers().named(node).ifPresent(on -> onEvent(on, event)));
        cluster.world().probes().observeOffsets((node, directory, endOffset, highWatermark) -> {
            int broker = cluster.servers().on(node).orElseThrow().id();
            traceOf(partitionOf(directory), broker).ifPresent(
                    trace -> trace.onOffsets(broker, endOffset, highWatermark, cluster.world().probes()::afterTurn));
        });
    }

    private Optional<PartitionTrace> traceOf(TopicPartition partition, int broker) {
        return Optional.ofNullable(partition).map(byName::get).filter(trace -> trace.involves(broker));
    }

    private void onEvent(ServerNode node, Event event) {
        int broker = node.id();
        if (event instanceof PartitionEvent ofPartition) {
            traceOf(ofPartition.partition(), broker).ifPresent(trace -> trace.onEvent(broker, event));
        } else if (event instanceof HostEvent.End) {
            all.stream().filter(trace -> trace.involves(broker)).forEach(trace -> trace.onProcessEnded(broker));
        } else if (event instanceof HostEvent.FileChanged changed && changed.effect().equals(SimDisk.RESTORED)) {
            TopicPartition restored = partitionOf(changed.path());
            (restored == null ? byName.keySet() : List.of(restored))
                    .forEach(partition -> traceOf(partition, broker).ifPresent(trace -> trace.onRestored(broker)));
        } else if (event instanceof HostEvent.FileChanged(String path, String effect)
                && path.endsWith(LogFileNames.LOG) && MEDIA_FAULT.matcher(effect).find()) {
            traceOf(partitionOf(path.substring(0, path.lastIndexOf('/'))), broker)
                    .ifPresent(trace -> trace.onSegmentCorrupted(broker));
        }
    }

    /** Returns null if the path is not a partition directory. */
    private static TopicPartition partitionOf(String path) {
        return LogFileNames.partitionOf(path.substring(path.lastIndexOf('/') + 1));
    }

    private void onBatch(MetadataImage before, List<MetadataRecord> records, MetadataImage after) {
        boolean isMixed = cluster.servers().nodes().stream().anyMatch(ServerNode::imitatesKafka);
        byName.forEach((partition, trace) -> {
            if (isMixed) {
                trace.end("nodes that behave like Apache Kafka");
            } else if (after.topics().topic(partition.topic()) == null) {
                trace.end("");
            } else if (before.configs().isTiered(partition.topic()) && !after.configs().isTiered(partition.topic())) {
                trace.end("turning off tiered storage, which starts a new leader epoch");
            } else if (before.configs() != after.configs() || before.features() != after.features()) {
                trace.onSettings(settings(after, partition.topic()));
            }
        });
        for (MetadataRecord record : records) {
            if (record.value() instanceof PartitionChangeRecord change) {
                byName.get(new TopicPartition(after.topics().topic(change.topicId()).name(), change.partitionId()))
                        .onChange(change, plan.settings().beyondBudget());
                continue;
            }
            if (record.value() instanceof PartitionRecord created) {
                onCreated(after, after.topics().topic(created.topicId()), created.partitionId());
            } else if (record.value() instanceof RegisterBrokerRecord registration
                    && registration.brokerEpoch() != before.cluster().brokerEpoch(registration.brokerId())) {
                onRegistered(cluster.servers().broker(registration.brokerId()).orElseThrow());
            }
            byName.values().forEach(PartitionTrace::closeChange);
        }
    }

    private void onCreated(MetadataImage image, TopicImage topic, int number) {
        TopicPartition partition = new TopicPartition(topic.name(), number);
        PartitionTrace trace = new PartitionTrace(runName + ", " + partition, settings(image, topic.name()),
                topic.partition(number), cluster::nowNanos);
        all.add(trace);
        if (byName.put(partition, trace) != null) {
            // Events identify partitions by name.
            trace.end("a topic that reuses a deleted topic's name");
        }
    }

    private void onRegistered(ServerNode node) {
        byName.forEach((partition, trace) -> {
            if (trace.involves(node.id())) {
                ReplicaLog log = node.log(partition);
                trace.onRegistered(node.id(), log == null ? 0 : log.endOffset());
            }
        });
    }

    private PartitionTrace.Settings settings(MetadataImage image, String topic) {
        String minIsr = Stream.of(ConfigResource.topic(topic), ConfigResource.ALL_BROKERS)
                .flatMap(resource -> Stream.ofNullable(image.configs().value(resource, MIN_ISR))).findFirst()
                .orElse(cluster.brokers().get(0).server().setting(MIN_ISR, "1"));
        return new PartitionTrace.Settings(Integer.parseInt(minIsr),
                image.features().eligibleLeaderReplicasEnabled(),
                image.metadataVersion().bumpsLeaderEpochWhenIsrShrinks());
    }
}
