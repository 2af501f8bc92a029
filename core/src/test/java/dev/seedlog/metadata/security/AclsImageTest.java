package dev.seedlog.metadata.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A decision reads only the ACLs about its client, however many others there are. */
class AclsImageTest {
    private static final byte TOPIC = 2;

    private static AccessControlEntryRecord acl(int user) {
        return AccessControlEntryRecord.builder().id(new Uuid(1, user)).resourceType(TOPIC).resourceName("orders")
                .patternType(AclResource.LITERAL).principal("User:" + user).host("*").build();
    }

    @Test
    void theIndexOfAClientHasNoAclOfAnother() {
        AclsImage acls = AclsImage.EMPTY;
        for (int user = 0; user < 1_000; user++) {
            acls = acls.plus(acl(user));
        }
        List<AccessControlEntryRecord> visited = new ArrayList<>();
        acls.of("User:7", "*").forEachOf(TOPIC, "orders", visited::addAll);
        assertEquals(List.of(acl(7)), visited);
        assertEquals(AclIndex.EMPTY, acls.of("User:stranger", "*"));
    }

    @Test
    void aRemovedAclLeavesNothing() {
        assertEquals(AclsImage.EMPTY, AclsImage.EMPTY.plus(acl(1)).minus(acl(1).id()));
    }
}
