package dev.seedlog.controller.security;

import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.RandomUuids;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.env.RandomSource;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.security.AclFilter;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.metadata.security.AddressRange;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateAclsRequest;
import dev.seedlog.wire.message.CreateAclsRequest.AclCreation;
import dev.seedlog.wire.message.CreateAclsResponse;
import dev.seedlog.wire.message.CreateAclsResponse.AclCreationResult;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Handles CreateAcls, versions 1 to 3. An ACL that exists is not created again. */
public final class CreateAclsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<CreateAclsRequest, CreateAclsResponse> CALL = new Call();

    private static final byte CLUSTER = 4;

    private final AclsImage acls;
    private final MetadataVersion version;
    private final RandomSource random;
    private final RecordList records = new RecordList();
    private final SortedSet<AclCreation> created = new TreeSet<>(Comparator.comparing(AclCreation::resourceName)
            .thenComparing(AclCreation::principal).thenComparing(AclCreation::host)
            .thenComparing(AclCreation::resourceType).thenComparing(AclCreation::resourcePatternType)
            .thenComparing(AclCreation::operation).thenComparing(AclCreation::permissionType));

    CreateAclsHandler(MetadataImage image, RandomSource random) {
        this.acls = image.security().acls();
        this.version = image.metadataVersion();
        this.random = random;
    }

    Decision<MetadataRecord, CreateAclsResponse> decide(CreateAclsRequest request) {
        List<AclCreationResult> results = new ArrayList<>(request.creations().size());
        for (AclCreation wanted : request.creations()) {
            String problem = problem(wanted);
            Rejection result = problem == null ? checkHost(wanted.host())
                    : new Rejection(ErrorCode.INVALID_REQUEST, problem);
            if (result.error() == ErrorCode.NONE && created.add(wanted) && !exists(wanted)) {
                records.add(AccessControlEntryRecord.builder().id(RandomUuids.generate(random))
                        .resourceType(wanted.resourceType()).resourceName(wanted.resourceName())
                        .patternType(wanted.resourcePatternType()).principal(wanted.principal()).host(wanted.host())
                        .operation(wanted.operation()).permissionType(wanted.permissionType()).build());
            }
            results.add(AclCreationResult.builder().errorCode(result.error().code()).errorMessage(result.message())
                    .build());
        }
        return Decision.atomic(records.list(), CreateAclsResponse.builder().results(results).build());
    }

    private Rejection checkHost(String host) {
        if (host.isEmpty()) {
            return new Rejection(ErrorCode.INVALID_REQUEST, "An ACL needs a host: an address, a range, or *.");
        }
        if (AddressRange.isMeant(host) && !version.hasCidrAcls()) {
            return new Rejection(ErrorCode.UNSUPPORTED_VERSION, "A range of addresses needs " + MetadataVersion.FEATURE
                    + " " + MetadataVersion.V4_4_IV1 + " or later.");
        }
        return AddressRange.isMeant(host) && AddressRange.parse(host) == null
                ? new Rejection(ErrorCode.INVALID_REQUEST,
                        "Invalid CIDR notation in the host: it must have the form 10.0.0.0/8 or 2001:db8::/32.")
                : Rejection.of(ErrorCode.NONE);
    }

    private boolean exists(AclCreation wanted) {
        var same = acls.of(wanted.principal(), wanted.host()).byResource().get(
                new AclResource(wanted.resourceType(), wanted.resourcePatternType(), wanted.resourceName()));
        return same != null && same.values().stream().anyMatch(filter(wanted)::matches);
    }

    private static AclFilter filter(AclCreation wanted) {
        return new AclFilter(wanted.resourceType(), wanted.resourceName(), wanted.resourcePatternType(),
                wanted.principal(), wanted.host(), wanted.operation(), wanted.permissionType());
    }

    /** Describes why an ACL is invalid, or returns null. */
    private static @Nullable String problem(AclCreation wanted) {
        if (wanted.resourceType() == AclFilter.ANY || filter(wanted).problem() != null) {
            return "Invalid resourceType, patternType, operation or permissionType: " + wanted;
        }
        if (wanted.resourcePatternType() < AclResource.LITERAL) {
            return "Invalid patternType " + wanted.resourcePatternType() + ": it must be LITERAL or PREFIXED.";
        }
        if (wanted.operation() == AclFilter.ANY || wanted.permissionType() == AclFilter.ANY) {
            return "An ACL needs an operation and a permission; ANY is for filters only.";
        }
        if (wanted.resourceName().isEmpty()) {
            return "Resource name should not be empty";
        }
        if (wanted.resourceType() == CLUSTER && !wanted.resourceName().equals(AclResource.CLUSTER_NAME)) {
            return "The only valid name for the CLUSTER resource is " + AclResource.CLUSTER_NAME;
        }
        return wanted.principal().indexOf(':') >= 0 ? null
                : "Could not parse principal from `" + wanted.principal() + "`: it must have the form User:alice";
    }

    private static final class Call extends ControllerCall<CreateAclsRequest, CreateAclsResponse> {

        Call() {
            super(Api.CREATE_ACLS, CreateAclsRequest::read, CreateAclsResponse::read);
        }

        @Override
        protected Decision<MetadataRecord, CreateAclsResponse> decide(CallContext call, CreateAclsRequest request) {
            ControllerState controller = call.controller();
            return new CreateAclsHandler(controller.image(), controller.random()).decide(request);
        }

        @Override
        public CreateAclsResponse rejected(CreateAclsRequest request, short version, Rejection rejection) {
            return CreateAclsResponse.builder().results(Collections.nCopies(request.creations().size(),
                    AclCreationResult.builder().errorCode(rejection.error().code())
                            .errorMessage(rejection.message()).build()))
                    .build();
        }

        @Override
        public short error(CreateAclsResponse response) {
            return response.results().isEmpty() ? 0 : response.results().get(0).errorCode();
        }
    }
}
