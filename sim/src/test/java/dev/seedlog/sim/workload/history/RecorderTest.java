package dev.seedlog.sim.workload.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.KeyProfile;
import org.junit.jupiter.api.Test;

class RecorderTest {

    private final Recorder recorder = new Recorder(() -> 0, Extras.NONE);

    /** Seed 19001926: the client got the new topic id seconds late. */
    @Test
    void aLateClientDoesNotRestoreAFormerTopicId() {
        TopicPartition partition = new TopicPartition("orders", 0);
        Uuid now = new Uuid(2, 2);
        recorder.withTopicIds(name -> now).cleanup("orders", KeyProfile.Cleanup.NONE);
        int key = recorder.key(partition, now);
        recorder.key(partition, new Uuid(1, 1));
        assertEquals(key, recorder.presentKey(partition));
    }
}
