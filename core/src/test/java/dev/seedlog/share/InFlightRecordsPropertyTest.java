package dev.seedlog.share;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.machine.RejectedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.function.Executable;

/**
 * Random lives of a share partition, against a model with one entry for each offset. Members acquire, acknowledge and
 * vanish, the log start advances, writes are lost or confirmed late, and the leader changes.
 */
class InFlightRecordsPropertyTest {

    private static final int LOG_END = 150;
    private static final List<String> MEMBERS = List.of("a", "b", "c");

    @Property(tries = 400)
    void recordsAreDeliveredWithinTheRulesUntilAllAreDone(@ForAll long seed, @ForAll boolean hasDeadLetters) {
        Life life = new Life(new Random(seed), hasDeadLetters);
        for (int step = 0; step < 300; step++) {
            life.step();
        }
        life.drain();
    }

    @Property
    void mergedBatchesHaveTheNewestStateOfEachOffset(@ForAll long seed) {
        Random random = new Random(seed);
        List<StateBatch> batches = Stream.generate(() -> {
            int first = random.nextInt(30);
            return StateBatch.ofStored(first, first + random.nextInt(10) - 1, (byte) random.nextInt(6),
                    (short) random.nextInt(3));
        }).limit(random.nextInt(8)).toList();
        int start = random.nextInt(10);

        List<StateBatch> merged = StateBatch.merge(batches, List.of(), start);

        for (long offset = 0; offset < 45; offset++) {
            List<Integer> newest = offset < start ? List.of()
                    : ranksAt(batches, offset).max(Integer::compare).stream().toList();
            assertEquals(newest, ranksAt(merged, offset).toList(), "offset " + offset + " of " + batches);
        }
    }

    private static Stream<Integer> ranksAt(List<StateBatch> batches, long offset) {
        return batches.stream().filter(batch -> batch.firstOffset() <= offset && offset <= batch.lastOffset())
                .map(batch -> 10 * batch.deliveryCount() + batch.state().ordinal());
    }

    /** The state of one offset, as its members have seen it. */
    private static final class Known {
        private String holder;
        private long deadlineNanos;
        private int deliveries;
        /** The change of an accept or reject that is not confirmed yet; 0 without one. */
        private long finishingChange;
        private boolean isConfirmed;
        private boolean isInLog = true;
    }

    private static final class Life {
        private final Random random;
        private final DeliveryRules rules;
        private final List<int[]> batches = new ArrayList<>();
        private final Known[] known = Stream.generate(Known::new).limit(LOG_END).toArray(Known[]::new);
        private ShareState stored = ShareState.initial(1, 0);
        private InFlightRecords records = new InFlightRecords(0, List.of());
        private InFlightRecords.Write inFlight;
        private long nowNanos;
        private int logStart;

        Life(Random random, boolean hasDeadLetters) {
            this.random = random;
            rules = new DeliveryRules(2 + random.nextInt(5), 5 + random.nextInt(40), 10, true, hasDeadLetters);
            for (int base = 0; base < LOG_END;) {
                int last = Math.min(LOG_END - 1, base + random.nextInt(12));
                boolean isCompactedAway = last < LOG_END - 1 && random.nextInt(8) == 0;
                if (!isCompactedAway) {
                    batches.add(new int[] {base, last});
                }
                for (; base <= last; base++) {
                    known[base].isInLog = !isCompactedAway;
                }
            }
        }

        void step() {
            String member = MEMBERS.get(random.nextInt(MEMBERS.size()));
            long startBefore = records.startOffset();
            switch (random.nextInt(24)) {
                case 0 -> {
                    records.releaseAll(member, rules);
                    unlockIf(each -> member.equals(each.holder));
                }
                case 1 -> advanceClock(4);
                case 2 -> deleteBelow((int) Math.min(LOG_END, records.startOffset() + random.nextInt(4)));
                case 3 -> {
                    changeLeader();
                    startBefore = stored.startOffset();
                }
                case 4, 5, 6, 7, 8, 9 -> write();
                case 10, 11, 12, 13, 14, 15 -> acquire(member);
                default -> acknowledge(member);
            }
            assertTrue(records.startOffset() >= startBefore);
            assertTrue(records.rangeCount() <= records.endOffset() - records.startOffset());
            for (int offset = 0; offset < records.startOffset(); offset++) {
                Known each = known[offset];
                assertTrue(!each.isInLog || each.finishingChange > 0 || each.deliveries == rules.deliveryLimit(),
                        "offset " + offset + " was skipped");
            }
        }

        private void advanceClock(int millis) {
            nowNanos += Nanos.ofMillis(millis);
            records.expireLocks(nowNanos, rules);
            unlockIf(each -> each.deadlineNanos <= nowNanos);
        }

        private void unlockIf(Predicate<Known> isUnlocked) {
            Stream.of(known).filter(isUnlocked).forEach(each -> each.holder = null);
        }

        private void deleteBelow(int offset) {
            records.archiveBelow(offset);
            for (int deleted = 0; deleted < offset; deleted++) {
                known[deleted].isInLog = false;
                known[deleted].holder = null;
            }
            batches.removeIf(batch -> batch[1] < offset);
            logStart = Math.max(logStart, offset);
        }

        private void write() {
            List<InFlightRecords.DeadLetters> pending = records.nextDeadLetters(rules);
            if (!pending.isEmpty()) {
                InFlightRecords.DeadLetters letters = pending.get(0);
                records.archiveDeadLetters(pending, letters.lastOffset());
            }
            if (inFlight == null) {
                inFlight = records.unwritten();
                return;
            }
            store();
            records.written(inFlight);
            inFlight = null;
            Stream.of(known).filter(each -> each.finishingChange > 0 && records.isWritten(each.finishingChange))
                    .forEach(each -> each.isConfirmed = true);
        }

        private void store() {
            assertTrue(inFlight.batches().stream().noneMatch(batch -> batch.state() == RecordState.ACQUIRED));
            stored = stored.plus(
                    new ShareState(1, 0, inFlight.startOffset(), inFlight.deliveryCompleteCount(), inFlight.batches()));
        }

        /** The last write may or may not have arrived. At most one delivery of each record is forgotten. */
        private void changeLeader() {
            if (inFlight != null && random.nextBoolean()) {
                store();
            }
            inFlight = null;
            records = new InFlightRecords(stored.startOffset(), stored.batches());
            for (int offset = 0; offset < LOG_END; offset++) {
                Known each = known[offset];
                InFlightRange range = offset < records.startOffset() ? null : records.rangeAt(offset);
                each.holder = null;
                if (offset >= records.startOffset() && (range == null || range.state == RecordState.AVAILABLE)) {
                    assertFalse(each.isConfirmed, "the confirmed offset " + offset + " is available again");
                    int storedCount = range == null ? 0 : range.deliveryCount;
                    assertTrue(storedCount >= each.deliveries - 1);
                    each.deliveries = storedCount;
                    each.finishingChange = 0;
                } else if (each.finishingChange > 0) {
                    each.isConfirmed = true;
                }
            }
            records.archiveBelow(logStart);
        }

        private void acquire(String member) {
            var limit = new Acquisition.Limit(1 + random.nextInt(20), 1 + random.nextInt(20),
                    Acquisition.Mode.values()[random.nextInt(2)]);
            Acquisition acquisition = new Acquisition(records, rules, member, LockHolder.UNKNOWN, limit, nowNanos);
            for (int[] batch : batches) {
                if (!acquisition.isComplete() && batch[1] >= acquisition.position()) {
                    acquisition.offer(batch[0], batch[1]);
                }
            }
            int count = 0;
            boolean hasLastAttempt = false;
            for (StateBatch range : acquisition.finish()) {
                assertTrue(range.lastOffset() < records.writtenStartOffset() + rules.maxLocks() + 24);
                hasLastAttempt |= range.deliveryCount() == rules.deliveryLimit() && rules.deliveryLimit() > 2;
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++, count++) {
                    Known each = known[(int) offset];
                    assertTrue(each.holder == null && each.finishingChange == 0 && each.isInLog, "offset " + offset);
                    assertEquals(++each.deliveries, range.deliveryCount());
                    assertTrue(each.deliveries <= rules.deliveryLimit());
                    each.holder = member;
                    each.deadlineNanos = rules.lockDeadlineNanos(nowNanos);
                }
            }
            assertTrue(limit.mode() == Acquisition.Mode.BATCH_OPTIMIZED || count <= limit.maxRecords());
            assertTrue(!hasLastAttempt || count == 1, "a last attempt has " + count + " records");
        }

        /** The range is one of the member's own, or a random one. It succeeds exactly if the member holds all. */
        private void acknowledge(String member) {
            int[] held = IntStream.range(0, LOG_END).filter(offset -> member.equals(known[offset].holder)).toArray();
            int first = held.length == 0 || random.nextInt(8) == 0 ? random.nextInt(LOG_END)
                    : held[random.nextInt(held.length)];
            int last = Math.min(LOG_END - 1, first + random.nextInt(6));
            AcknowledgeType type = AcknowledgeType.values()[random.nextInt(5)];
            List<Known> affected = Arrays.asList(known).subList(
                    (int) Math.min(last + 1, Math.max(first, records.startOffset())), last + 1);
            Executable call =
                    () -> records.acknowledge(member, List.of(new Acknowledgement(first, last, type)), rules, nowNanos);
            if (!affected.stream().allMatch(each -> member.equals(each.holder))) {
                assertThrows(RejectedException.class, call);
                return;
            }
            assertDoesNotThrow(call);
            for (Known each : affected) {
                each.deadlineNanos = rules.lockDeadlineNanos(nowNanos);
                each.holder = type == AcknowledgeType.RENEW ? member : null;
                boolean isFinished = type != AcknowledgeType.RENEW && type != AcknowledgeType.RELEASE;
                each.finishingChange = isFinished ? records.lastChange() : 0;
            }
        }

        /** Even a member that never acknowledges brings the partition to its end. */
        void drain() {
            for (int round = 0; round < 10 * LOG_END && stored.startOffset() < LOG_END; round++) {
                acquire("a");
                advanceClock(10);
                write();
                write();
            }
            assertEquals(new ShareState(1, 0, LOG_END, 0, List.of()), stored);
        }
    }
}
