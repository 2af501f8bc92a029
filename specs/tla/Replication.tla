---------------------------- MODULE Replication ----------------------------
(* The replication of one partition in Seedlog. README.md explains how to check it, and what it leaves out.

   The controller is a single, consistent log of partition states, which brokers read with any delay. There are no
   clocks, so every timeout is a nondeterministic choice: the controller may fence any broker and elect any candidate,
   even a broker that is down, and a leader may propose to remove any follower from the ISR.

   A log is the sequence of the leader epochs of its records. An offset and an epoch identify a record, because each
   epoch has at most one leader. Each action names the class that implements it. *)
EXTENDS Integers, FiniteSets, Sequences, TLC

CONSTANTS
    Brokers,
    None,
    RemovedRules    \* Empty for the real protocol. Removing any rule that Enforced(...) names loses records.

VARIABLES
    settings,       \* [minIsr, hasElr, bumpsEpochOnShrink]: min.insync.replicas and two feature flags.
    metadata,       \* All committed partition states. The index of a state is its partition epoch, or "version".
    requests,       \* The AlterPartition requests in flight that are based on the latest version.
    broker,         \* The state of each broker; see InitialBroker.
    term,           \* The state of the leader of each leader epoch that has started; see Lead.
    acknowledged    \* The <<offset, epoch>> of every record that has been below a leader's high watermark.

vars == <<settings, metadata, requests, broker, term, acknowledged>>

Enforced(rule) == rule \notin RemovedRules
Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
Prefix(log, length) == SubSeq(log, 1, length)
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = Prefix(b, Len(a))

Current == metadata[Len(metadata)]
HasElr == settings.hasElr /\ Enforced("EligibleLeaders")
Candidates(p) == p.isr \cup p.elr
Target(p) == p.replicas \ p.removing
MinIsr(p) == Min(settings.minIsr, Max(1, Cardinality(p.replicas \ p.adding)))

InitialBroker == [
    log |-> <<>>,
    leaderEpoch |-> 0,          \* The broker takes no part in earlier leader epochs.
    isLeading |-> FALSE,        \* Whether it leads in that epoch.
    brokerEpoch |-> 0,          \* Counts its registrations.
    isUp |-> TRUE,              \* False from a crash until the next registration.
    hasLoss |-> FALSE]          \* Whether it has lost data that the controller does not know about.

InitWith(initialSettings, leader, isr, replicas) ==
    /\ settings = initialSettings
    /\ metadata = <<[leader |-> leader, leaderEpoch |-> 0, isr |-> isr, elr |-> {},
                     replicas |-> replicas, adding |-> {}, removing |-> {}]>>
    /\ requests = {}
    /\ broker = [b \in Brokers |-> InitialBroker]
    /\ term = <<>>
    /\ acknowledged = {}

-----------------------------------------------------------------------------
(* The controller. Every change passes through the same steps, as in PartitionChangeBuilder. *)

\* ReplicaAssignment.isReadyToComplete. Kafka does not require min.insync.replicas among the remaining replicas.
IsReadyToComplete(p) ==
    LET required == CASE p.removing = {} -> 1
                      [] Cardinality(p.adding) < Cardinality(p.removing) -> Cardinality(Target(p))
                      [] OTHER -> IF Enforced("SafeRemoval") THEN Min(settings.minIsr, Cardinality(Target(p))) ELSE 1
    IN  /\ p.adding \cup p.removing # {}
        /\ Cardinality(Target(p) \cap p.isr) >= required
        /\ Target(p) \cap p.adding \subseteq p.isr

\* Replicas are only removed at the request of a leader that remains, which proves that the leader still has its log.
CompleteReassignment(p, leader, confirmedBy) ==
    IF /\ IsReadyToComplete(p)
       /\ p.removing # {} => leader \in Target(p) /\ (Enforced("SafeRemoval") => leader = confirmedBy)
    THEN [p EXCEPT !.isr = @ \ p.removing, !.replicas = Target(p), !.adding = {}, !.removing = {}]
    ELSE p

\* Nothing is committed below min.insync.replicas, so replicas that leave such an ISR keep every record (KIP-966).
\* Without eligible leader replicas (ELR), the last member stays in the ISR, even if it has lost data.
UpdateElr(p, lostData) ==
    IF ~HasElr THEN [p EXCEPT !.isr = IF @ = {} THEN Current.isr ELSE @]
    ELSE IF Cardinality(p.isr) >= MinIsr(p) THEN [p EXCEPT !.elr = {}]
    ELSE [p EXCEPT !.elr = (Candidates(Current) \cap p.replicas) \ (p.isr \cup lostData)]

CleanLeaders(p) == IF p.isr # {} THEN p.isr ELSE p.elr

WithLeader(p, leader) ==
    IF leader \in p.isr \cup {None} THEN [p EXCEPT !.leader = leader]
    ELSE [p EXCEPT !.leader = leader, !.isr = {leader},
                   !.elr = IF leader \in p.elr /\ MinIsr(p) > 1 THEN @ \ {leader} ELSE {}]

\* A new version invalidates all AlterPartition requests in flight (KIP-497).
Publish(p) ==
    LET isNewEpoch == \/ p.leader # Current.leader
                      \/ ~(Current.replicas \subseteq p.replicas)
                      \/ settings.bumpsEpochOnShrink /\ ~(Current.isr \subseteq p.isr)
    IN  /\ metadata' = Append(metadata, [p EXCEPT !.leaderEpoch = IF isNewEpoch THEN @ + 1 ELSE @])
        /\ requests' = {}
        /\ UNCHANGED <<settings, term, acknowledged>>

\* If no candidate is left, the last known leader or the replica with the best log is elected (UncleanRecovery).
\* This module allows any replica in that case, which never arises after one crash. PowerFailures examines it.
Change(wanted, lostData, confirmedBy, leader) ==
    LET p == UpdateElr(CompleteReassignment(wanted, leader, confirmedBy), lostData)
    IN  /\ leader \in {None} \cup IF Candidates(p) = {} THEN p.replicas ELSE CleanLeaders(p)
        /\ Publish(WithLeader(p, leader))

Without(b) == [Current EXCEPT !.isr = @ \ {b}]

\* LeadershipChanges. Electing the current leader again only increments the version.
Elect(leader) == Change(Current, {}, None, leader) /\ UNCHANGED broker

\* LeadershipChanges: the broker is fenced, shuts down, stalls or resigns, or its log directory fails.
Fence(b, leader) ==
    /\ b \in Current.isr /\ leader # b
    /\ Change(Without(b), {}, None, leader)
    /\ UNCHANGED broker

\* AlterPartitionHandler. A new member must not have restarted since the fetch that qualified it (KIP-903).
AcceptRequest(request, leader) ==
    /\ Enforced("BrokerEpochs") => \A b \in DOMAIN request.joining : request.joining[b] = broker[b].brokerEpoch
    /\ Change([Current EXCEPT !.isr = request.isr], {}, Current.leader, leader)
    /\ UNCHANGED broker

\* LeadershipChanges.reassigner
Reassign(target, leader) ==
    /\ Change([Current EXCEPT !.replicas = @ \cup target, !.removing = Current.replicas \ target,
                              !.adding = @ \cup (target \ Current.replicas)], {}, None, leader)
    /\ UNCHANGED broker

\* LeadershipChanges.canceller. An added replica that may have the only intact log is removed like any other replica.
CancelReassignment(leader) ==
    LET retained == IF Current.leader = None THEN Current.adding ELSE Current.adding \cap Candidates(Current)
    IN  /\ Current.adding \cup Current.removing # {}
        /\ Change([Current EXCEPT !.replicas = (@ \ Current.adding) \cup retained,
                                  !.adding = retained, !.removing = retained], {}, None, leader)
        /\ UNCHANGED broker

\* UpdateFeaturesHandler. Only traces use this action, because the fault budget requires the ELR.
UpdateFeatures(next) ==
    /\ Current.elr = {} /\ next.minIsr = settings.minIsr
    /\ settings' = next
    /\ UNCHANGED <<metadata, requests, broker, term, acknowledged>>

\* An operator or unclean.leader.election.enable accepts the loss of records. This is outside the fault budget.
ElectUncleanly(leader) ==
    /\ leader \in Current.replicas
    /\ Publish([Current EXCEPT !.leader = leader, !.isr = {leader}, !.elr = {}])
    /\ UNCHANGED broker

-----------------------------------------------------------------------------
(* Crashes and restarts *)

\* The process stops. Its requests and responses in flight may still arrive. A leader's latest appends may be lost
\* without a report, as in a power failure with seedlog.fsync.acks, as long as the leader has not committed them.
Crash(b, length) ==
    /\ broker[b].isUp
    /\ \/ length = Len(broker[b].log)
       \/ broker[b].isLeading /\ length \in term[broker[b].leaderEpoch].joinOffset..Len(broker[b].log)
    /\ broker' = [broker EXCEPT ![b].isUp = FALSE, ![b].isLeading = FALSE, ![b].log = Prefix(@, length)]
    /\ UNCHANGED <<settings, metadata, requests, term, acknowledged>>

\* The host loses power or its disk, and any suffix of the log is lost.
LoseData(b, length) ==
    /\ length <= Len(broker[b].log)
    /\ broker' = [broker EXCEPT ![b].isUp = FALSE, ![b].isLeading = FALSE, ![b].hasLoss = TRUE,
                                ![b].log = Prefix(@, length)]
    /\ UNCHANGED <<settings, metadata, requests, term, acknowledged>>

\* Unlike in Kafka, a broker that has lost nothing stays in the ISR. It only loses its leadership.
HandleRestart(b, reportsLoss, leader) ==
    /\ leader # b
    /\ IF reportsLoss /\ b \in Candidates(Current) /\ (HasElr \/ Current.isr # {b})
       THEN Change(Without(b), {b}, None, leader)
       ELSE IF Current.leader = b THEN Change(Current, {}, None, leader)
       ELSE leader = Current.leader /\ UNCHANGED <<settings, metadata, requests, term, acknowledged>>

\* BrokerRegistrationHandler. The broker reads the metadata up to its own registration before it does anything else.
\* A power failure is reported here. A missing log may only be noticed later; see ReportLoss.
Register(b, reportsLoss, leader) ==
    /\ ~broker[b].isUp
    /\ reportsLoss => broker[b].hasLoss
    /\ HandleRestart(b, reportsLoss, leader)
    /\ broker' = [broker EXCEPT ![b].isUp = TRUE, ![b].brokerEpoch = @ + 1, ![b].hasLoss = @ /\ ~reportsLoss,
                                ![b].leaderEpoch = Current'.leaderEpoch]

\* IncompleteReplicas and AssignReplicasToDirsHandler
ReportLoss(b, leader) ==
    /\ broker[b].isUp /\ broker[b].hasLoss
    /\ HandleRestart(b, TRUE, leader)
    /\ broker' = [broker EXCEPT ![b].hasLoss = FALSE, ![b].isLeading = FALSE, ![b].leaderEpoch = Current'.leaderEpoch]

\* LeaderEligibility. A replica does nothing until the metadata shows that it has lost records.
CanServe(b, epoch) ==
    /\ broker[b].isUp
    /\ broker[b].leaderEpoch <= epoch
    /\ Enforced("LeaderEligibility") => ~broker[b].hasLoss

\* ReplicaManager: the broker learns that its replica was removed.
DeleteLog(b, version) ==
    /\ b \notin metadata[version].replicas
    /\ version = Len(metadata) \/ metadata[version].leaderEpoch > broker[b].leaderEpoch
    /\ broker' = [broker EXCEPT ![b].log = <<>>, ![b].isLeading = FALSE,
                                ![b].leaderEpoch = metadata[version].leaderEpoch]
    /\ UNCHANGED <<settings, metadata, requests, term, acknowledged>>

-----------------------------------------------------------------------------
(* The leader: PartitionLeader, InSyncReplicas and IsrProposer. A leader that has been replaced can continue. *)

Own(b) == term[broker[b].leaderEpoch]
View(b) == metadata[Own(b).version]
UpdateOwn(b, state) == term' = [term EXCEPT ![broker[b].leaderEpoch] = state]

Lead(b, version) ==
    LET epoch == metadata[version].leaderEpoch
    IN  /\ metadata[version].leader = b /\ epoch \notin DOMAIN term /\ CanServe(b, epoch)
        /\ broker' = [broker EXCEPT ![b].leaderEpoch = epoch, ![b].isLeading = TRUE]
        /\ term' = term @@ epoch :> [
                log |-> broker[b].log,      \* A copy that outlives the leader, for fetch responses in flight.
                version |-> version,        \* The latest partition state that the leader knows.
                proposal |-> {},            \* The proposed ISR, or {} if no AlterPartition request is pending.
                \* The high watermark, or the start of the epoch if that is higher (KAFKA-7128).
                joinOffset |-> Len(broker[b].log),
                fetches |-> <<>>]           \* Each follower's latest fetch request.
        /\ UNCHANGED <<settings, metadata, requests, acknowledged>>

\* The leader receives a newer partition state, from the metadata log or in an AlterPartition response.
Learn(b, version) ==
    /\ broker[b].isLeading
    /\ version > Own(b).version /\ metadata[version].leaderEpoch = broker[b].leaderEpoch
    /\ UpdateOwn(b, [Own(b) EXCEPT !.version = version, !.proposal = {}])
    /\ UNCHANGED <<settings, metadata, requests, broker, acknowledged>>

AppendRecords(b, length) ==
    LET log == broker[b].log \o [i \in 1..length - Len(broker[b].log) |-> broker[b].leaderEpoch]
    IN  /\ broker[b].isLeading /\ length > Len(broker[b].log)
        /\ broker' = [broker EXCEPT ![b].log = log]
        /\ UpdateOwn(b, [Own(b) EXCEPT !.log = log])
        /\ UNCHANGED <<settings, metadata, requests, acknowledged>>

HasFetched(b, follower, offset) == follower \in DOMAIN Own(b).fetches /\ Own(b).fetches[follower].offset >= offset

\* The leader cannot know whether its proposal has been accepted, so it waits for the members of both ISRs.
AdvanceHighWatermark(b, offset) ==
    /\ broker[b].isLeading /\ offset <= Len(broker[b].log)
    /\ Cardinality(View(b).isr) >= MinIsr(View(b))
    /\ \A follower \in (View(b).isr \cup Own(b).proposal) \ {b} : HasFetched(b, follower, offset)
    /\ UpdateOwn(b, [Own(b) EXCEPT !.joinOffset = Max(@, offset)])
    /\ acknowledged' = acknowledged \cup {<<i, broker[b].log[i]>> : i \in 1..offset}
    /\ UNCHANGED <<settings, metadata, requests, broker>>

\* Proposing the current ISR confirms a reassignment. A retry repeats the same request, so it needs no action.
Propose(b, isr) ==
    LET joining == isr \ View(b).isr
        request == [isr |-> isr, joining |-> [f \in joining |-> Own(b).fetches[f].brokerEpoch]]
    IN  /\ broker[b].isLeading /\ Own(b).proposal = {}
        /\ b \in isr /\ isr \subseteq View(b).replicas
        /\ joining # {} => Cardinality(joining) = 1 /\ View(b).isr \subseteq isr
        /\ \A follower \in joining : HasFetched(b, follower, Own(b).joinOffset)
        /\ UpdateOwn(b, [Own(b) EXCEPT !.proposal = isr])
        /\ requests' = IF Own(b).version = Len(metadata) THEN requests \cup {request} ELSE requests
        /\ UNCHANGED <<settings, metadata, broker, acknowledged>>

\* The controller rejects a new ISR member by writing an identical version, which invalidates delayed copies of the
\* request. The error response does not contain that version.
IsRejected(b) == Own(b).version < Len(metadata) /\ metadata[Own(b).version + 1] = View(b)

\* The leader forgets a proposal that changed nothing or was rejected, without learning a new version.
Withdraw(b) ==
    /\ broker[b].isLeading /\ Own(b).proposal # {}
    /\ Enforced("RejectionBumpsVersion") => Own(b).proposal = View(b).isr \/ IsRejected(b)
    /\ UpdateOwn(b, [Own(b) EXCEPT !.proposal = {}])
    /\ UNCHANGED <<settings, metadata, requests, broker, acknowledged>>

-----------------------------------------------------------------------------
(* The follower: ReplicaFetcher and FollowedPartition *)

\* The follower has seen a partition state in which another broker leads.
CanFollow(b, epoch) ==
    /\ epoch \in DOMAIN term /\ CanServe(b, epoch)
    /\ \E v \in DOMAIN metadata :
        metadata[v].leaderEpoch = epoch /\ metadata[v].leader # b /\ b \in metadata[v].replicas

Follow(b, epoch, log) == broker' = [broker EXCEPT ![b].log = log, ![b].leaderEpoch = epoch, ![b].isLeading = FALSE]

\* A follower only removes records that the leader does not have (KIP-101). Before KIP-101, it truncated to its own
\* high watermark, which can be arbitrarily far behind.
Truncate(b, epoch, length) ==
    /\ CanFollow(b, epoch) /\ length < Len(broker[b].log)
    /\ \/ ~IsPrefix(Prefix(broker[b].log, length + 1), term[epoch].log)
       \/ ~Enforced("EpochTruncation") /\ broker[b].leaderEpoch < epoch
    /\ Follow(b, epoch, Prefix(broker[b].log, length))
    /\ UNCHANGED <<settings, metadata, requests, term, acknowledged>>

\* The follower appends a response, which may be empty, and sends its next request. The leader can act on that request
\* at any later time, even after the follower has crashed.
Fetch(b, epoch, length) ==
    /\ CanFollow(b, epoch) /\ IsPrefix(broker[b].log, term[epoch].log)
    /\ length \in Len(broker[b].log)..Len(term[epoch].log)
    /\ Follow(b, epoch, Prefix(term[epoch].log, length))
    /\ term' = [term EXCEPT ![epoch].fetches = (b :> [offset |-> length, brokerEpoch |-> broker[b].brokerEpoch]) @@ @]
    /\ UNCHANGED <<settings, metadata, requests, acknowledged>>

-----------------------------------------------------------------------------
(* The fault budget and the guarantees *)

\* A broker may lose data if another candidate is intact. A partition is only as durable as its target assignment once
\* the leader has confirmed a reassignment.
IsWithinBudget(b) ==
    /\ MinIsr(Current) >= 2
    /\ \A other \in Brokers : ~broker[other].hasLoss
    /\ Candidates(Current) \ {b} # {}
    /\ ~(Target(Current) = {b} /\ Current.leader = b /\ requests # {})

HasRecord(b, r) == r[1] <= Len(broker[b].log) /\ broker[b].log[r[1]] = r[2]
HasAcknowledged(b) == \A r \in acknowledged : HasRecord(b, r)

\* No two leaders ever commit different records at the same offset.
CommittedPrefixesAgree == \A r, s \in acknowledged : r[1] = s[1] => r = s

\* An assigned replica has every acknowledged record, and so does the current leader once it has started to lead.
AcknowledgedRecordsSurvive ==
    /\ \E b \in Current.replicas : HasAcknowledged(b)
    /\ \A b \in Brokers : broker[b].isLeading /\ broker[b].leaderEpoch = Current.leaderEpoch => HasAcknowledged(b)

\* The reason for both guarantees: there is an intact candidate, and every intact candidate can be elected safely.
CandidatesAreComplete ==
    /\ \E b \in Candidates(Current) : ~broker[b].hasLoss
    /\ \A b \in Candidates(Current) : broker[b].hasLoss \/ HasAcknowledged(b)
=============================================================================
