package dev.seedlog.controller.security;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.machine.Decision;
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
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Handles DeleteAcls, versions 1 to 3: deletes the ACLs that match the request's filters. */
public final class DeleteAclsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<DeleteAclsRequest, DeleteAclsResponse> CALL = new Call();

    private final AclsImage acls;
    private final RecordList records = new RecordList();
    private final Set<Uuid> deleted = new TreeSet<>();

    DeleteAclsHandler(AclsImage acls) {
        this.acls = acls;
    }

    Decision<MetadataRecord, DeleteAclsResponse> decide(DeleteAclsRequest request) {
        List<DeleteAclsFilterResult> results = new ArrayList<>(request.filters().size());
        for (DeleteAclsFilter filter : request.filters()) {
            results.add(delete(new AclFilter(filter.resourceTypeFilter(), filter.resourceNameFilter(),
                    filter.patternTypeFilter(), filter.principalFilter(), filter.hostFilter(), filter.operation(),
                    filter.permissionType())));
        }
        return Decision.atomic(records.list(), DeleteAclsResponse.builder().filterResults(results).build());
    }

    private DeleteAclsFilterResult delete(AclFilter filter) {
        if (filter.problem() != null) {
            return DeleteAclsFilterResult.builder().errorCode(ErrorCode.INVALID_REQUEST.code())
                    .errorMessage(filter.problem()).build();
        }
        List<DeleteAclsMatchingAcl> matching = new ArrayList<>();
        for (AccessControlEntryRecord acl : acls.byId().values()) {
            if (filter.matches(acl)) {
                if (deleted.add(acl.id())) {
                    records.add(RemoveAccessControlEntryRecord.builder().id(acl.id()).build());
                }
                matching.add(DeleteAclsMatchingAcl.builder().resourceType(acl.resourceType())
                        .resourceName(acl.resourceName()).patternType(acl.patternType()).principal(acl.principal())
                        .host(acl.host()).operation(acl.operation()).permissionType(acl.permissionType())
                        .errorMessage(null).build());
            }
        }
        return DeleteAclsFilterResult.builder().errorMessage(null).matchingAcls(matching).build();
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
