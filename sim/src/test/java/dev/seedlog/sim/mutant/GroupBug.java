package dev.seedlog.sim.mutant;

/** Known bugs of consumer groups, each with the scenario that fails if it is planted. */
enum GroupBug {

    /** A partition that returns to the member which was revoking it loses its owner (KAFKA-16147). */
    RETURNED_PARTITION_UNOWNED(Bug.in("group.modern.OwnerCounts", "replace/2", PlantedGroupBugs.ReturnedUnowned.class),
            "group.ConsumerGroupTest", "aPartitionThatReturnsDuringItsRevocationKeepsItsOwner"),
    /** A member gets a partition that another one has not revoked. */
    RELEASE_NOT_AWAITED(Bug.in("group.modern.ModernGroup", "isUnreleased/3", PlantedClusterBugs.Never.class),
            "group.ConsumerGroupTest", "aNewOwnerWaitsUntilTheOldOneHasRevoked"),
    /** A load fails if compaction has removed the record that released a partition (KAFKA-19862). */
    SECOND_OWNER_FATAL(Bug.in("group.modern.OwnerCounts", "replace/2", PlantedGroupBugs.SecondOwnerFatal.class),
            "group.ConsumerGroupTest", "aCompactedLogLoadsWithoutTheRecordThatReleasedAPartition"),
    /** A deposed coordinator acknowledges its pending writes (KAFKA-20634). */
    DEPOSED_COORDINATOR_ACKNOWLEDGES(Bug.in("machine.CommitQueue", "abort/1", PlantedGroupBugs.CommittedAtTheEnd.class),
            "group.ConsumerGroupTest", "aCoordinatorUnloadsWithAPendingWrite"),
    /** A coordinator does not end its pending writes when it unloads (KAFKA-20115). */
    PENDING_WRITE_KEPT(Bug.in("machine.CommitQueue", "abort/1", PlantedBugs.Nothing.class),
            "group.ConsumerGroupTest", "aCoordinatorUnloadsWithAPendingWrite"),
    /** A known member cannot join again with epoch 0 (KAFKA-19233). */
    REJOIN_FENCED(Bug.in("group.modern.CurrentAssignment", "acceptsHeartbeat/2", PlantedGroupBugs.RejoinFenced.class),
            "group.ConsumerGroupTest", "otherEpochsAreFencedAndTheMemberCanJoinAgain"),
    /** A downgraded group does not rebalance (KAFKA-19546). */
    DOWNGRADE_WITHOUT_REBALANCE(Bug.in("group.classic.Rebalance", "resume/2", PlantedBugs.Nothing.class),
            "group.ConversionTest", "aClassicProcessWithOtherTopicsReplacesTheLastModernMemberAndCausesARebalance"),
    /** A changed subscription does not raise the group epoch (KAFKA-19891). */
    SUBSCRIPTION_KEEPS_EPOCH(
            Bug.in("group.modern.GroupDraft", "raiseEpoch/1", PlantedGroupBugs.SubscriptionIgnored.class),
            "group.RegexSubscriptionTest", "aDroppedPatternRaisesTheEpochAndFreesItsState"),
    /** A client returns records of partitions that it has lost (KAFKA-20321). */
    LOST_PARTITIONS_FETCHED(Bug.in("client.fetch.Fetcher", "unassign/1", PlantedBugs.Nothing.class),
            "sim.client.GroupConsumerTest", "aFencedMemberReturnsNoRecordsOfItsLostPartitions");

    private final Bug bug;
    private final String testClass;
    private final String story;

    /** The name of the test class begins after {@code dev.seedlog}. */
    GroupBug(Bug bug, String testClass, String story) {
        this.bug = bug;
        this.testClass = testClass;
        this.story = story;
    }

    Bug bug() {
        return bug;
    }

    String testClass() {
        return testClass;
    }

    String story() {
        return story;
    }
}
