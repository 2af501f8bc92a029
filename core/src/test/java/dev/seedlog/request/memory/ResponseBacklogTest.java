package dev.seedlog.request.memory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.Probes;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.wire.message.ListGroupsResponse;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class ResponseBacklogTest {

    private static final short VERSION = 1;

    private final ResponseBacklog backlog =
            new ResponseBacklog(new MemoryBudget(50_000, new TimerQueue(new FakeClock()), Probes.NONE));

    @Test
    void aFullBacklogOnlyAcceptsSmallResponses() {
        assertTrue(backlog.tryAdd(response(30_000), VERSION));
        assertFalse(backlog.tryAdd(response(30_000), VERSION));
        assertTrue(backlog.tryAdd(response(100), VERSION));
        backlog.clear();
        assertTrue(backlog.tryAdd(response(30_000), VERSION));
    }

    private static ListGroupsResponse response(int bytes) {
        return ListGroupsResponse.builder().groups(Collections.nCopies(bytes / 100,
                ListGroupsResponse.ListedGroup.builder().groupId("g").build())).build();
    }
}
