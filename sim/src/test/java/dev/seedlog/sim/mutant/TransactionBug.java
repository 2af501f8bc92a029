package dev.seedlog.sim.mutant;

import dev.seedlog.log.producer.PlantedProducerBugs;

/** Bugs that tear transactions apart, each with the test of {@code KnownTransactionBugsTest} that finds it. */
enum TransactionBug {
    /** EndTxn ends the transaction of any epoch (KAFKA-17754). */
    DELAYED_END_OBEYED(Bug.in("machine.ProducerIdAndEpoch", "require/1", PlantedBugs.Nothing.class),
            "aDelayedEndOfATransactionDoesNotEndTheNextOne",
            "the second transaction stays open"),
    /** A marker does not void a verification that is on its way (KAFKA-14884). */
    VERIFIED_FOREVER(Bug.in("replica.leader.TransactionVerification", "onTransactionEnded/1",
            PlantedBugs.Nothing.class),
            "aVerifiedBatchIsNotAppendedAfterTheMarkerOfItsTransaction",
            "the batch after the marker is rejected"),
    /** A marker that is written already is rejected because of its epoch (KAFKA-19999). */
    REPEATED_MARKER_REJECTED(Bug.in("log.producer.ProducerStateManager", "checkRaisedEpoch/2",
            PlantedTransactionBugs.RepeatedRejected.class), "aMarkerWhoseResponseWasLostIsAcceptedAgain",
            "the repeated marker is accepted"),
    /** The marker of a transaction voids the verification of the next one (KAFKA-18575). */
    VOID_BY_EARLIER_MARKER(Bug.in("replica.leader.TransactionVerification", "onTransactionEnded/1",
            PlantedTransactionBugs.AlwaysVoid.class), "aMarkerOfThePreviousTransactionDoesNotInvalidateAVerification",
            "the next transaction's batch is appended"),
    /** A group coordinator acknowledges a marker without applying the offsets of the transaction (KAFKA-17507). */
    OFFSETS_STAY_PENDING(Bug.in("group.machine.GroupStateMachine", "transactionEnded/2", PlantedBugs.Nothing.class),
            "theOffsetsOfATransactionAreKnownWhenItsMarkerGetsAResponse",
            "the marker commits the offset"),
    /** A takeover during a transaction uses up an epoch too many (KAFKA-19367). */
    EPOCH_RAISED_TWICE(Bug.in("txn.Transaction", "withoutEndingProducer/0",
            PlantedTransactionBugs.RaisedTwice.class), "aTakeoverDuringATransactionUsesOneEpochToFenceAndOneForItself",
            "the takeover uses two epochs"),
    /** After the last epoch, the producer gets epoch 0 of the same producer id (KAFKA-18660). */
    EXHAUSTED_ID_KEPT(Bug.in("txn.Transaction", "nextProducer/0", PlantedTransactionBugs.SameId.class),
            "theLastEpochOfAProducerIdIsFollowedByAnotherId",
            "the producer id is new"),
    /** The state of a producer expires as if it had no markers (KAFKA-9144). */
    MARKERS_DO_NOT_COUNT(Bug.in("log.producer.ProducerStateManager", "prepareMarker/3",
            PlantedProducerBugs.IdleTimeKept.class), "aProducerIsRememberedForItsWholeTimeAfterAMarker",
            "the producer is still known"),
    /** A transaction may begin with any sequence number (KAFKA-18202). */
    ANY_SEQUENCE_BEGINS(Bug.in("replica.leader.TransactionVerification", "rejectionOf/2",
            PlantedTransactionBugs.NoRejection.class), "aTransactionBeginsWithTheFirstSequenceNumber",
            "a later first sequence is rejected"),
    /** An unknown idempotent producer has to begin with sequence number 0. */
    UNKNOWN_PRODUCER_REJECTED(Bug.in("log.producer.ProducerStateManager", "rejectionOf/3",
            PlantedTransactionBugs.UnknownRejected.class), "anIdempotentProducerThatIsUnknownContinuesWithItsSequence",
            "the unknown producer is accepted"),
    /** A new coordinator does not load transactions that have only begun. */
    BEGINNING_FORGOTTEN(Bug.in("machine.StateMachineRunner", "replay/2", PlantedTransactionBugs.OngoingForgotten.class),
            "aCoordinatorThatTakesOverKnowsThePartitionsOfTheTransaction",
            "the records from before the restart are visible"),
    /** A marker ends the open transaction of its producer id, whatever its epoch is. */
    MARKER_OF_ANY_EPOCH(Bug.in("replica.leader.PartitionLeader", "endTransaction/1",
            PlantedTransactionBugs.PresentEpoch.class), "anAbortOfAnEarlierEpochDoesNotEndTheTransaction",
            "the marker of the earlier epoch is rejected"),
    /** A coordinator forgets who has ended a transaction, so a repeated commit gets an error. */
    REPEATED_COMMIT_REJECTED(Bug.in("txn.Transaction", "endedBy/0", PlantedTransactionBugs.EndedByNobody.class),
            "aCommitThatIsRepeatedSucceedsAgain",
            "the repeated commit succeeds"),
    /** The last stable offset is one too high. */
    STABLE_ONE_TOO_FAR(Bug.in("log.producer.ProducerStateManager", "firstUnstableOffset/0",
            PlantedTransactionBugs.OneTooFar.class), "theLastStableOffsetIsTheFirstOfAllOpenTransactions",
            "the first open record is not stable"),
    /** A delayed fetch returns the aborted transactions that it found before it waited. */
    ABORTED_BEFORE_THE_WAIT(Bug.in("replica.fetch.PartitionReader", "abortedTransactions/3",
            PlantedTransactionBugs.AbortedOfFirstLook.class), "aDelayedFetchReturnsTransactionsAbortedMeanwhile",
            "the aborted records are hidden"),
    /** The sequence numbers of earlier epochs count as duplicates. */
    DUPLICATE_OF_EARLIER_EPOCH(Bug.in("log.producer.ProducerEntry", "enterEpoch/1",
            PlantedTransactionBugs.BatchesKept.class), "aBatchIsNoDuplicateOfOneInAnAbortedTransaction",
            "the second transaction is visible"),
    /** A batch counts as a duplicate of one in an ended transaction of its epoch. */
    DUPLICATE_OF_ENDED_TRANSACTION(Bug.in("log.producer.ProducerEntry", "isInOpenTransaction/1",
            PlantedTransactionBugs.AlwaysOpen.class), "aSequenceOfAnAbortedTransactionIsNotAcknowledgedAgain",
            "the aborted sequence is rejected");

    private final Bug bug;
    private final String scenario;
    private final String check;

    TransactionBug(Bug bug, String scenario, String check) {
        this.bug = bug;
        this.scenario = scenario;
        this.check = check;
    }

    /** The planted bug. */
    Bug bug() {
        return bug;
    }

    /** The method of {@code KnownTransactionBugsTest} that finds it. */
    String scenario() {
        return scenario;
    }

    /** The message of the assertion or the wait that must fail first in that method. */
    String check() {
        return check;
    }
}
