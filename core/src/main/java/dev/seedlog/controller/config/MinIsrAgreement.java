package dev.seedlog.controller.config;

import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.ReplicatedStateMachine;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ControllerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.wire.metadata.RegisterControllerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cluster-wide {@code min.insync.replicas} equal to the value in the controllers' configuration files. Kafka
 * copies that value only when the cluster is created, and ignores later changes to the files.
 *
 * <p>Each controller announces its setting when it registers. The stored value changes only when all voters agree, so
 * neither a typo on one node nor a failover in the middle of a rolling restart changes it. A value that an operator has
 * set stays until the operator deletes it.
 */
public final class MinIsrAgreement {

    private static final Logger LOG = LoggerFactory.getLogger(MinIsrAgreement.class);
    private static final String UNSET_COMMAND = "'seedlog config unset --cluster " + ClusterMinIsr.KEY + "'";

    private final ControllerState controller;
    /** A time in the past, which serves as the deadline of a check that is due. */
    private long activatedNanos;
    /** Whether a controller has registered since the last check. */
    private boolean hasNewRegistration;
    /** The voters at the last check. They change without a metadata record. */
    private List<Integer> checkedVoters = List.of();
    /** The warning that was logged last. */
    private Optional<String> logged = Optional.empty();

    public MinIsrAgreement(ControllerState controller) {
        this.controller = controller;
    }

    /** This node has become the active controller. */
    public void activate(long nowNanos) {
        activatedNanos = nowNanos;
        hasNewRegistration = true;
    }

    /** The active controller has applied a record. */
    public void onApplied(MetadataRecord record) {
        hasNewRegistration |= record.value() instanceof RegisterControllerRecord;
    }

    public long nextDeadlineNanos() {
        return hasNewRegistration ? activatedNanos : ReplicatedStateMachine.NEVER;
    }

    public boolean isCheckDue() {
        return hasNewRegistration || !checkedVoters.equals(controller.voters().ids());
    }

    /** Stores the voters' value if it applies and has changed. Otherwise, logs why the files have no effect. */
    public Decision<MetadataRecord, ?> check(DecisionPoint at) {
        DecisionBuilder<MetadataRecord> decision = new DecisionBuilder<>(at);
        List<MetadataRecord> records = recordsToApply();
        records.forEach(decision::append);
        decision.requireOneBatch();
        decision.change(() -> {
            hasNewRegistration = false;
            checkedVoters = controller.voters().ids();
            Optional<String> warning = records.isEmpty() ? warning() : Optional.empty();
            if (!warning.equals(logged)) {
                logged = warning;
                warning.ifPresent(text -> LOG.warn("{}", text));
            }
        });
        return decision.unasked();
    }

    private List<MetadataRecord> recordsToApply() {
        MetadataImage image = controller.image();
        ClusterMinIsr stored = ClusterMinIsr.of(image.configs());
        ClusterMinIsr wanted = stored.followsFiles() ? agreed().orElse(stored) : stored;
        if (wanted.equals(stored)) {
            return List.of();
        }
        List<MetadataRecord> records = new ArrayList<>(wanted.toRecords());
        if (!Objects.equals(wanted.value(), stored.value())) {
            ElrReset reset = new ElrReset(image, controller.partitions());
            try {
                reset.minimumChanged(null);
            } catch (RejectedException e) {
                LOG.warn("Failed to change {} to {}, because too many partitions are degraded. When they have"
                        + " recovered, run {}", ClusterMinIsr.KEY, wanted, UNSET_COMMAND);
                return List.of();
            }
            records.addAll(reset.records().list());
        }
        return records;
    }

    /** What to store when an operator deletes the cluster-wide value. */
    ClusterMinIsr afterDeletion() {
        return controller.image().features().eligibleLeaderReplicasEnabled()
                ? agreed().orElse(ClusterMinIsr.ofFiles(MinIsr.UNSET))
                : new ClusterMinIsr(ClusterMinIsr.Origin.UNKNOWN, null);
    }

    /** A sentence if the stored value may not be what the operator expects. */
    public Optional<String> warning() {
        MetadataImage image = controller.image();
        ClusterMinIsr stored = ClusterMinIsr.of(image.configs());
        if (stored.value() == null) {
            return Optional.empty();
        }
        String inEffect = ClusterMinIsr.KEY + " is " + (stored.isUnset() ? "unset" : stored.value());
        Map<Integer, MinIsr> files = announced();
        if (stored.followsFiles()) {
            return files.values().stream().distinct().count() == 1 ? Optional.empty()
                    : Optional.of(inEffect + ", because the voters' configuration files disagree: " + describe(files)
                            + ". Set the same value on all voters, and restart them.");
        }
        boolean overridesFiles = files.values().stream().map(ClusterMinIsr::ofFiles)
                .anyMatch(file -> !file.isUnset() && !stored.value().equals(file.value()));
        if (overridesFiles) {
            return Optional.of(inEffect + " for the cluster, which overrides the voters' configuration files: "
                    + describe(files) + ". To apply the files, run " + UNSET_COMMAND + ".");
        }
        boolean wouldNeedMoreCopies = files.containsValue(MinIsr.UNSET)
                && MinIsr.UNSET.forReplicas(image.cluster().brokers().size()) > 1;
        return stored.mayBeInheritedDefault() && wouldNeedMoreCopies
                ? Optional.of(inEffect + " for the cluster, so acks=all can acknowledge a single copy. To require two"
                        + " copies for topics with three replicas, run " + UNSET_COMMAND + ".")
                : Optional.empty();
    }

    private Optional<ClusterMinIsr> agreed() {
        Map<Integer, MinIsr> files = announced();
        boolean isUnanimous = files.keySet().containsAll(controller.voters().ids())
                && files.values().stream().distinct().count() == 1;
        return isUnanimous ? Optional.of(ClusterMinIsr.ofFiles(controller.settings().minIsr())) : Optional.empty();
    }

    /** The setting of each voter that has announced one, by node id. */
    private Map<Integer, MinIsr> announced() {
        Map<Integer, MinIsr> files = new TreeMap<>();
        for (int voter : controller.voters().ids()) {
            ControllerImage registered = controller.image().cluster().controllers().get(voter);
            if (registered != null) {
                registered.minIsr().ifPresent(setting -> files.put(voter, setting));
            }
        }
        // This process may not have replaced its predecessor's registration yet.
        files.put(controller.settings().nodeId(), controller.settings().minIsr());
        return files;
    }

    private static String describe(Map<Integer, MinIsr> files) {
        return files.entrySet().stream().map(file -> switch (file.getValue()) {
            case MinIsr.Configured(int value) -> value + " on node " + file.getKey();
            case MinIsr.Unset() -> "unset on node " + file.getKey();
        }).collect(Collectors.joining(", "));
    }
}
