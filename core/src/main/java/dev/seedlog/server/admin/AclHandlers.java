package dev.seedlog.server.admin;

import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DeleteAclsResponse;
import dev.seedlog.wire.message.DescribeAclsRequest;
import dev.seedlog.wire.message.DescribeAclsResponse;
import java.util.Collections;

/**
 * Handles DescribeAcls, CreateAcls and DeleteAcls, versions 1 to 3, on a node without an authorizer: the response is
 * SECURITY_DISABLED. Tools such as MirrorMaker 2 then continue without ACLs; those tools would fail if the APIs were
 * not supported at all.
 */
final class AclHandlers {

    private static final short ERROR = ErrorCode.SECURITY_DISABLED.code();
    private static final String MESSAGE = "This cluster has no authorizer.";

    private AclHandlers() {
    }

    static void describe(RequestContext context, DescribeAclsRequest request) {
        context.respond(DescribeAclsResponse.builder().errorCode(ERROR).errorMessage(MESSAGE).build());
    }

    static void create(RequestContext context, CreateAclsRequest request) {
        CreateAclsResponse.AclCreationResult rejected = CreateAclsResponse.AclCreationResult.builder()
                .errorCode(ERROR).errorMessage(MESSAGE).build();
        context.respond(CreateAclsResponse.builder()
                .results(Collections.nCopies(request.creations().size(), rejected)).build());
    }

    static void delete(RequestContext context, DeleteAclsRequest request) {
        DeleteAclsResponse.DeleteAclsFilterResult rejected = DeleteAclsResponse.DeleteAclsFilterResult.builder()
                .errorCode(ERROR).errorMessage(MESSAGE).build();
        context.respond(DeleteAclsResponse.builder()
                .filterResults(Collections.nCopies(request.filters().size(), rejected)).build());
    }
}
