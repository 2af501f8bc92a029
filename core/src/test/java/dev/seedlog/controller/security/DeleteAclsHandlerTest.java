package dev.seedlog.controller.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.security.AclFilter;
import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DeleteAclsRequest;
import dev.seedlog.wire.message.DeleteAclsRequest.DeleteAclsFilter;
import dev.seedlog.wire.message.DeleteAclsResponse;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeleteAclsHandlerTest {

    private static final int ACLS = 8_000;
    private static final byte TOPIC = 2;
    private static final byte PREFIXED = 4;
    private static final byte READ = 3;
    private static final byte ALLOW = 3;

    private AclsImage acls = AclsImage.EMPTY;

    DeleteAclsHandlerTest() {
        for (int i = 0; i < ACLS; i++) {
            acls = acls.plus(AccessControlEntryRecord.builder().id(new Uuid(1, i)).resourceType(TOPIC)
                    .resourceName("team-" + i + ".").patternType(PREFIXED).principal("User:" + i % 2).host("*")
                    .operation(READ).permissionType(ALLOW).build());
        }
    }

    @Test
    void eachOverlappingFilterListsItsMatchesAndEachAclIsDeletedOnce() {
        var decision = delete(List.of(any().build(), any().principalFilter("User:1").build(),
                any().resourceNameFilter("team-1.").build(),
                any().resourceNameFilter("team-1.").principalFilter("User:0").build(),
                any().resourceNameFilter("team-1.orders").patternTypeFilter(AclFilter.MATCH).build()));

        assertEquals(ACLS, decision.records().size());
        assertEquals(List.of(ACLS, ACLS / 2, 1, 0, 1),
                decision.response().filterResults().stream().map(result -> result.matchingAcls().size()).toList());
    }

    @Test
    void thousandsOfAclsCanBeDeletedWithOneFilterEach() {
        var decision = delete(IntStream.range(0, ACLS)
                .mapToObj(i -> any().resourceNameFilter("team-" + i + ".").principalFilter("User:" + i % 2).build())
                .toList());

        assertEquals(ACLS, decision.records().size());
    }

    @Test
    void aResponseThatRepeatsAclsTooOftenIsRejected() {
        assertRejected(Collections.nCopies(100, any().build()));
    }

    @Test
    void tooManyComparisonsAreRejected() {
        assertRejected(Collections.nCopies(10_000, any().hostFilter("10.0.0.1").build()));
    }

    private void assertRejected(List<DeleteAclsFilter> filters) {
        assertEquals(ErrorCode.POLICY_VIOLATION,
                assertThrows(RejectedException.class, () -> delete(filters)).rejection().error());
    }

    private Decision<?, DeleteAclsResponse> delete(List<DeleteAclsFilter> filters) {
        return new DeleteAclsHandler(acls).decide(DeleteAclsRequest.builder().filters(filters).build());
    }

    private static DeleteAclsFilter.Builder any() {
        return DeleteAclsFilter.builder().resourceTypeFilter(AclFilter.ANY).resourceNameFilter(null)
                .patternTypeFilter(AclFilter.ANY).principalFilter(null).hostFilter(null).operation(AclFilter.ANY)
                .permissionType(AclFilter.ANY);
    }
}
