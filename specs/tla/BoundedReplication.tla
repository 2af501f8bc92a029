------------------------- MODULE BoundedReplication -------------------------
(* All behaviors of Replication that stay within the fault budget and within small bounds, for TLC. *)
EXTENDS Replication

CONSTANTS
    FirstLeader,
    ReplicationFactors,
    MaxRecords,             \* Appended by all leaders together
    MaxLeaderEpoch,
    MaxMetadataChanges,
    MaxCrashes,             \* With or without data loss
    MaxReassignments

ASSUME MaxCrashes <= 1      \* See RestartsNow

VARIABLE used               \* How much of each bound the behavior has used

Init ==
    /\ \E replicas \in SUBSET Brokers : \E isr \in SUBSET replicas :
        /\ Cardinality(replicas) \in ReplicationFactors /\ FirstLeader \in isr
        /\ Cardinality(isr) >= Min(2, Cardinality(replicas))
        /\ InitWith([minIsr |-> 2, hasElr |-> TRUE, bumpsEpochOnShrink |-> FALSE],
                    FirstLeader, isr, replicas)
    /\ used = [records |-> 0, crashes |-> 0, reassignments |-> 0]

Use(kind, limit) == used[kind] < limit /\ used' = [used EXCEPT ![kind] = @ + 1]
CanChange == Len(metadata) <= MaxMetadataChanges
Leaders == IF Current.leaderEpoch < MaxLeaderEpoch THEN Brokers \cup {None} ELSE {Current.leader}

(* To keep the search small, the steps below leave out choices that have the same effect as another choice. *)

\* Having no leader is like electing an ISR member that never starts to lead, except to a cancellation.
HasLeaderIfPossible == Current'.leader = None /\ Current'.adding = {} => Current'.isr \subseteq {Current.leader}

\* A leader with a pending proposal to shrink the ISR still waits for all members, so Propose and AcceptRequest are
\* taken as one step.
ShrinkIsr(isr, leader) ==
    /\ Current.leader \in isr /\ broker[Current.leader].isLeading
    /\ Own(Current.leader).version = Len(metadata)
    /\ AcceptRequest([isr |-> isr, joining |-> <<>>], leader)

ControllerStep ==
    /\ CanChange
    /\ \/ /\ \E leader \in Leaders :
                \/ (leader \notin {Current.leader, None} \/ requests # {}) /\ Elect(leader)
                \/ \E b \in Current.isr : Fence(b, leader)
                \/ \E request \in requests : AcceptRequest(request, leader)
                \/ \E isr \in SUBSET Current.isr \ {Current.isr} : ShrinkIsr(isr, leader)
                \/ CancelReassignment(leader)
          /\ UNCHANGED used
       \/ /\ Use("reassignments", MaxReassignments)
          /\ \E target \in SUBSET Brokers \ {{}, Target(Current)}, leader \in Leaders : Reassign(target, leader)
    /\ HasLeaderIfPossible

\* Losing no records is left out; losing at least one record is worse.
CrashStep(b) ==
    /\ Use("crashes", MaxCrashes)
    /\ \/ \E length \in 0..Len(broker[b].log) : Crash(b, length)
       \/ IsWithinBudget(b) /\ \E length \in 0..Len(broker[b].log) - 1 : LoseData(b, length)

RestartStep(b) ==
    /\ ~broker[b].isUp \/ broker[b].hasLoss
    /\ \E leader \in Leaders : Register(b, TRUE, leader) \/ Register(b, FALSE, leader) \/ ReportLoss(b, leader)
    /\ HasLeaderIfPossible
    /\ UNCHANGED used

\* A proposal that can no longer be accepted only restricts its leader.
Proposals(b) ==
    IF ~CanChange \/ Own(b).version < Len(metadata) THEN {}
    ELSE {Current.isr \cup {f} : f \in IF IsReadyToComplete(Current) THEN Brokers ELSE Brokers \ Current.isr}

LeaderStep(b) ==
    \/ (\E version \in DOMAIN metadata : Lead(b, version)) /\ UNCHANGED used
    \/ Use("records", MaxRecords) /\ AppendRecords(b, Len(broker[b].log) + 1)
    \/ /\ broker[b].isLeading
       /\ \/ \E version \in DOMAIN metadata : Learn(b, version)
          \/ \E offset \in DOMAIN broker[b].log : AdvanceHighWatermark(b, offset)
          \/ \E isr \in Proposals(b) : Propose(b, isr)
          \* Withdrawing a rejected proposal is like learning the identical version.
          \/ (Own(b).proposal = View(b).isr \/ ~Enforced("RejectionBumpsVersion")) /\ Withdraw(b)
       /\ UNCHANGED used

\* A fetch at offset 0 only matters for joining the current ISR.
FollowerStep(b) ==
    /\ \/ \E epoch \in {e \in DOMAIN term : CanFollow(b, e)} :
            \/ \E length \in 0..Len(broker[b].log) - 1 : Truncate(b, epoch, length)
            \/ \E length \in DOMAIN term[epoch].log : Fetch(b, epoch, length)
            \/ CanChange /\ epoch = Current.leaderEpoch /\ b \notin Current.isr /\ Fetch(b, epoch, 0)
       \/ MaxReassignments > 0 /\ broker[b].log # <<>> /\ \E version \in DOMAIN metadata : DeleteLog(b, version)
    /\ UNCHANGED used

\* Others cannot tell a crashed broker from a slow one, so a crash can be postponed until just before the restart.
\* The exception is data loss with reassignments or without the ELR, where its moment matters to the fault budget.
RestartsNow == {b \in Brokers : ~broker[b].isUp /\ (~broker[b].hasLoss \/ (MaxReassignments = 0 /\ HasElr))}

Next ==
    IF RestartsNow # {} THEN \E b \in RestartsNow : RestartStep(b)
    ELSE ControllerStep \/ \E b \in Brokers : CrashStep(b) \/ RestartStep(b) \/ LeaderStep(b) \/ FollowerStep(b)

\* Justifies postponing data loss: without reassignments, the first loss is within the fault budget at any moment.
FirstLossIsAlwaysWithinBudget == used.crashes = 0 => \A b \in Brokers : IsWithinBudget(b)

IsWithinBounds == Len(metadata) <= MaxMetadataChanges + 1 /\ Current.leaderEpoch <= MaxLeaderEpoch

Followers == Permutations(Brokers \ {FirstLeader})

(* TLC treats two states as equal if they only differ in parts that no action will read again.
   These are the partition states that their leader has moved past, and the state of leaders that have stopped. *)
IsLed(epoch) == \E b \in Brokers : broker[b].isLeading /\ broker[b].leaderEpoch = epoch
IsReadable(v) ==
    LET p == metadata[v]
    IN  IF p.leaderEpoch \in DOMAIN term THEN IsLed(p.leaderEpoch) /\ term[p.leaderEpoch].version <= v
        ELSE p.leader # None /\ broker[p.leader].isUp /\ broker[p.leader].leaderEpoch <= p.leaderEpoch

RelevantState == <<
    Current, requests, broker, acknowledged, used,
    [v \in DOMAIN metadata |-> IF IsReadable(v) THEN <<metadata[v]>> ELSE <<>>],
    {<<metadata[v].leaderEpoch, metadata[v].leader, metadata[v].replicas>> : v \in DOMAIN metadata},
    [e \in DOMAIN term |-> IF IsLed(e) THEN term[e] ELSE [log |-> term[e].log]]>>
=============================================================================
