package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fixed sample of the sweep. Most of its cases have once lost or hidden records, or ended a node. */
public class SweepTest {

    private static List<SweepCase> all;

    /** The first case whose description has a match of a pattern. */
    static SweepCase find(String pattern) {
        all = all == null ? SweepCase.all() : all;
        return all.stream().filter(each -> Pattern.compile(pattern).matcher(each.toString()).find()).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no case has " + pattern));
    }

    @AfterAll
    static void forget() {
        all = null;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|',
            textBlock = """
                    LEADER STOPPED log-start-offset-checkpoint, .*line 7, word 3 .*, 8 | rebuilt
                    FOLLOWER STOPPED plain-0/0+16.log, cut: at a border | records fetched again
                    FOLLOWER STOPPED plain-0/0+16.log, empty file | records fetched again
                    LEADER STOPPED plain-0/0+.log, no file | records fetched again
                    LEADER STOPPED compacted-0/0+.log, earlier version | records fetched again
                    LEADER RUNNING plain-0/0+16.log, no file | written again
                    LEADER RUNNING plain-0/0+32.log, .*base offset | batches overwritten
                    LEADER RUNNING plain-0/0+32.log, .*leader epoch | batches overwritten
                    LEADER RUNNING compacted-0/0+.log, .*base offset .byte [1-9].. | records fetched again
                    LEADER KILLED plain-0/0+48.log, .*base offset .byte 4.. | records fetched again
                    LEADER KILLED plain-0/0+48.log, .*leader epoch .byte 4.. | records fetched again
                    LEADER RUNNING plain-0/0+16.index, .*position | rebuilt
                    LEADER STOPPED plain-0/0+.timeindex, .*timestamp | rebuilt
                    LEADER STOPPED plain-0/0+16.txnindex, no file | rebuilt
                    LEADER RUNNING compacted-0/0+48.txnindex, .*first offset | rebuilt
                    FOLLOWER STOPPED plain-0/leader-epoch-checkpoint, .*line 4, word 2 | rebuilt
                    FOLLOWER STOPPED .*metadata-0/0+16-.*checkpoint, empty file | metadata fetched again
                    FOLLOWER STOPPED .*metadata-0/leader-epoch-checkpoint, .*line 3 | rebuilt
                    FOLLOWER STOPPED .*metadata-0/quorum-state, .*line 1, word 3 | stops, and says what to do
                    FOLLOWER STOPPED bootstrap.checkpoint, zeros | no harm
                    """)
    void oneBadFileCostsNoRecord(String pattern, String outcome) {
        assertEquals(outcome, SweepRun.outcomeOf(find(pattern)));
    }
}
