package dev.seedlog.controller.config;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ConfigSchema;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.PartitionIndex;
import dev.seedlog.controller.call.PolicyDecisions;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.StorageImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.AlterConfigsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Handles AlterConfigs, versions 0 to 2, which replaces all configurations of a resource, and IncrementalAlterConfigs,
 * versions 0 and 1, which changes single keys. Each resource is altered completely or rejected. Duplicate resources are
 * rejected.
 */
public final class AlterConfigsHandler {

    /** AlterConfigs as nodes send it to the active controller. */
    public static final ControllerCall<AlterConfigsRequest, AlterConfigsResponse> CALL = new Call();
    /** IncrementalAlterConfigs as nodes send it to the active controller. */
    public static final ControllerCall<IncrementalAlterConfigsRequest,
            IncrementalAlterConfigsResponse> INCREMENTAL_CALL = new IncrementalCall();

    private static final String MIN_IN_SYNC_REPLICAS = "min.insync.replicas";

    private final MetadataImage image;
    private final PartitionIndex partitions;
    private final ConfigSchema schema;
    private final MinIsrAgreement minIsr;
    private final @Nullable PolicyDecisions policies;
    private final RecordList records = new RecordList();
    private final Map<ConfigResource, Integer> timesAsked = new TreeMap<>();
    private final Map<ConfigResource, Rejection> results = new TreeMap<>();
    /** The configurations including the changes accepted so far, because changes to two resources can conflict. */
    private ConfigsImage validated;

    private AlterConfigsHandler(CallContext call) {
        this.image = call.controller().image();
        this.partitions = call.controller().partitions();
        this.schema = call.controller().schema();
        this.minIsr = new MinIsrAgreement(call.controller());
        this.policies = call.policies();
        this.validated = image.configs();
    }

    Decision<MetadataRecord, IncrementalAlterConfigsResponse> decide(IncrementalAlterConfigsRequest request) {
        List<ConfigResource> asked = new ArrayList<>();
        for (IncrementalAlterConfigsRequest.AlterConfigsResource resource : request.resources()) {
            ask(new ConfigResource(resource.resourceType(), resource.resourceName()), asked);
        }
        for (IncrementalAlterConfigsRequest.AlterConfigsResource resource : request.resources()) {
            ConfigResource key = new ConfigResource(resource.resourceType(), resource.resourceName());
            alter(key, Api.INCREMENTAL_ALTER_CONFIGS, () -> incremental(key, resource.configs()));
        }
        List<IncrementalAlterConfigsResponse.AlterConfigsResourceResponse> responses = new ArrayList<>();
        for (ConfigResource resource : asked) {
            Rejection result = results.get(resource);
            responses.add(IncrementalAlterConfigsResponse.AlterConfigsResourceResponse.builder()
                    .resourceType(resource.type()).resourceName(resource.name())
                    .errorCode(requireNonNull(result).error().code()).errorMessage(result.message()).build());
        }
        IncrementalAlterConfigsResponse response =
                IncrementalAlterConfigsResponse.builder().responses(responses).build();
        return request.validateOnly() ? Decision.read(response) : Decision.atomic(allRecords(), response);
    }

    Decision<MetadataRecord, AlterConfigsResponse> decide(AlterConfigsRequest request) {
        List<ConfigResource> asked = new ArrayList<>();
        for (AlterConfigsRequest.AlterConfigsResource resource : request.resources()) {
            ask(new ConfigResource(resource.resourceType(), resource.resourceName()), asked);
        }
        for (AlterConfigsRequest.AlterConfigsResource resource : request.resources()) {
            ConfigResource key = new ConfigResource(resource.resourceType(), resource.resourceName());
            alter(key, Api.ALTER_CONFIGS, () -> replacement(key, resource.configs()));
        }
        List<AlterConfigsResponse.AlterConfigsResourceResponse> responses = new ArrayList<>();
        for (ConfigResource resource : asked) {
            Rejection result = results.get(resource);
            responses.add(AlterConfigsResponse.AlterConfigsResourceResponse.builder()
                    .resourceType(resource.type()).resourceName(resource.name())
                    .errorCode(requireNonNull(result).error().code()).errorMessage(result.message()).build());
        }
        AlterConfigsResponse response = AlterConfigsResponse.builder().responses(responses).build();
        return request.validateOnly() ? Decision.read(response) : Decision.atomic(allRecords(), response);
    }

    /** The requested values of a resource; null deletes. */
    @FunctionalInterface
    private interface Wanted {
        Map<String, String> changes();
    }

    private void ask(ConfigResource resource, List<ConfigResource> asked) {
        if (timesAsked.merge(resource, 1, Integer::sum) == 1) {
            asked.add(resource);
        }
    }

    private void alter(ConfigResource resource, Api api, Wanted wanted) {
        try {
            if (requireNonNull(timesAsked.get(resource)) > 1) {
                throw new RejectedException(ErrorCode.INVALID_REQUEST, "Duplicate resource.");
            }
            requireValidName(resource);
            Map<String, String> changes = wanted.changes();
            validate(resource, changes);
            requireExisting(resource);
            RecordList ofResource = new RecordList();
            Map<String, String> explicit = new TreeMap<>();
            changes.forEach((key, value) -> {
                // Brokers reload files that a value refers to, such as key stores, even if the value is the same.
                boolean same = Objects.equals(image.configs().value(resource, key), value);
                if (!same || resource.type() == ConfigResource.BROKER) {
                    recordsOf(resource, key, value).forEach(ofResource::add);
                    // As in Kafka, a policy does not see the values that AlterConfigs deletes by omitting them.
                    if (value != null || api == Api.INCREMENTAL_ALTER_CONFIGS) {
                        explicit.put(key, value);
                    }
                }
            });
            Rejection violation =
                    policies == null ? null : policies.check(resource, schema.normalize(resource.type(), explicit));
            if (violation != null) {
                results.put(resource, violation);
                return;
            }
            takeOverThrottles(resource, changes.keySet(), ofResource);
            records.addAll(ofResource);
            changes.forEach((key, value) -> validated = validated.with(resource, key, value));
            results.put(resource, Rejection.of(ErrorCode.NONE));
        } catch (RejectedException e) {
            if (e.rejection().error() == ErrorCode.POLICY_VIOLATION) {
                // The limit applies to the whole request, not to this resource.
                throw e;
            }
            results.put(resource, e.rejection());
        }
    }

    /** Deleting the cluster-wide {@code min.insync.replicas} returns it to the controllers' configuration files. */
    private List<MetadataRecord> recordsOf(ConfigResource resource, String key, @Nullable String value) {
        if (resource.equals(ConfigResource.ALL_BROKERS) && key.equals(MIN_IN_SYNC_REPLICAS)) {
            return (value == null ? minIsr.afterDeletion() : new ClusterMinIsr(ClusterMinIsr.Origin.OPERATOR, value))
                    .toRecords();
        }
        return List.of(MetadataRecord.of(ConfigRecord.builder().resourceType(resource.type())
                .resourceName(resource.name()).name(key).value(value).build()));
    }

    /**
     * Transfers ownership of throttle rates to the operator who sets them, even if the values are unchanged, so that
     * the balancer does not remove them later.
     */
    private void takeOverThrottles(ConfigResource resource, Set<String> keys, RecordList ofResource) {
        BalancerImage balancer = BalancerImage.of(image);
        for (String key : resource.type() == ConfigResource.BROKER ? keys : List.<String>of()) {
            balancer.recordsTo(balancer.withThrottle(new BalancerImage.Setting(resource, key), null))
                    .forEach(ofResource::add);
        }
    }

    private static void requireValidName(ConfigResource resource) {
        switch (resource.type()) {
            case ConfigResource.TOPIC -> {
                String problem = TopicNames.problem(resource.name());
                if (problem != null) {
                    throw new RejectedException(
                            resource.name().isEmpty() ? ErrorCode.INVALID_REQUEST : ErrorCode.INVALID_TOPIC_EXCEPTION,
                            problem);
                }
            }
            case ConfigResource.BROKER -> requireNodeId(resource.name());
            case ConfigResource.GROUP -> {
                if (resource.name().isEmpty()) {
                    throw new RejectedException(ErrorCode.INVALID_REQUEST, "The group name must not be empty.");
                }
            }
            case ConfigResource.CLIENT_METRICS -> {
                if (resource.name().isEmpty()) {
                    throw new RejectedException(ErrorCode.INVALID_REQUEST, "The subscription name must not be empty.");
                }
            }
            case ConfigResource.BROKER_LOGGER -> throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "Log level changes must be sent directly to the broker.");
            default -> throw new RejectedException(ErrorCode.INVALID_REQUEST,
                    "Unknown resource type " + resource.type() + ".");
        }
    }

    private static void requireNodeId(String name) {
        if (name.isEmpty()) {
            return;
        }
        int id;
        try {
            id = Integer.parseInt(name);
        } catch (NumberFormatException e) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, "Broker '" + name + "' is not a number.");
        }
        if (id < 0) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, "Broker " + name + " is negative.");
        }
    }

    /** As in Kafka, a bad value is reported before a missing resource. */
    private void requireExisting(ConfigResource resource) {
        if (resource.type() == ConfigResource.TOPIC && image.topics().topic(resource.name()) == null) {
            throw new RejectedException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "There is no topic '" + resource.name() + "'.");
        }
        if (resource.type() == ConfigResource.BROKER && !resource.name().isEmpty()) {
            int id = Integer.parseInt(resource.name());
            if (image.cluster().broker(id) == null && image.cluster().controllers().get(id) == null) {
                throw new RejectedException(ErrorCode.BROKER_ID_NOT_REGISTERED, "There is no node " + id + ".");
            }
        }
    }

    private Map<String, String> incremental(ConfigResource resource, List<AlterableConfig> configs) {
        Map<String, String> changes = new TreeMap<>();
        for (AlterableConfig config : configs) {
            ConfigOperation operation = ConfigOperation.ofCode(config.configOperation());
            if (operation == null) {
                throw new RejectedException(ErrorCode.INVALID_REQUEST,
                        "Unknown operation " + config.configOperation() + " for " + config.name() + ".");
            }
            if (operation != ConfigOperation.DELETE && config.value() == null) {
                throw new RejectedException(ErrorCode.INVALID_REQUEST,
                        operation + " of " + config.name() + " needs a value.");
            }
            requireOnce(config.name(), changes);
            changes.put(config.name(), changed(resource, config, operation));
        }
        return changes;
    }

    private @Nullable String changed(ConfigResource resource, AlterableConfig config, ConfigOperation operation) {
        return switch (operation) {
            case SET -> config.value();
            case DELETE -> null;
            case APPEND, SUBTRACT -> {
                if (!schema.isList(resource.type(), config.name())) {
                    throw new RejectedException(ErrorCode.INVALID_CONFIG,
                            "Can't " + operation + " to " + config.name() + ": it is not a list.");
                }
                String list = image.configs().value(resource, config.name());
                yield operation.applyToList(list != null ? list : schema.defaultValue(resource.type(), config.name()),
                        requireNonNull(config.value()));
            }
        };
    }

    private Map<String, String> replacement(ConfigResource resource,
            List<AlterConfigsRequest.AlterableConfig> configs) {
        Map<String, String> changes = new TreeMap<>();
        for (AlterConfigsRequest.AlterableConfig config : configs) {
            if (config.value() == null) {
                throw new RejectedException(ErrorCode.INVALID_REQUEST, config.name() + " needs a value.");
            }
            requireOnce(config.name(), changes);
            changes.put(config.name(), config.value());
        }
        for (String key : image.configs().of(resource).keySet()) {
            changes.putIfAbsent(key, null);
        }
        return changes;
    }

    private static void requireOnce(String key, Map<String, String> changes) {
        if (changes.containsKey(key)) {
            throw new RejectedException(ErrorCode.INVALID_REQUEST, key + " is specified more than once.");
        }
    }

    private void validate(ConfigResource resource, Map<String, String> changes) {
        TreePMap<String, String> after = image.configs().of(resource);
        for (Map.Entry<String, String> change : changes.entrySet()) {
            requireCordonSupport(resource, change.getKey());
            after = change.getValue() == null ? after.minus(change.getKey())
                    : after.plus(change.getKey(), change.getValue());
        }
        schema.validate(validated, resource, after);
        SeedlogFeature.requireForTiering(image, resource, after);
        changes.forEach((key, value) -> requireOneMinIsr(resource, key, value));
        requireSameRestoredOffsets(resource, after);
    }

    /**
     * Rejects new restored offsets for an existing topic. A new replica's log starts at the restored offset, so the
     * replica could join the ISR without having the records.
     */
    private void requireSameRestoredOffsets(ConfigResource resource, Map<String, String> after) {
        String key = TopicConfigKeys.SEEDLOG_REMOTE_RESTORED_OFFSETS.name();
        String offsets = after.getOrDefault(key, "");
        if (resource.type() == ConfigResource.TOPIC && !offsets.isEmpty()
                && !offsets.equals(image.configs().value(resource, key))) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG,
                    key + " can only be set when a topic is created; use seedlog tier restore");
        }
    }

    /**
     * With eligible leader replicas, all brokers must have the same min.insync.replicas, because eligibility depends on
     * it (KIP-966).
     */
    private void requireOneMinIsr(ConfigResource resource, String key, @Nullable String value) {
        if (!image.features().eligibleLeaderReplicasEnabled() || resource.type() != ConfigResource.BROKER
                || !key.equals(MIN_IN_SYNC_REPLICAS)) {
            return;
        }
        if (!resource.name().isEmpty() && value != null) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG, MIN_IN_SYNC_REPLICAS
                    + " cannot be set for one broker while eligible leader replicas are enabled.");
        }
    }

    private void requireCordonSupport(ConfigResource resource, String key) {
        if (resource.type() == ConfigResource.BROKER && key.equals(BrokerConfigKeys.CORDONED_LOG_DIRS.name())
                && !image.metadataVersion().hasCordonedDirectories()) {
            throw new RejectedException(ErrorCode.INVALID_CONFIG,
                    key + " needs " + MetadataVersion.FEATURE + " " + MetadataVersion.V4_3_IV0 + " or later.");
        }
    }

    /**
     * Returns all records for the request. Disabling tiered storage for a topic first bumps its leader epochs, to
     * separate the remote segments that must be deleted from any later uploads ({@link StorageImage#turnOffEpoch}).
     */
    private List<MetadataRecord> allRecords() {
        List<MetadataRecord> all = new ArrayList<>();
        for (ConfigResource resource : results.keySet()) {
            TopicImage topic = resource.type() == ConfigResource.TOPIC ? image.topics().topic(resource.name()) : null;
            if (topic != null && image.configs().isTiered(topic.name()) && !validated.isTiered(topic.name())) {
                topic.partitions().forEach((number, partition) -> all.add(MetadataRecord.of(PartitionChangeRecord
                        .builder().topicId(topic.id()).partitionId(number).leader(partition.leader()).build(),
                        image.metadataVersion().partitionRecordVersion())));
            }
        }
        all.addAll(withClearedElr());
        return all;
    }

    /** A new min.insync.replicas makes the current eligible leader replicas invalid. */
    private List<MetadataRecord> withClearedElr() {
        ElrReset reset = new ElrReset(image, partitions);
        for (MetadataRecord record : records.list()) {
            ConfigRecord config = (ConfigRecord) record.value();
            ConfigResource resource = new ConfigResource(config.resourceType(), config.resourceName());
            if (config.name().equals(MIN_IN_SYNC_REPLICAS)
                    && !Objects.equals(config.value(), image.configs().value(resource, MIN_IN_SYNC_REPLICAS))) {
                reset.minimumChanged(config.resourceType() == ConfigResource.TOPIC ? config.resourceName() : null);
            }
        }
        records.addAll(reset.records());
        return records.list();
    }

    private static final class Call extends ControllerCall<AlterConfigsRequest, AlterConfigsResponse> {

        Call() {
            super(Api.ALTER_CONFIGS, AlterConfigsRequest::read, AlterConfigsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, AlterConfigsResponse> decide(CallContext call, AlterConfigsRequest request) {
            return new AlterConfigsHandler(call).decide(request);
        }

        @Override
        public AlterConfigsResponse rejected(AlterConfigsRequest request, short version, Rejection rejection) {
            List<AlterConfigsResponse.AlterConfigsResourceResponse> responses = new ArrayList<>();
            for (AlterConfigsRequest.AlterConfigsResource resource : request.resources()) {
                responses.add(AlterConfigsResponse.AlterConfigsResourceResponse.builder()
                        .resourceType(resource.resourceType()).resourceName(resource.resourceName())
                        .errorCode(rejection.error().code()).errorMessage(rejection.message()).build());
            }
            return AlterConfigsResponse.builder().responses(responses).build();
        }

        @Override
        public short error(AlterConfigsResponse response) {
            return response.responses().isEmpty() ? 0 : response.responses().get(0).errorCode();
        }
    }

    private static final class IncrementalCall
            extends ControllerCall<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> {

        IncrementalCall() {
            super(Api.INCREMENTAL_ALTER_CONFIGS, IncrementalAlterConfigsRequest::read,
                    IncrementalAlterConfigsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, IncrementalAlterConfigsResponse> decide(
                CallContext call, IncrementalAlterConfigsRequest request) {
            return new AlterConfigsHandler(call).decide(request);
        }

        @Override
        public IncrementalAlterConfigsResponse rejected(IncrementalAlterConfigsRequest request, short version,
                Rejection rejection) {
            List<IncrementalAlterConfigsResponse.AlterConfigsResourceResponse> responses = new ArrayList<>();
            for (IncrementalAlterConfigsRequest.AlterConfigsResource resource : request.resources()) {
                responses.add(IncrementalAlterConfigsResponse.AlterConfigsResourceResponse.builder()
                        .resourceType(resource.resourceType()).resourceName(resource.resourceName())
                        .errorCode(rejection.error().code()).errorMessage(rejection.message()).build());
            }
            return IncrementalAlterConfigsResponse.builder().responses(responses).build();
        }

        @Override
        public short error(IncrementalAlterConfigsResponse response) {
            return response.responses().isEmpty() ? 0 : response.responses().get(0).errorCode();
        }
    }
}
