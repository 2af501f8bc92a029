package dev.seedlog.sim.workload.operator;

import static java.util.Objects.requireNonNull;

import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.FeatureCalls;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.sim.workload.client.Expected;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.plan.ClusterAction;
import dev.seedlog.wire.ErrorCode;
import java.util.EnumSet;
import java.util.Set;

/**
 * Simulated operator actions that update feature levels. No other client changes features, so the operator knows a
 * lower bound for metadata.version.
 */
final class FeatureActions {

    private static final int MAX_LEVELS_BACK = 3;

    private final Workload workload;
    private final AdminClient admin;
    private final RandomSource random;
    private MetadataVersion reached;
    private MetadataVersion asked;
    private boolean upgrading;

    /**
     * @param started the metadata.version at the start of the run
     */
    FeatureActions(Workload workload, AdminClient admin, RandomSource random, MetadataVersion started) {
        this.workload = workload;
        this.admin = admin;
        this.random = random;
        this.reached = started;
        this.asked = started;
    }

    /** Whether the cluster has the latest metadata.version. */
    boolean latest() {
        return reached == MetadataVersion.LATEST;
    }

    /** Requests a later metadata.version: the next one, or a later one. */
    void upgrade() {
        int above = MetadataVersion.LATEST.level() - asked.level();
        int levels = above == 0 ? 0 : 1 + random.nextInt(random.nextInt(2) == 0 ? 1 : above);
        upgradeTo(requireNonNull(MetadataVersion.ofLevel(asked.level() + levels)));
    }

    /** Requests the latest metadata.version. */
    void upgradeToLatest() {
        upgradeTo(MetadataVersion.LATEST);
    }

    /** Updates run one at a time and never go below an earlier one, so all must succeed. */
    private void upgradeTo(MetadataVersion next) {
        if (upgrading || latest()) {
            return;
        }
        upgrading = true;
        asked = next;
        admin.call(FeatureCalls.update(MetadataVersion.FEATURE, next.level(), FeatureCalls.Change.UPGRADE),
                new Expected<>(workload.recorder(), "upgrading to metadata version " + next, Set.of(), done -> {
                    upgrading = false;
                    reached = next;
                    workload.clusterWork().did(ClusterAction.UPGRADE);
                }, (error, certain) -> upgrading = false));
    }

    /** Enables eligible leader replicas, or tries a downgrade, which fails if it would lose metadata records. */
    void change() {
        if (random.nextInt(2) == 0) {
            turnEligibleOn();
        } else {
            goBack();
        }
    }

    private void turnEligibleOn() {
        Set<ErrorCode> allowed = reached.hasEligibleLeaderReplicas() ? Set.of()
                : EnumSet.of(ErrorCode.INVALID_UPDATE_VERSION);
        admin.call(FeatureCalls.update(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS, (short) 1,
                FeatureCalls.Change.UPGRADE),
                new Expected<>(workload.recorder(),
                        "turning eligible leader replicas on", allowed,
                        done -> workload.clusterWork().did(ClusterAction.CHANGE_FEATURES), (error, certain) -> {}));
    }

    private void goBack() {
        int newRecords = reached.level();
        while (newRecords > MetadataVersion.LOWEST.level()
                && !requireNonNull(MetadataVersion.ofLevel(newRecords)).changesRecords()) {
            newRecords--;
        }
        short level = (short) (newRecords - 1 - random.nextInt(MAX_LEVELS_BACK));
        admin.call(FeatureCalls.update(MetadataVersion.FEATURE, level, FeatureCalls.Change.SAFE_DOWNGRADE),
                new Expected<>(workload.recorder(), "downgrading to metadata version " + level,
                        EnumSet.of(ErrorCode.INVALID_UPDATE_VERSION), done -> workload.recorder().broken(
                                "unsafe-downgrade", Scope.of(Subject.METADATA_LOG),
                                "the downgrade to metadata version " + level
                                        + " was accepted, although that version cannot"
                                        + " represent all possible records"),
                        (error, certain) -> workload.recorder().reachedIf(RunSituation.DOWNGRADE_REJECTED,
                                error == ErrorCode.INVALID_UPDATE_VERSION && level >= MetadataVersion.LOWEST.level())));
    }
}
