package dev.seedlog.cli.tier;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.client.TerminalCommand;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.RemoteSegment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies the data that tiered topics keep in the object store. */
@Command(name = "verify", description = {"Checks the objects of tiered topics against their checksums.",
    "The command is read-only, and works whether or not the cluster is running. It skips deleted topics and topics with"
            + " tiering turned off. It also lists records that exist but are not served. Use seedlog status to detect"
            + " whether the latest uploads are missing."},
        footer = {"", "Exit status: 0 success, 1 bad or unserved objects, 2 usage, 3 no response from the object store,"
                + " 5 failed, 130 interrupted."})
@Examples({"seedlog tier verify s3://archive/prod --quick", "seedlog tier verify /mnt/archive orders"})
final class TierVerify extends TerminalCommand {

    @Mixin
    private StoreOptions store = new StoreOptions();

    @Parameters(index = "1", arity = "0..1", paramLabel = "TOPIC",
            description = "The name or the id of a topic. Default: all topics.")
    private @Nullable String nameOrId;

    @Option(names = "--quick", description = "Downloads only manifests, and compares them with listings. This finds"
            + " missing objects and wrong sizes.")
    private boolean isQuick;

    private final Table topics = new Table("TOPIC", "ID", "SEGMENTS", "SIZE", "BAD OBJECTS");
    private final Table badObjects = new Table("TOPIC", "PARTITION", "UNREADABLE OFFSETS", "OBJECT", "PROBLEM");
    private final Table unserved = new Table("TOPIC", "PARTITION", "OFFSETS", "OBJECT", "REASON");

    @Override
    protected void run() {
        ObjectStoreConfig location = store.resolve(terminal().environment());
        int count = 0;
        try (StoreSession session = new StoreSession(interruption())) {
            Bucket bucket = new Bucket(session, location);
            for (StoredTopic topic : nameOrId == null ? bucket.topics() : bucket.find(nameOrId)) {
                count += verify(topic);
            }
        } finally {
            // The results of a long run are of use even if it ends early.
            if (!topics.isEmpty() || !badObjects.isEmpty()) {
                print(report());
            }
        }
        if (count > 0) {
            throw new CommandFailure(CommandFailure.Kind.UNHEALTHY,
                    count + (count == 1 ? " object is" : " objects are")
                            + " missing or cannot be read; copy them back from a backup, or discard their records with"
                            + " seedlog topic trim");
        } else if (!unserved.isEmpty()) {
            throw new CommandFailure(CommandFailure.Kind.UNHEALTHY, "some records exist but are not served; copy the"
                    + " missing objects back, or move the unserved objects out of the object store (kafka-dump-log"
                    + " reads them)");
        } else if (topics.isEmpty()) {
            print(report());
            warn("there is no tiered topic to check");
        }
    }

    private ObjectDescription report() {
        return new ObjectDescription().table("TOPICS", topics).table("BAD OBJECTS", badObjects).table("NOT SERVED",
                unserved);
    }

    /** Returns the number of bad objects. */
    private int verify(StoredTopic topic) {
        List<StoredPartition> partitions = topic.partitions();
        if (topic.isDeleted() || partitions.stream().anyMatch(StoredPartition::isTurnedOff)) {
            return 0;
        }
        String name = topic.descriptionIn(partitions).name();
        List<RemoteSegment> segments = new ArrayList<>();
        int count = 0;
        for (StoredPartition partition : partitions) {
            segments.addAll(partition.segments().all());
            addUnserved(topic, name, partition);
            for (PartitionCheck.Problem problem : new PartitionCheck(topic, partition, !isQuick).run()) {
                count++;
                badObjects.add(name, partition.number(),
                        problem.unreadable().stream().map(PartitionCheck.Range::cell).toList(), problem.error().url(),
                        problem.error().reason());
            }
        }
        topics.add(name, topic.id(), segments.size(), StoredPartition.size(segments), count);
        return count;
    }

    private void addUnserved(StoredTopic topic, String topicName, StoredPartition partition) {
        List<ListedObject> listing = partition.list();
        for (UnservedSegment each : topic.partition(partition.number()).manifest()
                .map(manifest -> UnservedSegment.in(listing, manifest)).orElse(List.of())) {
            unserved.add(topicName, partition.number(),
                    new PartitionCheck.Range(each.name().baseOffset(), each.name().endOffset()).cell(),
                    partition.objects().url() + "/" + each.name() + BucketLayout.LOG_SUFFIX, each.reason());
        }
    }
}
