package dev.seedlog.server.admin;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.controller.AlterClientQuotasHandler;
import dev.seedlog.controller.AlterConfigsHandler;
import dev.seedlog.controller.AlterPartitionReassignmentsHandler;
import dev.seedlog.controller.AlterUserScramCredentialsHandler;
import dev.seedlog.controller.ControllerCall;
import dev.seedlog.controller.CreateAclsHandler;
import dev.seedlog.controller.CreatePartitionsHandler;
import dev.seedlog.controller.CreateTopicsHandler;
import dev.seedlog.controller.DeleteAclsHandler;
import dev.seedlog.controller.DeleteTopicsHandler;
import dev.seedlog.controller.ElectLeadersHandler;
import dev.seedlog.controller.NodeRegistrationHandler;
import dev.seedlog.controller.UpdateFeaturesHandler;
import dev.seedlog.forwarding.QuorumCalls;
import dev.seedlog.forwarding.VoterCalls;
import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.ResourceType;
import dev.seedlog.quorum.VoterHandlers;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.ApiRow;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DescribeAclsRequest;
import dev.seedlog.wire.message.DescribeClusterRequest;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import java.util.function.UnaryOperator;

/** The rows of the administrative APIs of brokers and controllers. */
public final class AdminApis {

    private final ApiTable apis;
    private final AdminTools tools;

    private AdminApis(ApiTable apis, AdminTools tools) {
        this.apis = apis;
        this.tools = tools;
    }

    /** Adds the rows. */
    public static void register(ApiTable apis, AdminTools tools) {
        AdminApis rows = new AdminApis(apis, tools);
        rows.registerChanges();
        rows.registerAcls();
        rows.registerDescriptions();
        rows.registerVoters();
        apis.addAll(apis.definitions(), apis, new LogLevelStage(tools.loggers()));
    }

    private void registerChanges() {
        InternalTopicFilters internal = new InternalTopicFilters(tools.node().config(), tools.isOfController());
        decided(CreateTopicsHandler.CALL, row -> row.countsAs(QuotaClass.CONTROLLER_MUTATION)
                .filteredBy(internal.createTopics()).filteredBy(TopicFilters.CREATED).filteredBy(TopicFilters.CREATE));
        decided(DeleteTopicsHandler.CALL, row -> row.countsAs(QuotaClass.CONTROLLER_MUTATION)
                .filteredBy(TopicFilters.DELETE).filteredBy(TopicFilters.DELETE_BY_NAME));
        decided(CreatePartitionsHandler.CALL, row -> row.countsAs(QuotaClass.CONTROLLER_MUTATION)
                .filteredBy(internal.createPartitions()).filteredBy(TopicFilters.CREATE_PARTITIONS));
        decided(AlterConfigsHandler.CALL, row -> row.filteredBy(ConfigFilters.ALTER));
        decided(AlterConfigsHandler.INCREMENTAL_CALL, row -> row.filteredBy(ConfigFilters.ALTER_INCREMENTALLY));
        decided(AlterClientQuotasHandler.CALL, row -> row.needs(AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER));
        decided(NodeRegistrationHandler.UNREGISTER_CALL, row -> row.needs(AclOperation.ALTER, ResourceType.CLUSTER));
        decided(UpdateFeaturesHandler.CALL, row -> row.needs(AclOperation.ALTER, ResourceType.CLUSTER));
        decided(ElectLeadersHandler.CALL, row -> row.needs(AclOperation.ALTER, ResourceType.CLUSTER));
        decided(AlterPartitionReassignmentsHandler.CALL, row -> row.needs(AclOperation.ALTER, ResourceType.CLUSTER));
        decided(AlterPartitionReassignmentsHandler.LIST_CALL,
                row -> row.needs(AclOperation.DESCRIBE, ResourceType.CLUSTER));
        decided(AlterUserScramCredentialsHandler.CALL, row -> row.needs(AclOperation.ALTER, ResourceType.CLUSTER));
        new DelegationTokenApis(apis, tools.controller()).register();
    }

    /** Without an authorizer, the APIs of ACLs return an error. */
    private void registerAcls() {
        if (tools.node().config().getRequiredString(BrokerConfigKeys.AUTHORIZER_CLASS_NAME).isEmpty()) {
            apis.serve(Api.DESCRIBE_ACLS, DescribeAclsRequest::read).needsNoPermission()
                    .handledBy(AclHandlers::describe);
            apis.serve(Api.CREATE_ACLS, CreateAclsRequest::read).needsNoPermission()
                    .handledBy(AclHandlers::create);
            apis.serve(Api.DELETE_ACLS, DeleteAclsRequest::read).needsNoPermission()
                    .handledBy(AclHandlers::delete);
            return;
        }
        decided(CreateAclsHandler.CALL, row -> row.needs(AclOperation.ALTER, ResourceType.CLUSTER));
        decided(DeleteAclsHandler.CALL, row -> row.needs(AclOperation.ALTER, ResourceType.CLUSTER));
        apis.serve(Api.DESCRIBE_ACLS, DescribeAclsRequest::read)
                .needs(AclOperation.DESCRIBE, ResourceType.CLUSTER)
                .failsWith(DescribeAclsHandler::failed)
                .handledBy(new DescribeAclsHandler(tools.quorum()::image)::handle);
    }

    private void registerDescriptions() {
        ApiRow<DescribeClusterRequest> describeCluster = apis.serve(Api.DESCRIBE_CLUSTER, DescribeClusterRequest::read)
                .filteredBy(ClusterFilters.OPERATIONS).failsWith(DescribeClusterHandler::failed);
        if (tools.isOfController()) {
            describeCluster.needs(AclOperation.ALTER, ResourceType.CLUSTER).exceptNodes();
        }
        describeCluster.handledBy(new DescribeClusterHandler(tools)::handle);
        apis.serve(Api.DESCRIBE_CONFIGS, DescribeConfigsRequest::read)
                .filteredBy(ConfigFilters.DESCRIBE)
                .failsWith(DescribeConfigsHandler::failed).handledBy(new DescribeConfigsHandler(tools)::handle);
        ControllerCallHandler.row(apis, QuorumCalls.DESCRIBE_QUORUM).failsWith(DescribeQuorumHandler::failed)
                .needs(AclOperation.DESCRIBE, ResourceType.CLUSTER)
                .handledBy(onLeader(QuorumCalls.DESCRIBE_QUORUM, new DescribeQuorumHandler(tools.quorum())::handle));
    }

    private void registerVoters() {
        VoterHandlers voters = new VoterHandlers(tools.quorum().driver());
        ControllerCallHandler.row(apis, VoterCalls.ADD).needs(AclOperation.ALTER, ResourceType.CLUSTER)
                .handledBy(onLeader(VoterCalls.ADD, voters::add));
        ControllerCallHandler.row(apis, VoterCalls.REMOVE).needs(AclOperation.ALTER, ResourceType.CLUSTER)
                .handledBy(onLeader(VoterCalls.REMOVE, voters::remove));
    }

    /** Brokers forward a request to the leader of the quorum. Controllers that are not the leader return an error. */
    private <Q extends WireMessage> RequestHandler<Q> onLeader(ControllerCall<Q, ?> call, RequestHandler<Q> leader) {
        if (tools.isOfController()) {
            return leader;
        }
        RequestHandler<Q> forwarded = new ControllerCallHandler<>(call, tools.controller());
        return (context, request) -> (tools.quorum().leads() ? leader : forwarded).handle(context, request);
    }

    private <Q extends WireMessage> void decided(ControllerCall<Q, ?> call, UnaryOperator<ApiRow<Q>> permissions) {
        permissions.apply(ControllerCallHandler.row(apis, call))
                .handledBy(new ControllerCallHandler<>(call, tools.controller()));
    }
}
