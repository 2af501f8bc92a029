package dev.seedlog.metadata.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * The ACLs in a metadata image, stored as their original metadata records.
 *
 * @param byId all ACLs by id
 * @param all the same ACLs by resource
 * @param byGrantee the same ACLs by principal and host, so that authorization does not scan the ACLs of other clients
 */
public record AclsImage(TreePMap<Uuid, AccessControlEntryRecord> byId, AclIndex all,
        TreePMap<Grantee, AclIndex> byGrantee) {

    /** There are no ACLs. */
    public static final AclsImage EMPTY = new AclsImage(TreePMap.empty(), AclIndex.EMPTY, TreePMap.empty());

    /**
     * The principal and host of an ACL, either of which may be a wildcard. For a given principal, CIDR ranges sort
     * after all other hosts.
     */
    public record Grantee(String principal, String host) implements Comparable<Grantee> {
        @Override
        public int compareTo(Grantee that) {
            int order = principal.compareTo(that.principal);
            if (order == 0) {
                order = Boolean.compare(AddressRange.isMeant(host), AddressRange.isMeant(that.host));
            }
            return order != 0 ? order : host.compareTo(that.host);
        }
    }

    /** The ACLs with exactly this principal and host. */
    public AclIndex of(String principal, String host) {
        return byGrantee.getOrDefault(new Grantee(principal, host), AclIndex.EMPTY);
    }

    /** The ACLs with exactly this principal whose host is a client's address, a range with it, or the wildcard. */
    public List<AclIndex> matching(String principal, String address) {
        List<AclIndex> matching = new ArrayList<>(List.of(of(principal, address), of(principal, AclBinding.ALL_HOSTS)));
        // No valid range sorts before a slash.
        Map.Entry<Grantee, AclIndex> next = byGrantee.higherEntry(new Grantee(principal, "/"));
        while (next != null && next.getKey().principal().equals(principal)) {
            AddressRange range = AddressRange.parse(next.getKey().host());
            if (range != null && range.contains(address)) {
                matching.add(next.getValue());
            }
            next = byGrantee.higherEntry(next.getKey());
        }
        return matching;
    }

    public AclsImage plus(AccessControlEntryRecord acl) {
        AclsImage before = byId.containsKey(acl.id()) ? minus(acl.id()) : this;
        return new AclsImage(before.byId.plus(acl.id(), acl), before.all.plus(acl), before.byGrantee.plus(
                new Grantee(acl.principal(), acl.host()), before.of(acl.principal(), acl.host()).plus(acl)));
    }

    public AclsImage minus(Uuid id) {
        AccessControlEntryRecord acl = requireNonNull(byId.get(id));
        Grantee grantee = new Grantee(acl.principal(), acl.host());
        AclIndex left = of(acl.principal(), acl.host()).minus(acl);
        return new AclsImage(byId.minus(id), all.minus(acl),
                left.byResource().isEmpty() ? byGrantee.minus(grantee) : byGrantee.plus(grantee, left));
    }
}
