package dev.seedlog.cli.tier;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.client.TerminalCommand;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.bucket.TopicDescription;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Describes the topics in an object store. */
@Command(name = "describe", description = {"Shows the topics in an object store, or one topic's partitions.",
    "The command is read-only and needs no cluster. END is the offset after the last uploaded record. UNLISTED counts"
            + " objects from uploads in progress and objects awaiting deletion. QUARANTINED counts objects that the"
            + " leader keeps because they may hold the only copy of records lost from the log."},
        footer = {"", "Exit status: 0 success, 2 usage, 3 no response from the object store, 5 failed, 130"
                + " interrupted."})
@Examples({"seedlog tier describe s3://archive/prod", "seedlog tier describe server.properties orders"})
final class TierDescribe extends TerminalCommand {

    @Mixin
    private StoreOptions store = new StoreOptions();

    @Parameters(index = "1", arity = "0..1", paramLabel = "TOPIC", description = "The name or the id of a topic.")
    private @Nullable String nameOrId;

    @Override
    protected void run() {
        ObjectStoreConfig location = store.resolve(terminal().environment());
        try (StoreSession session = new StoreSession(interruption())) {
            Bucket bucket = new Bucket(session, location);
            ObjectDescription report =
                    new ObjectDescription().field("LOCATION", bucket.url()).field("CLUSTER", bucket.owner());
            print(nameOrId == null ? report.table("TOPICS", topics(bucket))
                    : describe(bucket.findOne(nameOrId), report));
        }
    }

    private static Table topics(Bucket bucket) {
        Table table = new Table("TOPIC", "ID", "STATE", "PARTITIONS", "SEGMENTS", "SIZE", "NEWEST RECORD");
        for (StoredTopic topic : bucket.topics()) {
            List<StoredPartition> partitions = topic.partitions();
            List<RemoteSegment> segments = partitions.stream().flatMap(each -> each.segments().all().stream()).toList();
            table.add(topic.descriptionIn(partitions).name(), topic.id(), state(topic, partitions), partitions.size(),
                    segments.size(), StoredPartition.size(segments), StoredPartition.newestRecord(segments));
        }
        return table;
    }

    private static String state(StoredTopic topic, List<StoredPartition> partitions) {
        if (topic.isDeleted()) {
            return "deleted";
        } else if (partitions.stream().anyMatch(StoredPartition::isTurnedOff)) {
            return "turned off";
        } else if (partitions.stream().anyMatch(partition -> partition.manifest().isEmpty())) {
            return "bad manifest";
        }
        return partitions.stream().allMatch(partition -> partition.origins().isEmpty()) ? "tiered" : "restored";
    }

    private static ObjectDescription describe(StoredTopic topic, ObjectDescription report) {
        List<StoredPartition> partitions = topic.partitions();
        TopicDescription description = topic.descriptionIn(partitions);
        Table configs = new Table("KEY", "VALUE");
        description.configs().forEach(configs::add);
        Table good = new Table("PARTITION", "START", "END", "SEGMENTS", "SIZE", "EPOCH", "NEWEST RECORD", "UNLISTED",
                "QUARANTINED");
        Table origins = new Table("PARTITION", "END", "ORIGIN");
        Table bad = new Table("PARTITION", "OBJECT", "PROBLEM");
        for (StoredPartition partition : partitions) {
            StoreError error = partition.read().error();
            if (error == null) {
                addRow(good, partition, partition.read().get());
            } else {
                bad.add(partition.number(), error.url(), error.reason());
            }
            Map<String, Long> ends = new LinkedHashMap<>();
            partition.segments().all().stream().filter(RemoteSegment::isRestored)
                    .forEach(segment -> ends.put(segment.origin(), segment.endOffset()));
            ends.forEach((origin, endOffset) -> origins.add(partition.number(), endOffset, origin));
        }
        return report.field("TOPIC", description.name()).field("ID", topic.id())
                .field("STATE", state(topic, partitions)).table("CONFIGS", configs).table("PARTITIONS", good)
                .table("RESTORED", origins).table("BAD MANIFESTS", bad);
    }

    private static void addRow(Table table, StoredPartition partition, PartitionManifest manifest) {
        RemoteSegments segments = manifest.segments();
        List<SegmentName> unlisted = partition.list().stream()
                .flatMap(object -> Stream.ofNullable(SegmentName.ofKey(object.key())))
                .filter(name -> !segments.lists(name)).toList();
        long quarantine = unlisted.stream().filter(manifest::quarantines).count();
        table.add(partition.number(), segments.startOffset(), segments.endOffset(), segments.all().size(),
                StoredPartition.size(segments.all()), manifest.leaderEpoch(),
                StoredPartition.newestRecord(segments.all()), unlisted.size() - quarantine, quarantine);
    }
}
