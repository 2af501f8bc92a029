package dev.seedlog.cli.migrate;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.cli.admin.ClusterStatus;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.node.migration.MigrationCheck;
import dev.seedlog.node.migration.MigrationFindings;
import dev.seedlog.node.migration.MigrationFindings.Kind;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponseTopic;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.List;

/**
 * Fetches a running cluster's health status and the metadata needed for the migration check ({@link MigrationCheck}).
 */
final class ClusterInspection {

    private final ClientSession session;
    private final MigrationFindings findings;
    private MetadataImage image = MetadataImage.EMPTY;

    ClusterInspection(ClientSession session, MigrationFindings findings) {
        this.session = session;
        this.findings = findings;
    }

    void run(MigrationCheck check) {
        session.call("describe the features", FeatureCalls.finalized()).forEach(
                (name, level) -> apply(ImageSnapshot.feature(name, level)));
        for (MetadataResponseTopic topic : session.call("describe the topics", MetadataCalls.describe(null)).topics()) {
            addTopic(requireNonNull(topic.name()));
        }
        check.checkCluster(image);
        ClusterStatus.problemsOf(session).forEach(problem -> findings.add(Kind.OBSTACLE,
                "The cluster is unhealthy: " + problem + ". Do not stop another node until 'seedlog status' succeeds"));
    }

    /** A cluster with ZooKeeper may have no topic ids, so the topics are numbered. */
    private void addTopic(String name) {
        apply(MetadataRecord
                .of(TopicRecord.builder().name(name).topicId(new Uuid(1, image.topics().byId().size())).build()));
        Pending<List<ConfigCalls.Described>> configs = session.start("describe the configuration of " + name,
                ConfigCalls.describe(ConfigResource.topic(name), SimpleCall.ANY));
        if (configs.error() == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            findings.add(Kind.NOT_CHECKED, "The settings of topics that this user may not describe");
        } else if (configs.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            configs.get().stream().filter(config -> config.source() == ConfigSource.TOPIC)
                    .forEach(config -> apply(MetadataRecord.of(ConfigRecord.builder().resourceType(ConfigResource.TOPIC)
                            .resourceName(name).name(config.name()).value(config.value()).build())));
        }
    }

    private void apply(MetadataRecord record) {
        image = RecordApplier.ANY_VERSION.apply(image, record, 0);
    }
}
