package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A fixed sample of the sweep. Most of its cases have once lost or hidden records, or ended a node. */
@Tag("slow")
class SweepTest {

    /** Each row has a pattern for the description of a case, and its outcome. */
    private static final String SAMPLE = """
            LEADER STOPPED log-start-offset-checkpoint, .*line 7, word 3 .*, 8 | rebuilt
            FOLLOWER STOPPED plain-0/0+16.log, cut: at a border | hole filled
            FOLLOWER STOPPED plain-0/0+16.log, empty file | hole filled
            LEADER STOPPED plain-0/0+.log, no file | records fetched again
            LEADER STOPPED compacted-0/0+.log, earlier version | records fetched again
            LEADER RUNNING plain-0/0+32.log, cut: at a border | batches overwritten
            FOLLOWER STOPPED meta.properties, .*line 1, word 2 | stops, and says what to do
            LEADER RUNNING plain-0/0+16.log, no file | written again
            LEADER RUNNING plain-0/0+32.log, .*base offset | batches overwritten
            LEADER RUNNING plain-0/0+32.log, .*leader epoch | batches overwritten
            LEADER RUNNING compacted-0/0+.log, .*base offset .byte [1-9].. | records fetched again
            LEADER KILLED plain-0/0+48.log, .*base offset .byte 424 | records fetched again
            LEADER KILLED plain-0/0+48.log, .*leader epoch .byte 4.. | records fetched again
            LEADER RUNNING plain-0/0+16.index, .*position | rebuilt
            LEADER STOPPED plain-0/0+.timeindex, .*timestamp | rebuilt
            LEADER STOPPED plain-0/0+16.txnindex, no file | rebuilt
            LEADER RUNNING compacted-0/0+48.txnindex, .*first offset | rebuilt
            FOLLOWER STOPPED plain-0/leader-epoch-checkpoint, .*line 4, word 2 | rebuilt
            FOLLOWER STOPPED .*metadata-0/0+[1-9].-.*checkpoint, empty file | metadata fetched again
            FOLLOWER STOPPED .*metadata-0/leader-epoch-checkpoint, .*line 3 | rebuilt
            FOLLOWER STOPPED .*metadata-0/quorum-state, .*line 1, word 3 | stops, and says what to do
            LEADER STOPPED __share_group_state-0/0+.log, cut: at a border | no harm
            LEADER STOPPED .seedlog_durability, .*line 1, word 2 | no harm
            LEADER STOPPED .*metadata-0/.seedlog_committed_offset, .*line 1, word 2 | no harm
            FOLLOWER STOPPED bootstrap.checkpoint, zeros | no harm
            LEADER RUNNING plain-0/0+32.log, bad sector | batches overwritten
            LEADER STOPPED plain-0/0+16.index, bad sector | rebuilt
            FOLLOWER STOPPED .*metadata-0/0+.log, bad sector | metadata fetched again
            """;

    static Stream<Arguments> sample() {
        List<SweepCase> all = SweepCase.all();
        return SAMPLE.lines().map(row -> row.split(" \\| ")).map(row -> Arguments.of(first(all, row[0]), row[1]));
    }

    private static SweepCase first(List<SweepCase> cases, String pattern) {
        return cases.stream().filter(each -> each.matches(pattern)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no case has " + pattern));
    }

    @ParameterizedTest
    @MethodSource("sample")
    void oneBadFileCostsNoRecord(SweepCase tried, String outcome) {
        assertEquals(outcome, SweepRun.outcomeOf(tried));
    }

    /** For planted bugs: fails only if a case breaks a guarantee, whatever its outcome is. */
    void theSampleKeepsTheGuarantees() {
        sample().forEach(row -> SweepRun.outcomeOf((SweepCase) row.get()[0]));
    }
}
