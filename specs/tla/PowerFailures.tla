--------------------------- MODULE PowerFailures ---------------------------
(* The election after two of three brokers have lost power: LastKnownLeaderElections and LogRanking.

   Any crash-free behavior of BoundedReplication can be followed by two crashes, each of which loses any suffix of a
   log. The controller then fences and registers brokers in any order. If that leaves no ISR or ELR member, the
   invariants examine the election for every set of replicas that may have reported before the timeout. *)
EXTENDS BoundedReplication

VARIABLES
    crashed,            \* The brokers that have lost power
    lastKnownLeader     \* None while the ISR has members

PowerInit == Init /\ crashed = {} /\ lastKnownLeader = None

LosePower ==
    \E intact \in Brokers : \E kept \in [Brokers \ {intact} -> 0..MaxRecords] :
        /\ acknowledged # {}
        /\ \A b \in DOMAIN kept : kept[b] <= Len(broker[b].log)
        /\ crashed' = DOMAIN kept
        /\ broker' = [b \in Brokers |->
            IF b = intact THEN broker[b]
            ELSE [broker[b] EXCEPT !.isUp = FALSE, !.isLeading = FALSE, !.hasLoss = TRUE, !.log = Prefix(@, kept[b])]]
        /\ UNCHANGED <<settings, metadata, requests, term, acknowledged, used>>

\* Leaves out the elections without a candidate, which the invariants examine instead.
React ==
    /\ \E b \in Brokers, leader \in Candidates(Current) \cup {None} :
        Fence(b, leader) \/ Register(b, TRUE, leader)
    /\ UNCHANGED <<used, crashed>>

\* PartitionChangeBuilder.eligible
LastKnownLeaders ==
    CASE Current'.isr # {} -> {None}
      [] Current'.isr = {} /\ Current.isr = {} -> {lastKnownLeader}
      [] OTHER -> IF Current.leader = None THEN Current.isr ELSE {Current.leader}

PowerNext ==
    /\ IF crashed = {} THEN (Next /\ UNCHANGED crashed) \/ LosePower ELSE React
    /\ lastKnownLeader' \in LastKnownLeaders

-----------------------------------------------------------------------------
(* The election. High watermarks are left out, because a restarted replica may have forgotten its high watermark. *)

Log(b) == broker[b].log
LastEpoch(b) == IF Log(b) = <<>> THEN -1 ELSE Log(b)[Len(Log(b))]
IsAfter(a, b) == IF LastEpoch(a) = LastEpoch(b) THEN Len(Log(a)) > Len(Log(b)) ELSE LastEpoch(a) > LastEpoch(b)

Winners(reported) ==
    LET eligible == {b \in reported : Enforced("ExtendsLastLeader") => IsPrefix(Log(lastKnownLeader), Log(b))}
    IN  IF ~Enforced("CompareLogs") \/ reported = {} THEN {lastKnownLeader}
        ELSE IF lastKnownLeader \in reported THEN {b \in eligible : \A other \in eligible : ~IsAfter(other, b)}
        ELSE IF Enforced("LastLeaderReports") THEN {lastKnownLeader}
        ELSE {b \in reported : \A other \in reported : ~IsAfter(other, b)}

\* The election is never worse than electing the last known leader, as Kafka does. It is better if the broker that did
\* not crash has all acknowledged records, and reports in time.
ElectionKeepsRecords ==
    Candidates(Current) = {} =>
        \A reported \in SUBSET {b \in Brokers : broker[b].isUp} : \A winner \in Winners(reported) :
            /\ \A r \in acknowledged : HasRecord(lastKnownLeader, r) => HasRecord(winner, r)
            /\ lastKnownLeader \in reported /\ (\E b \in reported \ crashed : HasAcknowledged(b))
                => HasAcknowledged(winner)

PowerBounds == crashed # {} \/ IsWithinBounds

\* After the crashes, nothing reads epochs, old partition states or the state of leaders.
PowerState ==
    IF crashed = {} THEN <<RelevantState, lastKnownLeader>>
    ELSE <<[Current EXCEPT !.leaderEpoch = 0], [b \in Brokers |-> <<Log(b), broker[b].isUp>>],
           acknowledged, crashed, lastKnownLeader>>
=============================================================================
