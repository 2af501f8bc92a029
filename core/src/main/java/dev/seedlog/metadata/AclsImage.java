package dev.seedlog.metadata;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.Map;
import java.util.function.Consumer;
import org.pcollections.TreePMap;

/**
 * The access control lists. The records are kept as written.
 *
 * @param byId all ACLs by id
 * @param byResource the same ACLs by resource, for decisions
 */
public record AclsImage(TreePMap<Uuid, AccessControlEntryRecord> byId,
        TreePMap<AclResource, TreePMap<Uuid, AccessControlEntryRecord>> byResource) {

    /** There are no ACLs. */
    public static final AclsImage EMPTY = new AclsImage(TreePMap.empty(), TreePMap.empty());

    AclsImage plus(AccessControlEntryRecord acl) {
        AclsImage before = byId.containsKey(acl.id()) ? minus(acl.id()) : this;
        AclResource resource = resourceOf(acl);
        TreePMap<Uuid, AccessControlEntryRecord> same = before.byResource.get(resource);
        return new AclsImage(before.byId.plus(acl.id(), acl), before.byResource.plus(resource,
                (same == null ? TreePMap.<Uuid, AccessControlEntryRecord>empty() : same).plus(acl.id(), acl)));
    }

    AclsImage minus(Uuid id) {
        AclResource resource = resourceOf(requireNonNull(byId.get(id)));
        TreePMap<Uuid, AccessControlEntryRecord> left = requireNonNull(byResource.get(resource)).minus(id);
        return new AclsImage(byId.minus(id),
                left.isEmpty() ? byResource.minus(resource) : byResource.plus(resource, left));
    }

    private static AclResource resourceOf(AccessControlEntryRecord acl) {
        return new AclResource(acl.resourceType(), acl.patternType(), acl.resourceName());
    }

    /** Visits the ACLs that apply to a resource: by its name, by a prefix of it, and by the wildcard. */
    public void forEachOf(byte resourceType, String name, Consumer<AccessControlEntryRecord> visitor) {
        visit(new AclResource(resourceType, AclResource.LITERAL, name), visitor);
        if (!name.equals(AclResource.WILDCARD)) {
            visit(new AclResource(resourceType, AclResource.LITERAL, AclResource.WILDCARD), visitor);
        }
        String longest = name;
        while (longest != null) {
            AclResource found = byResource.floorKey(new AclResource(resourceType, AclResource.PREFIXED, longest));
            if (found == null || found.type() != resourceType || found.pattern() != AclResource.PREFIXED) {
                return;
            }
            int common = commonLength(found.name(), name);
            if (common == found.name().length()) {
                visit(found, visitor);
                longest = common == 0 ? null : name.substring(0, common - 1);
            } else {
                // Every other prefix of the name is at most as long as what this one shares with it.
                longest = name.substring(0, common);
            }
        }
    }

    private void visit(AclResource resource, Consumer<AccessControlEntryRecord> visitor) {
        Map<Uuid, AccessControlEntryRecord> acls = byResource.get(resource);
        if (acls != null) {
            acls.values().forEach(visitor);
        }
    }

    private static int commonLength(String one, String other) {
        int length = 0;
        while (length < one.length() && length < other.length() && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }
}
