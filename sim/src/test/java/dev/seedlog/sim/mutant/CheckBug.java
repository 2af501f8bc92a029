package dev.seedlog.sim.mutant;

import dev.seedlog.replica.fetch.PlantedGrantBugs;
import dev.seedlog.request.memory.PlantedMemoryBugs;
import dev.seedlog.server.sasl.PlantedAuthenticationBugs;
import dev.seedlog.server.service.PlantedAccessBugs;
import dev.seedlog.sim.plan.BalancerGenerator;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Focus;
import dev.seedlog.sim.plan.OptionalClient;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.workload.plan.ClusterAction;
import dev.seedlog.sim.workload.plan.ClusterPlan;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.wire.message.CreateTopicsRequest;

/** Bugs that only one check finds, at least in some runs. */
enum CheckBug {
    /** Compaction removes tombstones before delete.retention.ms is over. */
    TOMBSTONES_GONE_EARLY("wrong-compaction", VerdictOfSeed.NONE,
            Mutant.TOMBSTONES_REMOVED.bug()),
    /** A coordinator sends markers before their outcome is committed. */
    MARKERS_BEFORE_THE_COMMIT("sent-before-commit", VerdictOfSeed.NONE,
            Bug.in("machine.CommitQueue", "whenCommitted/2", PlantedClusterBugs.NoCommitAwaited.class)),
    /** A leader removes followers from the ISR although they have caught up. */
    CAUGHT_UP_FOLLOWER_DROPPED("needless-harm", VerdictOfSeed.ALL,
            Bug.in("replica.leader.FollowerProgress", "isCaughtUp/3", PlantedClusterBugs.Never.class)),
    /** A vote is sent before it is durable. */
    VOTE_NOT_DURABLE("vote-forgotten", VerdictOfSeed.ALL,
            ClusterBug.UNFLUSHED_VOTE_GIVEN.bug()),
    /** Records are acknowledged, and reported by followers, without the flush that flush.messages requires. */
    FLUSH_NOT_AWAITED("acknowledged-before-flush", VerdictOfSeed.ALL,
            Bug.in("log.config.LogConfig", "flushMessages/0", PlantedBugs.NoLimit.class)),
    /** A truncation does not flush the partition's directory. */
    SEGMENT_REMOVAL_NOT_FLUSHED("truncation-not-durable", VerdictOfSeed.ALL,
            Bug.in("log.PendingFlushes", "flushDirectory/0", PlantedBugs.Nothing.class)),
    /** A node does not name the peer that it expects. */
    PEER_NOT_VERIFIED("wrong-cluster", VerdictOfSeed.ALL,
            Bug.in("wire.frame.PeerIdentity", "canVerify/0", PlantedBugs.Nothing.class)),
    /** A snapshot is missing the quotas. */
    SNAPSHOT_WITHOUT_QUOTAS("wrong-snapshot", "rare-paths",
            Bug.in("metadata.ImageSnapshot", "quotas/3", PlantedBugs.Nothing.class)),
    /** Consumers read beyond the high watermark. */
    READ_BEYOND_HIGH_WATERMARK("above-high-watermark", VerdictOfSeed.NONE,
            Bug.in("log.PartitionLog", "readForConsumer/4", PlantedBugs.NoBound.class)),
    /** Some records are returned twice, in different responses. */
    READ_TWICE("nonmonotonic-poll", VerdictOfSeed.NONE,
            Bug.in("client.fetch.FetchDecoder", "decode/3", PlantedBugs.OneBack.class)),
    /** Some fetches at the log end offset get OFFSET_OUT_OF_RANGE. */
    TAIL_UNKNOWN("offset-out-of-range", VerdictOfSeed.NONE,
            Bug.in("replica.served.ServedPartition", "read/4", PlantedBugs.TailUnknown.class)),
    /** Some reads for consumers begin after the requested offset. */
    READ_BEGINS_LATE("int-poll-skip", "none",
            Bug.in("log.PartitionLog", "readForConsumer/4", PlantedBugs.SomeOffsetsLater.class)),
    /** A frame is processed without its last bytes if they arrive in very small pieces. */
    TINY_PIECE_ENDS_FRAME("inconsistent-offsets", "chunks", SingleFaultBug.TINY_PIECE_ENDS_FRAME.bug()),
    /** A retried batch that is already in the log gets an error instead of its first response. */
    DUPLICATE_REJECTED("duplicate", "partition", SingleFaultBug.DUPLICATE_REJECTED.bug()),
    /** The earliest offset is returned five records too late. */
    START_TOLD_TOO_LATE("lost-write", VerdictOfSeed.NONE,
            Bug.in("server.partition.ListedLog", "boundary/2", PlantedBugs.StartTooLate.class)),
    /** Retention keeps half of retention.bytes. */
    HALF_RETAINED("deleted-too-early", VerdictOfSeed.NONE,
            Bug.in("log.config.LogConfig", "retentionBytes/0", PlantedBugs.Half.class)),
    /** Retention deletes segments after half of retention.ms. */
    EXPIRED_AT_HALF_TIME("deleted-too-early", VerdictOfSeed.NONE,
            Bug.in("log.config.LogConfig", "retentionMs/0", PlantedBugs.Half.class)),
    /** After a clean shutdown, the log end offset is one too low. */
    LAST_RECORD_FORGOTTEN("node-exit", "clean-restart", SingleFaultBug.LAST_RECORD_FORGOTTEN.bug()),
    /** The response with a new token cannot be encoded in old versions. The node fails only that request. */
    OLD_TOKEN_VERSION_FORGOTTEN("node-failed", VerdictOfSeed.NONE,
            Bug.in("controller.security.CreateDelegationTokenHandler", "decide/4",
                    PlantedRequestBugs.NewestVersionAssumed.class)),
    /** A client stops connecting to a broker after some attempts. */
    TIRED_OF_CONNECTING("no-progress", "refuse", SingleFaultBug.TIRED_OF_CONNECTING.bug()),
    /** Records with a timestamp an hour ahead are rejected, whatever is configured. */
    AHEAD_BY_AN_HOUR_REJECTED("rejected", "clock-back", SingleFaultBug.AHEAD_BY_AN_HOUR_REJECTED.bug()),
    /** A request that is rejected because of a full queue gets an error that is not retriable. */
    FULL_QUEUE_FATAL("admin-rejected", "rare-paths", SingleFaultBug.FULL_QUEUE_FATAL.bug()),
    /** A topic configuration is acknowledged but not applied. */
    SETTING_FORGOTTEN("nonlinearizable", VerdictOfSeed.NONE,
            Bug.in("controller.config.AlterConfigsHandler", "withClearedElr/0", PlantedBugs.NoneOfThem.class)),
    /** One of two members gets partitions that the other one has, too. */
    ONE_OF_TWO_GETS_ALL("group-overlap", VerdictOfSeed.NONE,
            Bug.in("client.group.ClientRangeAssignor", "assign/2", PlantedClientBugs.LastOfTwoGetsAll.class)),
    /** Some acknowledged offset commits are lost. */
    SOME_COMMITS_FORGOTTEN("lost-commit", VerdictOfSeed.NONE,
            Bug.in("group.offsets.OffsetStore", "apply/2", PlantedBugs.SomeCommitsForgotten.class)),
    /** After three generations, a group starts with the first one again. */
    GENERATIONS_COME_ROUND("nonmonotonic-generation", VerdictOfSeed.NONE,
            Bug.in("group.classic.ClassicGroup", "nextGeneration/1", PlantedBugs.GenerationsComeRound.class)),
    /** No member can join the second generation of a group. */
    NOBODY_JOINS_THE_SECOND("group-rejected", VerdictOfSeed.NONE,
            Bug.in("group.classic.ClassicGroup", "accepts/2", PlantedBugs.NotInTheSecond.class)),
    /** A new batch is sent before a batch that has to be retried. */
    NEW_BEFORE_RETRIED("nonmonotonic-send", "half-open",
            Bug.in("client.produce.PartitionQueue", "sendable/0", PlantedClientBugs.NewBeforeRetried.class)),
    /** After an error, a consumer skips a record. */
    ONE_ON_AFTER_ERROR("poll-skip", "kill",
            Bug.in("client.fetch.FetchState", "setPaused/1", PlantedClientBugs.OneOnAfterPause.class)),
    /** Records with acks=0 are appended to the first partition. */
    ALL_TO_THE_FIRST("unwritten", VerdictOfSeed.NONE,
            Bug.in("server.partition.ProduceHandler", "handle/2", PlantedBugs.AllToTheFirst.class)),
    /** Some records are returned twice in one response. */
    SHOWN_TWICE("int-nonmonotonic-poll", VerdictOfSeed.NONE,
            Bug.in("client.fetch.FetchDecoder", "decodeBatch/3", PlantedClientBugs.LastShownTwice.class)),
    /** A new leader returns an end offset before its high watermark has reached the start of its epoch (KIP-207). */
    END_TOLD_TOO_EARLY("nonmonotonic-latest", "kill", Mutant.END_TOLD_TOO_EARLY.bug()),
    /** A frame is processed without its last bytes if they arrive in very small pieces. */
    LAST_BYTES_MISSING("corrupt", "chunks", SingleFaultBug.TINY_PIECE_ENDS_FRAME.bug()),
    /** Any client may commit offsets for a group, with any generation. */
    ANY_GENERATION_COMMITS("stale-commit", "half-open", SingleFaultBug.STRANGERS_COMMIT.bug()),
    /** Only eight producer ids exist, and are used again. */
    PRODUCER_IDS_COME_ROUND("producer-id-reused", "client-kill", SingleFaultBug.PRODUCER_IDS_COME_ROUND.bug()),
    /** Some topics are created although the response is an error. */
    CREATED_AFTER_ALL("create-topics", VerdictOfSeed.NONE,
            Bug.in("controller.topic.CreateTopicsHandler", "createOrReject/1", PlantedBugs.CreatedAfterAll.class)),
    /** A broker stops if it is not registered within 40 ms. */
    REGISTERED_SOON_OR_NEVER("node-exit", "kill",
            Bug.in("node.BrokerTiming", "registrationTimeoutMs/0", PlantedBugs.FortyMillis.class)),
    /** A broker never measures its free space. */
    SPACE_NEVER_MEASURED("disk-reserve-used", "full-disk",
            Bug.in("log.io.DirectorySpace", "measure/0", PlantedBugs.Nothing.class)),
    /** A client stops when it receives a corrupt batch. */
    CORRUPTION_IS_FATAL("client-failed", "bit-rot",
            Bug.in("client.fetch.FetchDecoder", "corrupted/0", PlantedClientBugs.CorruptionIsFatal.class)),
    /** Random ids depend on the host's real clock. */
    HOST_CLOCK_USED("nondeterminism", VerdictOfSeed.TWICE,
            Bug.in("controller.call.RandomUuids", "generate/1", PlantedBugs.MomentOfTheMachine.class)),
    /** A partition without a reassignment is listed as being reassigned. */
    RESTING_LISTED("wrong-reassignment", VerdictOfSeed.NONE,
            Bug.in("controller.partition.AlterPartitionReassignmentsHandler", "isMoving/1", PlantedBugs.Always.class)),
    /** A downgrade of the metadata version is accepted although records would be lost. */
    DOWNGRADE_TAKEN("unsafe-downgrade", VerdictOfSeed.NONE,
            Bug.in("controller.config.UpdateFeaturesHandler", "checkNothingIsLost/1", PlantedBugs.Nothing.class)),
    /** An automatically created topic gets the controller's defaults instead of the broker's. */
    DEFAULTS_OF_CONTROLLER("topic-defaults", VerdictOfSeed.ALL,
            Bug.in("server.admin.TopicAutoCreation", "wanted/1", PlantedClusterBugs.DefaultsOfController.class)),
    /** The time index returns an entry that is up to a second too late. */
    LOOKED_UP_TOO_LATE("wrong-offset", VerdictOfSeed.NONE,
            Bug.in("log.segment.TimeIndex", "slotBefore/1", PlantedBugs.SecondLater.class)),
    /** A segment's indexes keep their entries when the log is truncated. */
    INDEXES_NOT_TRUNCATED("divergent-replica", VerdictOfSeed.ALL, Mutant.INDEXES_NOT_TRUNCATED.bug()),
    /** A quorum leader resigns although a majority fetches from it. */
    MAJORITY_OVERLOOKED("repeated-elections", VerdictOfSeed.ALL,
            Bug.in("raft.Leading", "updateCheckQuorum/2", PlantedBugs.Nothing.class)),
    /** The batch after the one with the largest timestamp is returned. */
    LARGEST_TIMESTAMP_TOO_LATE("wrong-offset", VerdictOfSeed.NONE,
            Bug.in("log.segment.Segment", "maxTimestampOffset/0", PlantedBugs.OneMore.class)),
    /** OffsetForLeaderEpoch returns an end offset that is one too high. */
    EPOCH_END_TOO_LATE("wrong-offset", VerdictOfSeed.NONE,
            Bug.in("server.partition.OffsetForLeaderEpochHandler", "find/4", PlantedBugs.EpochEndTooLate.class)),
    /** A fetch immediately gets an empty response, and is immediately sent again. */
    NEVER_WAITS("hot-loop", VerdictOfSeed.NONE,
            Bug.in("replica.fetch.PendingFetch", "isEnough/1", PlantedBugs.Always.class)),
    /** A consumer does not send its last fetched epoch, so it misses truncations. */
    FETCHED_EPOCH_UNTOLD("stale-position", VerdictOfSeed.ALL,
            Bug.in("client.fetch.FetchedEpochs", "last/0", PlantedClientBugs.NoEpoch.class)),
    /** A fenced transactional producer gets INVALID_PRODUCER_ID_MAPPING. */
    FENCED_AS_UNKNOWN("transaction-rejected", VerdictOfSeed.NONE,
            Bug.in("machine.ProducerIdAndEpoch", "require/1", PlantedTransactionBugs.FencedAsUnknown.class)),
    /** The permissions in the API table are not checked. */
    TABLE_PERMISSIONS_IGNORED("acl-ignored", VerdictOfSeed.NONE,
            Bug.in("server.security.Permission", "isGranted/2", PlantedBugs.Always.class)),
    /** No ACL allows to write. */
    WRITE_NEVER_GRANTED("denied-wrongly", VerdictOfSeed.NONE,
            Bug.in("server.security.ClientPermissions", "decide/2", PlantedClusterBugs.WriteNeverGranted.class)),
    /** Clients that may describe a topic or a group may also read it. */
    DESCRIBE_IMPLIES_READ("acl-ignored", VerdictOfSeed.NONE,
            Bug.in("server.security.ClientPermissions", "decide/2", PlantedAccessBugs.DescribeImpliesRead.class)),
    /** Some denied requests are processed before the client gets the error. */
    DENIED_BUT_DONE("acl-ignored", VerdictOfSeed.NONE,
            Bug.in("server.service.ItemFilter", "handle/5", PlantedAccessBugs.DeniedButDone.class)),
    /** A fetch that has waited reads the partitions that later requests have added to its session, unchecked. */
    CHECKED_BEFORE_THE_WAIT("denied-read", VerdictOfSeed.NONE,
            Bug.in("replica.fetch.PartitionReader", "readAgain/1", PlantedGrantBugs.CheckedBeforeTheWait.class)),
    /** A waiting fetch keeps its grant after the ACL was removed. */
    GRANT_NEVER_RENEWED("denied-read", VerdictOfSeed.NONE,
            Bug.in("request.grant.Grants", "renew/1", PlantedGrantBugs.NeverRenewed.class)),
    /** No budget of stored state rejects a request. */
    STATE_UNLIMITED("state-limit-exceeded", VerdictOfSeed.NONE,
            Bug.in("machine.StateBudget", "admit/4", PlantedBugs.Nothing.class)),
    /** A partition admits any number of producer ids. */
    PRODUCERS_UNLIMITED("state-limit-exceeded", VerdictOfSeed.NONE,
            Bug.in("replica.leader.ProducerBudget", "rejectionOfNewProducer/1", PlantedBugs.Nothing.class)),
    /** A fetch session accepts any epoch. */
    ANY_SESSION_EPOCH("not-fenced", VerdictOfSeed.NONE,
            Bug.in("replica.fetch.FetchSessions", "check/3", PlantedRequestBugs.AnySessionEpoch.class)),
    /** A partition accepts any sequence number. */
    ANY_SEQUENCE_NUMBER("not-fenced", VerdictOfSeed.NONE,
            Bug.in("log.producer.ProducerStateManager", "isInSequence/2", PlantedBugs.Always.class)),
    /** Any member of a share group can acknowledge any record. */
    ANY_MEMBER_ACKNOWLEDGES("not-fenced", VerdictOfSeed.NONE,
            Bug.in("share.InFlightRecords", "requireHeld/4", PlantedBugs.Nothing.class)),
    /** No connection is closed when memory is short, so each has a limit and the node has none. */
    NEVER_EVICTED("memory-exceeded", VerdictOfSeed.NONE,
            Bug.in("request.memory.MemoryBudget", "evict/1", PlantedBugs.Nothing.class)),
    /** The memory of a request stays charged after its response. */
    REQUEST_NEVER_RELEASED("memory-leaked", VerdictOfSeed.NONE,
            Bug.in("request.RequestContext", "release/0", PlantedBugs.Nothing.class)),
    /** Closing a connection releases the charge for buffers that other event loops still use. */
    RETAINED_MEMORY_RELEASED("memory-uncharged", VerdictOfSeed.NONE,
            Bug.in("request.memory.MemoryAccount", "close/0", PlantedMemoryBugs.NothingRetained.class)),
    /** A large response stays charged to the event loop that built it. */
    RESPONSE_NEVER_RELEASED("memory-leaked", VerdictOfSeed.NONE,
            Bug.in("server.shard.IncomingRequests$ResponseInTransit", "release/0", PlantedBugs.Nothing.class)),
    /** An event loop iteration handles all queued client requests. */
    UNLIMITED_TIME_SLICE("control-loop-flooded", VerdictOfSeed.NONE,
            Bug.in("request.RequestScheduler", "run/1", PlantedRequestBugs.NoTimeSpent.class)),
    /** A Produce request starts whenever there is memory, even if earlier requests are waiting for that memory. */
    PRODUCE_OVERTAKES("request-overtaken", VerdictOfSeed.NONE,
            Bug.in("request.RequestScheduler", "mayBypass/1", PlantedBugs.Always.class)),
    /** A request waits while any requests, including long polls, hold half of the memory budget. */
    PARKED_MEMORY_AWAITED("request-stalled", VerdictOfSeed.NONE,
            Bug.in("request.memory.MemoryBudget", "mayStartRequest/3", PlantedMemoryBugs.ParkedMemoryAwaited.class)),
    /** All records count as recently appended, even after a restart. */
    EVERYTHING_CACHED("cold-read", VerdictOfSeed.ALL,
            Bug.in("log.RecentAppends", "covers/2", PlantedBugs.Always.class)),
    /** Any client may continue any fetch session. */
    SESSION_OF_ANY_USER("acl-ignored", VerdictOfSeed.NONE,
            Bug.in("replica.fetch.FetchSession", "belongsTo/1", PlantedBugs.Always.class)),
    /** A controller that does not know the latest ACLs yet checks forwarded requests. */
    ANY_CONTROLLER_CHECKS("denied-wrongly", VerdictOfSeed.ALL,
            Bug.in("quorum.MetadataQuorum", "isActive/0", PlantedBugs.Always.class)),
    /** Any password is accepted. */
    ANY_PASSWORD_ACCEPTED("wrong-password", VerdictOfSeed.NONE,
            Bug.in("wire.sasl.ScramHash", "isProof/3", PlantedBugs.Always.class)),
    /** A broker keeps the first password of a user that it has seen. */
    FORMER_PASSWORD_KEPT("wrong-password", VerdictOfSeed.ALL,
            Bug.in("server.sasl.ScramCredentials", "ofUser/2", PlantedAuthenticationBugs.FormerPasswordKept.class)),
    /** About half of all authentication attempts with the correct password are rejected. */
    HALF_OF_PROOFS_REJECTED("authentication-rejected", VerdictOfSeed.NONE,
            Bug.in("wire.sasl.ScramHash", "isProof/3", PlantedAuthenticationBugs.HalfOfProofsRejected.class)),
    /** The controller ignores a policy's rejection. */
    POLICY_IGNORED("plugin-bypassed", VerdictOfSeed.NONE,
            Bug.in("controller.call.PolicyDecisions$Entry", "reject/1", PlantedBugs.Nothing.class)),
    /** Record batch checksums are never verified. */
    CHECKSUM_IGNORED("invalid-accepted", VerdictOfSeed.NONE,
            Bug.in("record.RecordBatch", "isCrcValid/0", PlantedBugs.Always.class)),
    /** CreateTopics ignores validateOnly. */
    VALIDATED_TOPIC_CREATED("dry-run-applied", VerdictOfSeed.NONE,
            new Bug(CreateTopicsRequest.class.getName(), "validateOnly/0", PlantedClusterBugs.Never.class)),
    /** All label values in the Prometheus output are empty, so series collide. */
    LABEL_VALUES_OMITTED("invalid-scrape", VerdictOfSeed.NONE,
            Bug.in("metric.PrometheusText", "escape/2", PlantedBugs.Nothing.class)),
    /** The controller accepts requests with any broker epoch. */
    BROKER_EPOCH_IGNORED("not-fenced", VerdictOfSeed.NONE,
            Bug.in("controller.session.BrokerEpochs", "require/3", PlantedRequestBugs.CurrentBrokerEpoch.class)),
    /** Committed offsets expire without waiting for the retention time. */
    OFFSETS_ALWAYS_EXPIRED("expired-too-early", VerdictOfSeed.NONE,
            Bug.in("group.offsets.GroupExpiration", "isExpired/4", PlantedBugs.Always.class)),
    /** The assignors ignore the members' racks. */
    MEMBER_RACKS_IGNORED("wrong-assignment", VerdictOfSeed.ALL,
            Bug.in("group.consumer.assignor.Racks", "isUsed/0", PlantedClusterBugs.Never.class)),
    /** A change of the minimum ISR size does not clear the eligible leader replicas. */
    ELR_NEVER_CLEARED("stale-elr", VerdictOfSeed.ALL,
            Bug.in("controller.config.ElrReset", "minimumChanged/1", PlantedBugs.Nothing.class)),
    /** A compaction starts, but never advances. */
    COMPACTION_STUCK("no-progress", VerdictOfSeed.NONE,
            Bug.in("log.compaction.LogCompaction", "advance/0", PlantedBugs.Nothing.class)),
    /** A client gets a throttle time, but its connection is not muted. */
    THROTTLED_BUT_READ("quota-exceeded", VerdictOfSeed.NONE,
            Bug.in("server.connection.ClientConnection", "mute/1", PlantedBugs.Nothing.class)),
    /** Throttle times are a hundred times too long. */
    THROTTLED_HUNDREDFOLD("throttled-too-long", VerdictOfSeed.NONE,
            Bug.in("server.quota.ShardQuotas$Limit", "charge/1", PlantedClusterBugs.Hundredfold.class)),
    /** A repeated EndTxn gets PRODUCER_FENCED, because its coordinator does not know who has ended the transaction. */
    REPEATED_COMMIT_FENCED("fenced-wrongly", "pause", TransactionBug.REPEATED_COMMIT_REJECTED.bug()),
    /** A partition without records of a transaction gets a commit marker, whatever the outcome is. */
    EMPTY_COMMITS("wrong-marker", VerdictOfSeed.NONE,
            Bug.in("replica.leader.PartitionLeader", "endTransaction/1", PlantedTransactionBugs.EmptyCommits.class)),
    /** A transaction marker counts before it is committed. */
    MARKER_COUNTED_TOO_EARLY("wrong-stable-offset", VerdictOfSeed.NONE,
            Bug.in("log.producer.ProducerStateManager", "onHighWatermark/1",
                    PlantedTransactionBugs.AllCommitted.class)),
    /** The offsets of aborted transactions are committed. */
    ABORTED_OFFSETS_COMMITTED("unprocessed", "client-kill",
            Bug.in("group.machine.GroupStateMachine", "transactionEnded/2", PlantedTransactionBugs.AbortedToo.class)),
    /** A load of a share partition keeps only its start offset. */
    STORED_RANGES_DROPPED("share-redelivered", VerdictOfSeed.ALL,
            Bug.in("server.share.SharePartition", "onLoaded/1", PlantedShareBugs.BatchesDropped.class)),
    /** A lock expires after half of its duration. */
    LOCK_HALVED("share-overlap", VerdictOfSeed.NONE,
            Bug.in("share.DeliveryRules", "lockDeadlineNanos/1", PlantedShareBugs.HalfLock.class)),
    /** A record is delivered once more than its limit. */
    ONE_DELIVERY_MORE("share-delivery-count", VerdictOfSeed.NONE, Mutant.ONE_DELIVERY_MORE.bug()),
    /** A record is archived one delivery before its limit. */
    ONE_DELIVERY_LESS("share-lost", VerdictOfSeed.NONE,
            Bug.in("share.DeliveryRules", "deliveryLimit/0", PlantedShareBugs.OneLess.class)),
    /** A share group with read_committed gets aborted records. */
    QUEUE_IGNORES_ISOLATION("share-uncommitted", VerdictOfSeed.NONE,
            Bug.in("server.share.ShareSettings", "isCommittedOnly/0", PlantedClusterBugs.Never.class)),
    /** A share fetch acquires more records than it asks for. */
    ONE_RECORD_TOO_MANY("share-too-many-records", VerdictOfSeed.NONE,
            Bug.in("share.Acquisition$Limit", "maxRecords/0", PlantedShareBugs.OneMore.class)),
    /** A rejected record is archived without a dead letter. */
    LETTER_NOT_WRITTEN("dead-letter-lost", VerdictOfSeed.NONE,
            Bug.in("share.DeliveryRules", "failedState/0", PlantedShareBugs.Archived.class)),
    /** A share coordinator deletes the snapshots of its states. */
    SNAPSHOTS_PRUNED("deleted-too-early", VerdictOfSeed.NONE,
            Bug.in("share.ShareStateMachine", "firstNeededOffset/1", PlantedShareBugs.NothingNeeded.class)),
    /** A requested balance gives replicas to a broker that is being decommissioned. */
    BALANCED_ONTO_LEAVING("unsafe-reassignment", VerdictOfSeed.ALL,
            Bug.in("controller.balance.ClusterSurvey", "availability/1", PlantedBalancerBugs.OpenInABalance.class)),
    /** A move drops a replica that is out of sync before the new one has caught up. */
    SUCCESSOR_NOT_AWAITED("unsafe-reassignment", VerdictOfSeed.ALL,
            Bug.in("controller.partition.PartitionChangeBuilder", "completeReassignment/0",
                    PlantedBalancerBugs.CompletedAtOnce.class)),
    /** A decommission unregisters a broker that still has replicas. */
    UNREGISTERED_WITH_REPLICAS("wrong-unregistration", VerdictOfSeed.ALL,
            Bug.in("controller.balance.ClusterSurvey", "hasReplicas/1", PlantedClusterBugs.Never.class)),
    /** The balancer takes an operator's throttled rate for its own. */
    FOREIGN_RATE_REPLACED("wrong-throttle", VerdictOfSeed.ALL,
            Bug.in("controller.balance.Throttles", "updateRate/3", PlantedBalancerBugs.AnyRateOwned.class)),
    /** Leader elections ignore maintenance. */
    ELECTED_IN_MAINTENANCE("maintenance-ignored", VerdictOfSeed.ALL,
            Bug.in("controller.partition.PartitionChangeBuilder", "leadsLast/1",
                    PlantedBalancerBugs.NoBrokerLeadsLast.class)),
    /** The balancer keeps the goal of a replication factor that it has reached. */
    GOAL_NEVER_REMOVED("no-progress", VerdictOfSeed.ALL,
            Bug.in("controller.balance.GoalCompletion", "completeFactor/2", PlantedBugs.Nothing.class)),
    /** The controller fences a silent broker after three session timeouts. */
    FENCED_LATE("missed-deadline", VerdictOfSeed.ALL,
            Bug.in("controller.call.ControllerSettings", "sessionTimeoutNanos/0", PlantedTimerBugs.NanosTripled.class)),
    /** A quorum leader without a majority resigns three times too late. */
    RESIGNED_LATE("missed-deadline", "controller-chain",
            Bug.in("raft.RaftTimeouts", "checkQuorumNanos/0", PlantedTimerBugs.NanosTripled.class)),
    /** A follower may lag for three times replica.lag.time.max.ms. */
    ISR_SHRUNK_LATE("missed-deadline", "isolated-leader",
            Bug.in("replica.leader.FollowerProgress", "isCaughtUp/3", PlantedTimerBugs.LagTripled.class)),
    /** A silent member of a consumer, streams or share group stays for three session timeouts. */
    SESSION_EXPIRED_LATE("missed-deadline", VerdictOfSeed.NONE,
            Bug.in("group.modern.GroupDraft", "start/2", PlantedTimerBugs.SessionTripled.class)),
    /** A member that does not revoke stays for three rebalance timeouts. */
    REVOCATION_AWAITED_TOO_LONG("missed-deadline", VerdictOfSeed.NONE,
            Bug.in("group.modern.GroupDraft", "start/2", PlantedTimerBugs.RevocationTripled.class)),
    /** A silent member of a classic group stays for three session timeouts. */
    CLASSIC_SESSION_EXPIRED_LATE("missed-deadline", VerdictOfSeed.NONE,
            Bug.in("group.classic.Rebalance", "startTimer/4", PlantedTimerBugs.SessionTripled.class)),
    /** A classic group waits three rebalance timeouts for its members to join. */
    JOIN_AWAITED_TOO_LONG("missed-deadline", VerdictOfSeed.NONE,
            Bug.in("group.classic.Rebalance", "startTimer/4", PlantedTimerBugs.JoinTripled.class)),
    /** A classic group waits three rebalance timeouts for its members to sync. */
    SYNC_AWAITED_TOO_LONG("missed-deadline", VerdictOfSeed.NONE,
            Bug.in("group.classic.Rebalance", "startTimer/4", PlantedTimerBugs.SyncTripled.class)),
    /** A transaction stays open for three times its timeout. */
    ABORTED_LATE("missed-deadline", VerdictOfSeed.NONE,
            Bug.in("txn.Transactions", "isTimedOut/2", PlantedTimerBugs.TransactionTimeoutTripled.class)),
    /** A lock expires after three times its duration. */
    LOCK_EXPIRED_LATE("missed-deadline", VerdictOfSeed.NONE,
            Bug.in("share.DeliveryRules", "lockDeadlineNanos/1", PlantedTimerBugs.LockTripled.class)),
    /** Every share fetch starts at the same shard. */
    SHARDS_NOT_ROTATED("partition-starved", VerdictOfSeed.NONE,
            Bug.in("server.share.ShareSession", "rotatePast/1", PlantedBugs.Nothing.class)),
    /** A partition keeps its place in a fetch session after returning records. */
    PARTITIONS_NOT_ROTATED("partition-starved", VerdictOfSeed.ALL,
            Bug.in("replica.fetch.SessionPartition", "place/1", PlantedBugs.Nothing.class));

    private final String check;
    private final String faults;
    private final Bug bug;

    CheckBug(String check, String faults, Bug bug) {
        this.check = check;
        this.faults = faults;
        this.bug = bug;
    }

    /** Whether a seed's run can show it. Only some clusters have replicas, queues, ACLs, or the balancer. */
    boolean mayShow(long seed) {
        Plan plan = PlanGenerator.generate(seed, Focus.EVERYTHING);
        return switch (this) {
            case INDEXES_NOT_TRUNCATED, CAUGHT_UP_FOLLOWER_DROPPED -> plan.topology().replicas() > 1;
            case FETCHED_EPOCH_UNTOLD -> plan.settings().beyondBudget();
            case PEER_NOT_VERIFIED -> !plan.topology().isSole() && !plan.topology().isMixed()
                    && plan.faults().stream().anyMatch(
                            fault -> fault instanceof Fault.Scheduled each && each.kind() == FaultKind.ADDRESS_CHANGE);
            case FENCED_LATE -> !plan.topology().isSole();
            case REVOCATION_AWAITED_TOO_LONG, JOIN_AWAITED_TOO_LONG, SYNC_AWAITED_TOO_LONG, ABORTED_LATE ->
                    OptionalClient.of(plan).contains(OptionalClient.STUBBORN);
            case ANY_SEQUENCE_NUMBER, ANY_MEMBER_ACKNOWLEDGES, RETAINED_MEMORY_RELEASED, UNLIMITED_TIME_SLICE,
                    PRODUCE_OVERTAKES, PARKED_MEMORY_AWAITED ->
                    OptionalClient.of(plan).contains(OptionalClient.HOSTILE);
            case CHECKSUM_IGNORED, VALIDATED_TOPIC_CREATED, LABEL_VALUES_OMITTED, BROKER_EPOCH_IGNORED ->
                    OptionalClient.of(plan).contains(OptionalClient.FUZZER);
            case OFFSETS_ALWAYS_EXPIRED -> OptionalClient.of(plan).contains(OptionalClient.EXPIRATION);
            case MEMBER_RACKS_IGNORED -> OptionalClient.of(plan).contains(OptionalClient.RACK);
            case ELR_NEVER_CLEARED -> plan.workload().clients(ClusterPlan.class).stream()
                    .anyMatch(operator -> operator.actions().contains(ClusterAction.CHANGE_MIN_ISR));
            case ANY_CONTROLLER_CHECKS -> plan.topology().nodes().controllers().size() > 1
                    && OptionalClient.of(plan).contains(OptionalClient.GUEST);
            case BALANCED_ONTO_LEAVING, SUCCESSOR_NOT_AWAITED, UNREGISTERED_WITH_REPLICAS, FOREIGN_RATE_REPLACED,
                    ELECTED_IN_MAINTENANCE, GOAL_NEVER_REMOVED -> BalancerGenerator.isIn(plan.topology());
            default -> !bug.className().contains(".share.") || plan.workload().has(WorkerPlan.class);
        };
    }

    /** The only check that finds the bug, in some run. */
    String check() {
        return check;
    }

    /** The faults of these runs, as {@link VerdictOfSeed} has them. */
    String faults() {
        return faults;
    }

    Bug bug() {
        return bug;
    }
}
