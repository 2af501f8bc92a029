package dev.seedlog.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.wire.extension.IntactSinceField;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerRegistrationTest {

    private static final Uuid DIRECTORY = new Uuid(1, 2);

    private static BrokerRegistration saying(long previousEpoch, Uuid... directories) {
        return new BrokerRegistration(1, "cluster", List.of(), "rack", List.of(directories), previousEpoch,
                BrokerRegistration.Evidence.NONE, 1_000);
    }

    @Test
    void aNewRegistrationReportsTheCurrentDataState() {
        assertEquals(new IntactSinceField(8),
                IntactSinceField.in(saying(5).again(saying(8)).request(Uuid.ZERO, Dialect.SEEDLOG)));
        assertNull(IntactSinceField.in(saying(5).again(saying(-1)).request(Uuid.ZERO, Dialect.SEEDLOG)));
    }

    /** Kafka's controller would believe the same claim of a broker that starts on a backup. */
    @Test
    void aKilledBrokerClaimsNoCleanShutdownInKafkasField() {
        assertEquals(-1, saying(5).request(Uuid.ZERO, Dialect.SEEDLOG).previousBrokerEpoch());
    }

    /** Its directories have all data since this registration, which already reported the loss. */
    @Test
    void aNewRegistrationKeepsAnEarlierDataLoss() {
        assertEquals(saying(-1, DIRECTORY), saying(-1).again(saying(8, DIRECTORY)));
    }

    /** If the process dies in between, the two directories must not both confirm the old registration. */
    @Test
    void writesTheMarkersOfUnregisteredDirectoriesLast() {
        MemoryDisk leftOutDisk = new MemoryDisk();
        LogWorld leftOut = LogWorld.on(leftOutDisk).start();
        LogWorld had = LogWorld.on(new MemoryDisk()).withDirectoryId(DIRECTORY).start();
        BrokerImage registered = new BrokerImage(RegisterBrokerRecord.builder().brokerId(1)
                .incarnationId(new Uuid(7, 7)).logDirs(List.of(DIRECTORY)).build());
        boolean[] done = new boolean[1];
        new RegistrationMarkers(saying(-1), List.of(leftOut.directory, had.directory), registered, new Uuid(8, 8),
                false,
                () -> done[0] = true).write();
        leftOut.turns(3);
        assertFalse(leftOutDisk.exists(LogWorld.PATH + "/.seedlog_durability"));
        had.turns(3);
        leftOut.turns(3);
        assertTrue(done[0] && leftOutDisk.exists(LogWorld.PATH + "/.seedlog_durability"));
    }
}
