package dev.seedlog.metadata.security;

import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import org.jspecify.annotations.Nullable;

/**
 * Selects ACLs for DescribeAcls and DeleteAcls. Null or {@link #ANY} selects all values of a field.
 *
 * @param resourceType the type of the resource
 * @param resourceName the name of the resource
 * @param patternType with {@link #MATCH}, the filter selects all ACLs that apply to the resource
 * @param principal the principal
 * @param host the host
 * @param operation the operation
 * @param permissionType the permission
 */
public record AclFilter(byte resourceType, @Nullable String resourceName, byte patternType, @Nullable String principal,
        @Nullable String host,
        byte operation, byte permissionType) {

    /** The code for all values of a field. */
    public static final byte ANY = 1;
    /** The code for all patterns that match a name. */
    public static final byte MATCH = 2;

    private static final byte LAST_RESOURCE_TYPE = 7;
    private static final byte LAST_OPERATION = 15;
    private static final byte LAST_PERMISSION = 3;

    /** Describes a field with an unknown code, or returns null. */
    public @Nullable String problem() {
        if (!isBetween(ANY, resourceType, LAST_RESOURCE_TYPE) || !isBetween(ANY, patternType, AclResource.PREFIXED)) {
            return "Unknown patternFilter.";
        }
        return !isBetween(ANY, operation, LAST_OPERATION) || !isBetween(ANY, permissionType, LAST_PERMISSION)
                ? "Unknown entryFilter." : null;
    }

    private static boolean isBetween(byte first, byte code, byte last) {
        return code >= first && code <= last;
    }

    /** Whether the filter selects an ACL. */
    public boolean matches(AccessControlEntryRecord acl) {
        return (resourceType == ANY || resourceType == acl.resourceType()) && matchesResource(acl)
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && (operation == ANY || operation == acl.operation())
                && (permissionType == ANY || permissionType == acl.permissionType());
    }

    private boolean matchesResource(AccessControlEntryRecord acl) {
        if (patternType != ANY && patternType != MATCH && patternType != acl.patternType()) {
            return false;
        }
        if (resourceName == null || resourceName.equals(acl.resourceName())) {
            return true;
        }
        if (patternType != MATCH) {
            return false;
        }
        return acl.patternType() == AclResource.PREFIXED ? resourceName.startsWith(acl.resourceName())
                : acl.resourceName().equals(AclResource.WILDCARD);
    }
}
