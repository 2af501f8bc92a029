package dev.seedlog.cli.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.metadata.security.AddressRange;
import dev.seedlog.metadata.security.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Creates ACLs. */
@Command(name = "create", description = "Creates ACLs that allow or deny operations on resources.")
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

    private static final Pattern TOPIC_CHARACTERS = Pattern.compile("[\\w.-]+");
    /** Brokers compare a single address as text, with what {@code InetAddress.getHostAddress} returns. */
    private static final Pattern CANONICAL_ADDRESS =
            Pattern.compile("((0|[1-9]\\d*)\\.?\\b){4}|((0|[1-9a-f][0-9a-f]*):?\\b){8}(%.+)?");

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
        requirePossiblePrincipal(acl.principal());
        requirePossibleName(resource);
        requirePossibleHost(acl.host());
        List<AclOperation> checked = requireNonNull(CHECKED.get(resource.type()));
        if (acl.operation() != AclBinding.ALL_OPERATIONS
                && checked.stream().noneMatch(operation -> operation.code() == acl.operation())) {
            throw CommandFailure.usage(AclOptions.spelled("a " + ResourceType.nameOf(resource.type())
                    + " has no operation '" + AclOperation.nameOf(acl.operation()) + "', only "
                    + checked.stream().map(AclOperation::name).collect(Collectors.joining(", "))));
        }
    }

    private static void requirePossiblePrincipal(String principal) {
        if (!principal.startsWith(AclOptions.USER_PREFIX)) {
            throw CommandFailure.usage("client principals always have the type User, but '" + principal
                    + "' has a different type; for a user with this name, write " + AclOptions.USER_PREFIX + principal);
        }
        String user = principal.substring(AclOptions.USER_PREFIX.length());
        if (user.isBlank()) {
            throw CommandFailure.usage("--principal needs the name of a user");
        }
        if (user.length() > 1 && user.endsWith(AclResource.WILDCARD)) {
            throw CommandFailure.usage("the * in '" + user + "' is not a wildcard; write * alone for all users, or"
                    + " repeat --principal");
        }
    }

    private static void requirePossibleName(AclResource resource) {
        String name = resource.name();
        if (name.equals(AclResource.WILDCARD) && resource.pattern() == AclResource.LITERAL) {
            return;
        }
        if (name.endsWith(AclResource.WILDCARD)) {
            throw CommandFailure.usage("the * in '" + name + "' is not a wildcard; write * alone for all names, or a"
                    + " prefix without * and --prefixed");
        }
        if (resource.type() == ResourceType.TOPIC.code() && !TOPIC_CHARACTERS.matcher(name).matches()) {
            throw CommandFailure.usage("no topic can match '" + name + "', since names have only letters, digits, '.',"
                    + " '_' and '-'; repeat --topic for several");
        }
    }

    private static void requirePossibleHost(String host) {
        if (host.equals(AclBinding.ALL_HOSTS)) {
            return;
        }
        boolean isRange = AddressRange.isMeant(host);
        if (AddressRange.parse(isRange ? host : host + "/0") == null) {
            throw CommandFailure.usage("--host '" + host + "' is not an IP address or range; brokers do not resolve"
                    + " host names");
        }
        if (!isRange && !CANONICAL_ADDRESS.matcher(host).matches()) {
            throw CommandFailure.usage("brokers compare --host '" + host + "' as text; write all its numbers, in lower"
                    + " case and without leading zeros, as in 10.0.0.1 or 2001:db8:0:0:0:0:0:1");
        }
    }

    @Override
    protected void run(ClientSession session) {
        List<AclBinding> acls = options.acls();
        session.change("create the ACLs", AclCalls.create(acls));
        print(AclCommand.table(acls));
    }
}
