package dev.seedlog.metadata.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import org.pcollections.TreePMap;

/**
 * An immutable set of ACLs, indexed by resource so that a lookup does not scan unrelated ACLs.
 *
 * @param byResource the ACLs of each resource, by id
 */
public record AclIndex(TreePMap<AclResource, TreePMap<Uuid, AccessControlEntryRecord>> byResource) {

    /** There are no ACLs. */
    public static final AclIndex EMPTY = new AclIndex(TreePMap.empty());

    AclIndex plus(AccessControlEntryRecord acl) {
        AclResource resource = resourceOf(acl);
        return new AclIndex(byResource.plus(resource,
                byResource.getOrDefault(resource, TreePMap.empty()).plus(acl.id(), acl)));
    }

    AclIndex minus(AccessControlEntryRecord acl) {
        AclResource resource = resourceOf(acl);
        TreePMap<Uuid, AccessControlEntryRecord> left = requireNonNull(byResource.get(resource)).minus(acl.id());
        return new AclIndex(left.isEmpty() ? byResource.minus(resource) : byResource.plus(resource, left));
    }

    private static AclResource resourceOf(AccessControlEntryRecord acl) {
        return new AclResource(acl.resourceType(), acl.patternType(), acl.resourceName());
    }

    /** The ACLs of each resource of a type. */
    public Collection<TreePMap<Uuid, AccessControlEntryRecord>> ofType(byte resourceType) {
        return byResource.subMap(new AclResource(resourceType, (byte) 0, ""), true,
                new AclResource((byte) (resourceType + 1), (byte) 0, ""), false).values();
    }

    /** Visits the ACLs that apply to a resource, in groups: those of its name, of the wildcard, and of each prefix. */
    public void forEachOf(byte resourceType, String name, Consumer<Collection<AccessControlEntryRecord>> visitor) {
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

    private void visit(AclResource resource, Consumer<Collection<AccessControlEntryRecord>> visitor) {
        Map<Uuid, AccessControlEntryRecord> acls = byResource.get(resource);
        if (acls != null) {
            visitor.accept(acls.values());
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
