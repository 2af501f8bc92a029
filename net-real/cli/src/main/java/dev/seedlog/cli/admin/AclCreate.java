package dev.seedlog.cli.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.metadata.AclBinding;
import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.AclResource;
import dev.seedlog.metadata.AddressRange;
import dev.seedlog.metadata.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Creates ACLs. */
@Command(name = "create", description = "Allows or denies operations on resources to users.")
@Examples({"seedlog acl create --principal alice --producer --topic orders",
    "seedlog acl create --principal bob --consumer --topic orders --group billing"})
final class AclCreate extends ClientCommand {

    /** The operations that brokers check on each type of resource (Kafka's {@code AclEntry}). */
    private static final Map<Byte, List<AclOperation>> CHECKED = Map.of(
            ResourceType.TOPIC.code(), List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE,
                    AclOperation.DELETE, AclOperation.ALTER, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS),
            ResourceType.GROUP.code(), List.of(AclOperation.READ, AclOperation.DELETE, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS),
            ResourceType.CLUSTER.code(), List.of(AclOperation.CREATE, AclOperation.ALTER, AclOperation.DESCRIBE,
                    AclOperation.CLUSTER_ACTION, AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS,
                    AclOperation.IDEMPOTENT_WRITE),
            ResourceType.TRANSACTIONAL_ID.code(), List.of(AclOperation.WRITE, AclOperation.DESCRIBE,
                    AclOperation.TWO_PHASE_COMMIT));

    @Mixin
    private AclOptions options = new AclOptions();

    @Override
    protected void validate() {
        options.requireResourcesOfRoles();
        if (!options.isComplete()) {
            throw CommandFailure.usage("an ACL needs --principal, a resource such as --topic, and --operation,"
                    + " --producer or --consumer");
        }
        options.acls().forEach(AclCreate::requireEffect);
    }

    /** Brokers store an ACL that can never match. Its author would believe that something is allowed or denied. */
    private static void requireEffect(AclBinding acl) {
        AclResource resource = acl.resource();
        boolean isAll = resource.name().equals(AclResource.WILDCARD) && resource.pattern() == AclResource.LITERAL;
        if (resource.name().endsWith(AclResource.WILDCARD) && !isAll) {
            throw CommandFailure.usage("the * in '" + resource.name() + "' is no wildcard; write * alone for all names,"
                    + " or a prefix without * and --prefixed");
        }
        if (AddressRange.isMeant(acl.host()) ? AddressRange.parse(acl.host()) == null
                : !acl.host().matches("\\*|[\\d.]+|.*:.*")) {
            throw CommandFailure
                    .usage("--host '" + acl.host() + "' is no IP address or range; brokers do not look up names");
        }
        List<AclOperation> checked = requireNonNull(CHECKED.get(resource.type()));
        if (acl.operation() != AclBinding.ALL_OPERATIONS
                && checked.stream().noneMatch(operation -> operation.code() == acl.operation())) {
            throw CommandFailure.usage(AclOptions.spelled("a " + ResourceType.nameOf(resource.type())
                    + " has no operation '" + AclOperation.nameOf(acl.operation()) + "', only "
                    + checked.stream().map(AclOperation::name).collect(Collectors.joining(", "))));
        }
    }

    @Override
    protected void run(ClientSession session) {
        List<AclBinding> acls = options.acls();
        session.change("create the ACLs", AclCalls.create(acls));
        print(AclCommand.table(acls));
    }
}
