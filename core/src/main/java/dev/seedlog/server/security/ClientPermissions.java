package dev.seedlog.server.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.AclBinding;
import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.AclResource;
import dev.seedlog.metadata.AclsImage;
import dev.seedlog.metadata.ResourceType;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;

/** The operations that a client may perform, by an unchanging list of ACLs. Decisions are kept. */
final class ClientPermissions {

    private static final String ANY_PRINCIPAL = "User:*";
    /** Kafka also checks a name that usually has no ACL. So super users are allowed. */
    private static final String SAMPLE_NAME = "hardcode";
    private static final int IMPLY_DESCRIBE = AclOperation.READ.bit() | AclOperation.WRITE.bit()
            | AclOperation.DELETE.bit() | AclOperation.ALTER.bit();

    private final AclsImage acls;
    private final String principal;
    private final String host;
    private final boolean superUser;
    private final boolean allowsWithoutAcl;
    private final DecisionMemory memory;
    private final Map<ResourceType, Map<String, Integer>> known = new EnumMap<>(ResourceType.class);

    ClientPermissions(AclsImage acls, String principal, String host, boolean superUser, boolean allowsWithoutAcl,
            DecisionMemory memory) {
        this.memory = memory;
        this.acls = acls;
        this.principal = principal;
        this.host = host;
        this.superUser = superUser;
        this.allowsWithoutAcl = allowsWithoutAcl;
    }

    /** The operations on a resource, as a set of bits. */
    int on(ResourceType type, String name) {
        if (superUser) {
            return Authorizer.ALL_OPERATIONS;
        }
        Map<String, Integer> ofType = known.get(type);
        if (ofType == null) {
            ofType = new LinkedHashMap<>();
            known.put(type, ofType);
        }
        Integer operations = ofType.get(name);
        if (operations == null) {
            operations = decide(type, name);
            ofType.put(name, operations);
            memory.add(name);
        }
        return operations;
    }

    private int decide(ResourceType type, String name) {
        Matches matches = new Matches();
        acls.forEachOf(type.code(), name, matches::add);
        if (!matches.hasAcl) {
            // allow.everyone.if.no.acl.found decides for a resource without ACLs.
            return allowsWithoutAcl ? Authorizer.ALL_OPERATIONS : 0;
        }
        return matches.allowed & ~matches.denied;
    }

    /** The sums of the ACLs that apply to a resource. */
    private final class Matches {
        private boolean hasAcl;
        private int allowed;
        private int denied;

        private void add(AccessControlEntryRecord acl) {
            hasAcl = true;
            if (!isAboutClient(acl)) {
                return;
            }
            int operations =
                    acl.operation() == AclBinding.ALL_OPERATIONS ? Authorizer.ALL_OPERATIONS : 1 << acl.operation();
            if (acl.permissionType() == AclBinding.DENY) {
                denied |= operations;
            } else {
                allowed |= operations | implied(operations);
            }
        }
    }

    private static int implied(int operations) {
        int describe = (operations & IMPLY_DESCRIBE) == 0 ? 0 : AclOperation.DESCRIBE.bit();
        return (operations & AclOperation.ALTER_CONFIGS.bit()) == 0 ? describe
                : describe | AclOperation.DESCRIBE_CONFIGS.bit();
    }

    private boolean isAboutClient(AccessControlEntryRecord acl) {
        return (acl.principal().equals(principal) || acl.principal().equals(ANY_PRINCIPAL))
                && (acl.host().equals(host) || acl.host().equals(AclBinding.ALL_HOSTS));
    }

    /** Whether the operation is allowed on at least one name: some ALLOW is not covered by a DENY. */
    boolean onAny(AclOperation operation, ResourceType type) {
        if ((on(type, SAMPLE_NAME) & operation.bit()) != 0) {
            return true;
        }
        NavigableMap<AclResource, ?> ofType = ofType(type);
        Set<String> deniedNames = new TreeSet<>();
        Set<String> deniedPrefixes = new TreeSet<>();
        for (AclResource resource : ofType.keySet()) {
            if (has(resource, operation, true)) {
                (resource.pattern() == AclResource.LITERAL ? deniedNames : deniedPrefixes).add(resource.name());
            }
        }
        if (deniedNames.contains(AclResource.WILDCARD)) {
            return false;
        }
        for (AclResource resource : ofType.keySet()) {
            boolean literal = resource.pattern() == AclResource.LITERAL;
            if (has(resource, operation, false) && (literal && resource.name().equals(AclResource.WILDCARD)
                    || !(literal && deniedNames.contains(resource.name()))
                            && deniedPrefixes.stream().noneMatch(resource.name()::startsWith))) {
                return true;
            }
        }
        return false;
    }

    private NavigableMap<AclResource, ?> ofType(ResourceType type) {
        return acls.byResource().subMap(new AclResource(type.code(), (byte) 0, ""), true,
                new AclResource((byte) (type.code() + 1), (byte) 0, ""), false);
    }

    private boolean has(AclResource resource, AclOperation operation, boolean deny) {
        return requireNonNull(acls.byResource().get(resource)).values().stream()
                .anyMatch(acl -> acl.permissionType() == AclBinding.DENY == deny && isAboutClient(acl)
                        && (acl.operation() == AclBinding.ALL_OPERATIONS || acl.operation() == operation.code()));
    }
}
