package dev.seedlog.controller.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.ControllerFixture;
import dev.seedlog.controller.node.BrokerRegistrationHandler;
import dev.seedlog.controller.node.NodeRegistrationHandler;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import dev.seedlog.wire.message.ControllerRegistrationRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.seedlog.wire.message.UpdateFeaturesRequest;
import dev.seedlog.wire.message.UpdateFeaturesRequest.FeatureUpdateKey;
import dev.seedlog.wire.message.UpdateFeaturesResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The levels that features can be set to, and the effects. */
class UpdateFeaturesHandlerTest {

    private static final String ELR = SupportedFeatures.ELIGIBLE_LEADER_REPLICAS;
    private static final short VERSION = 2;
    private static final byte UPGRADE = 1;
    private static final byte SAFE = 2;
    private static final byte UNSAFE = 3;

    private final ControllerFixture cluster = new ControllerFixture().brokers(2);

    private static FeatureUpdateKey update(String feature, int level, byte type) {
        return FeatureUpdateKey.builder().feature(feature).maxVersionLevel((short) level).upgradeType(type).build();
    }

    private static UpdateFeaturesRequest request(FeatureUpdateKey... updates) {
        return UpdateFeaturesRequest.builder().featureUpdates(List.of(updates)).build();
    }

    private UpdateFeaturesResponse set(FeatureUpdateKey... updates) {
        return cluster.respond(cluster.command(UpdateFeaturesHandler.CALL, request(updates), VERSION));
    }

    private String rejected(FeatureUpdateKey... updates) {
        Rejection rejection = cluster.rejection(cluster.command(UpdateFeaturesHandler.CALL, request(updates), VERSION));
        assertEquals(ErrorCode.INVALID_UPDATE_VERSION, rejection.error());
        return rejection.message();
    }

    private int level(String feature) {
        return cluster.image().features().level(feature);
    }

    /** The request of {@code kafka-features upgrade --release-version 4.3}. */
    @Test
    void aReleaseUpgradeLeavesKraftVersionUnchanged() {
        int latest = MetadataVersion.LATEST.level();
        set(update(MetadataVersion.FEATURE, latest, UPGRADE), update(SupportedFeatures.KRAFT, 1, UPGRADE),
                update(ELR, 1, UPGRADE));
        assertEquals(List.of(latest, 1, 0), List.of(level(MetadataVersion.FEATURE), level(ELR),
                level(SupportedFeatures.KRAFT)));
        rejected(update(SupportedFeatures.KRAFT, 1, UPGRADE));
    }

    @Test
    void aFeatureIsTurnedOnAndOff() {
        UpdateFeaturesResponse response = set(update(ELR, 1, UPGRADE));
        assertEquals(0, response.errorCode());
        assertEquals(List.of(), response.results(), "version 2 has one error for all");
        assertEquals(1, level(ELR));
        set(update(ELR, 0, SAFE));
        assertEquals(0, level(ELR));
    }

    @Test
    void version0And1HaveAResultForEachFeature() {
        UpdateFeaturesResponse response = cluster.respond(cluster.command(UpdateFeaturesHandler.CALL,
                request(update(ELR, 1, UPGRADE)), (short) 1));
        assertEquals(1, response.results().size());
        assertEquals(ELR, response.results().get(0).feature());
        FeatureUpdateKey down = FeatureUpdateKey.builder().feature(ELR).maxVersionLevel((short) 0).allowDowngrade(true)
                .build();
        cluster.respond(cluster.command(UpdateFeaturesHandler.CALL, request(down), (short) 0));
        assertEquals(0, level(ELR));
    }

    @Test
    void enablingElrReplacesPerBrokerMinIsrWithAClusterWideValue() {
        AlterConfigsResource ofBroker = AlterConfigsResource.builder().resourceType(ConfigResource.BROKER)
                .resourceName("1").configs(List.of(AlterableConfig.builder().name("min.insync.replicas")
                        .configOperation((byte) 0).value("2").build()))
                .build();
        cluster.respond(AlterConfigsHandler.INCREMENTAL_CALL,
                IncrementalAlterConfigsRequest.builder().resources(List.of(ofBroker)).build());
        assertEquals("2", cluster.image().configs().value(ConfigResource.broker(1), "min.insync.replicas"));
        set(update(ELR, 1, UPGRADE));

        assertEquals("1", cluster.image().configs().value(ConfigResource.ALL_BROKERS, "min.insync.replicas"));
        assertEquals(null, cluster.image().configs().value(ConfigResource.broker(1), "min.insync.replicas"));
    }

    @Test
    void theLevelChangeMustMatchTheUpgradeType() {
        set(update(ELR, 1, UPGRADE));
        rejected(update(ELR, 0, UPGRADE));
        set(update(ELR, 0, UNSAFE));
        rejected(update(ELR, 1, SAFE));
        rejected(update(ELR, 1, (byte) 4));
        rejected(update(ELR, 1, (byte) 0));
    }

    @Test
    void featureUpdatesAreAtomic() {
        assertTrue(rejected(update(ELR, 1, UPGRADE), update("share.version", 1, UPGRADE)).contains("share.version"));
        assertEquals(0, level(ELR));
    }

    @Test
    void aLevelThatSomeNodeDoesNotHaveIsRejected() {
        assertTrue(rejected(update(ELR, 2, UPGRADE)).contains("this controller"));
        rejected(update(ELR, -1, SAFE));
        cluster.respond(BrokerRegistrationHandler.CALL, cluster.registration(5, 1).features(List.of(
                BrokerRegistrationRequest.Feature.builder().name(MetadataVersion.FEATURE)
                        .minSupportedVersion((short) 7).maxSupportedVersion(MetadataVersion.LATEST.level()).build()))
                .build());
        assertTrue(rejected(update(ELR, 1, UPGRADE)).contains("broker 5"));
    }

    @Test
    void checksTheFeaturesOfControllersToo() {
        cluster.respond(NodeRegistrationHandler.REGISTER_CALL,
                ControllerRegistrationRequest.builder().controllerId(7)
                        .incarnationId(new Uuid(7, 7)).build());
        assertTrue(rejected(update(ELR, 1, UPGRADE)).contains("controller 7"));
    }

    @Test
    void raisingSeedlogVersionRequiresAllBrokersAndVotersToRunSeedlog() {
        FeatureUpdateKey raise = update(SupportedFeatures.SEEDLOG, 1, UPGRADE);
        cluster.controller.shareQuorumWith(() -> List.of(7));
        assertTrue(rejected(raise).contains("broker 0"));

        for (int broker : List.of(0, 1)) {
            BrokerRegistrationRequest kafka = cluster.registration(broker, 70).build();
            cluster.respond(BrokerRegistrationHandler.CALL, kafka.toBuilder().features(List.of(kafka.features().get(0),
                    BrokerRegistrationRequest.Feature.builder().name(SupportedFeatures.SEEDLOG)
                            .maxSupportedVersion((short) 1).build()))
                    .build());
        }
        assertTrue(rejected(raise).contains("voter 7"));

        cluster.controller.shareQuorumWith(List::of);
        set(raise);
        assertTrue(rejected(update(SupportedFeatures.SEEDLOG, 0, UNSAFE)).contains("cannot be lowered"));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION,
                cluster.rejection(BrokerRegistrationHandler.CALL, cluster.registration(0, 71).build()).error());
    }

    @Test
    void rejectsKraftVersionUpdates() {
        rejected(update(SupportedFeatures.KRAFT, 1, UPGRADE));
    }

    @Test
    void validateOnlyChangesNoFeature() {
        long before = cluster.log.endOffset();
        cluster.respond(cluster.command(UpdateFeaturesHandler.CALL, request(update(ELR, 1, UPGRADE)).toBuilder()
                .validateOnly(true).build(), VERSION));
        assertEquals(before, cluster.log.endOffset());
        assertEquals(0, level(ELR));
    }

    @Test
    void rejectsMetadataDowngradesAcrossRecordChanges() {
        ControllerFixture old = new ControllerFixture(MetadataVersion.V4_0_IV0);
        assertEquals(ErrorCode.INVALID_UPDATE_VERSION, old.rejection(old.command(UpdateFeaturesHandler.CALL,
                request(update(ELR, 1, UPGRADE)), VERSION)).error());
        old.respond(old.command(UpdateFeaturesHandler.CALL, request(update(MetadataVersion.FEATURE,
                MetadataVersion.V4_2_IV1.level(), UPGRADE), update(ELR, 1, UPGRADE)), VERSION));
        assertEquals(MetadataVersion.V4_2_IV1, old.image().metadataVersion());
        old.respond(old.command(UpdateFeaturesHandler.CALL, request(update(MetadataVersion.FEATURE,
                MetadataVersion.V4_0_IV1.level(), SAFE)), VERSION));
        assertEquals(MetadataVersion.V4_0_IV1, old.image().metadataVersion());

        for (byte type : new byte[] {UPGRADE, SAFE, UNSAFE}) {
            assertEquals(ErrorCode.INVALID_UPDATE_VERSION, old.rejection(old.command(UpdateFeaturesHandler.CALL,
                    request(update(MetadataVersion.FEATURE, MetadataVersion.V4_0_IV0.level(), type)),
                    VERSION)).error());
        }
    }
}
