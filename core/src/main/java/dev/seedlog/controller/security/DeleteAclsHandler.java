package dev.seedlog.controller.security;

import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.security.AclFilter;
import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DeleteAclsRequest.DeleteAclsFilter;
import dev.seedlog.wire.message.DeleteAclsResponse;
import dev.seedlog.wire.message.DeleteAclsResponse.DeleteAclsFilterResult;
import dev.seedlog.wire.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import dev.seedlog.wire.metadata.RemoveAccessControlEntryRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles DeleteAcls, versions 1 to 3: deletes the ACLs that match the request's filters.
 *
 * <p>The response lists the matching ACLs for each filter, so both the work and the response could grow with the number
 * of filters times the number of ACLs. An ACL is therefore compared only with the filters that name its resource and
 * principal or leave them open. A request that still needs too many comparisons, or whose filters overlap too much, is
 * rejected with POLICY_VIOLATION and deletes nothing.
 */
public final class DeleteAclsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<DeleteAclsRequest, DeleteAclsResponse> CALL = new Call();

    /** The size of an ACL in a response, without its strings. */
    private static final int ACL_BYTES = 96;
    /** The limit for the sizes of the ACLs in all comparisons. It allows about 30 million typical comparisons. */
    private static final long MAX_COMPARED_BYTES = 4L << 30;
    /** The limit for ACLs that the response lists more than once. It allows about 30,000 typical repetitions. */
    private static final long MAX_REPEATED_BYTES = 4 << 20;

    private final AclsImage acls;
    private final RecordList records = new RecordList();
    private final Map<Key, List<Search>> searches = new TreeMap<>();
    private long comparedBytes;
    private long repeatedBytes;

    /** The resource name and principal that an ACL must have to match a filter. Null stands for any value. */
    private record Key(@Nullable String resourceName, @Nullable String principal) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::resourceName, Comparator.nullsFirst(Comparator.<String>naturalOrder()))
                        .thenComparing(Key::principal, Comparator.nullsFirst(Comparator.<String>naturalOrder()));

        static Key of(AclFilter filter) {
            return new Key(filter.patternType() == AclFilter.MATCH ? null : filter.resourceName(), filter.principal());
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /** A filter and the ACLs that it has matched so far. */
    private record Search(AclFilter filter, List<DeleteAclsMatchingAcl> matching) {

        DeleteAclsFilterResult result() {
            ErrorCode error = filter.problem() == null ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
            return DeleteAclsFilterResult.builder().errorCode(error.code()).errorMessage(filter.problem())
                    .matchingAcls(matching).build();
        }
    }

    DeleteAclsHandler(AclsImage acls) {
        this.acls = acls;
    }

    Decision<MetadataRecord, DeleteAclsResponse> decide(DeleteAclsRequest request) {
        List<Search> all = request.filters().stream().map(this::addSearch).toList();
        acls.byId().values().forEach(this::deleteIfMatched);
        return Decision.atomic(records.list(),
                DeleteAclsResponse.builder().filterResults(all.stream().map(Search::result).toList()).build());
    }

    private Search addSearch(DeleteAclsFilter given) {
        AclFilter filter = new AclFilter(given.resourceTypeFilter(), given.resourceNameFilter(),
                given.patternTypeFilter(), given.principalFilter(), given.hostFilter(), given.operation(),
                given.permissionType());
        Search search = new Search(filter, new ArrayList<>());
        if (filter.problem() == null) {
            searches.computeIfAbsent(Key.of(filter), key -> new ArrayList<>()).add(search);
        }
        return search;
    }

    private void deleteIfMatched(AccessControlEntryRecord acl) {
        long aclBytes = ACL_BYTES + acl.resourceName().length() + acl.principal().length() + acl.host().length();
        DeleteAclsMatchingAcl deleted = null;
        for (Key key : List.of(new Key(acl.resourceName(), acl.principal()), new Key(acl.resourceName(), null),
                new Key(null, acl.principal()), new Key(null, null))) {
            for (Search search : searches.getOrDefault(key, List.of())) {
                comparedBytes += aclBytes;
                if (search.filter.matches(acl)) {
                    if (deleted == null) {
                        deleted = delete(acl);
                    } else {
                        repeatedBytes += aclBytes;
                    }
                    search.matching.add(deleted);
                }
                requireWithinLimits();
            }
        }
    }

    private DeleteAclsMatchingAcl delete(AccessControlEntryRecord acl) {
        records.add(RemoveAccessControlEntryRecord.builder().id(acl.id()).build());
        return DeleteAclsMatchingAcl.builder().resourceType(acl.resourceType()).resourceName(acl.resourceName())
                .patternType(acl.patternType()).principal(acl.principal()).host(acl.host()).operation(acl.operation())
                .permissionType(acl.permissionType()).errorMessage(null).build();
    }

    private void requireWithinLimits() {
        if (comparedBytes > MAX_COMPARED_BYTES || repeatedBytes > MAX_REPEATED_BYTES) {
            throw new RejectedException(ErrorCode.POLICY_VIOLATION,
                    "The request has too many broad filters. Send fewer filters in one request.");
        }
    }

    private static final class Call extends ControllerCall<DeleteAclsRequest, DeleteAclsResponse> {

        Call() {
            super(Api.DELETE_ACLS, DeleteAclsRequest::read, DeleteAclsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, DeleteAclsResponse> decide(CallContext call, DeleteAclsRequest request) {
            return new DeleteAclsHandler(call.controller().image().security().acls()).decide(request);
        }

        @Override
        public DeleteAclsResponse rejected(DeleteAclsRequest request, short version, Rejection rejection) {
            return DeleteAclsResponse.builder().filterResults(Collections.nCopies(request.filters().size(),
                    DeleteAclsFilterResult.builder().errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build()))
                    .build();
        }

        @Override
        public short error(DeleteAclsResponse response) {
            return response.filterResults().isEmpty() ? 0 : response.filterResults().get(0).errorCode();
        }
    }
}
