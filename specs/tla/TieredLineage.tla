---------------------------- MODULE TieredLineage ----------------------------
(***************************************************************************)
(* Which uploaded records a leader serves after unclean elections          *)
(* (SegmentChain and LeaderCatchUp).                                       *)
(*                                                                         *)
(* A history is the sequence of its records' leader epochs. Each segment   *)
(* has one record, and is identified by the history that it ends. A broker *)
(* reads only the last two epochs of a segment, and of its own deleted     *)
(* records only the last epoch. The rest exists for the invariants.        *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Brokers, FirstLeader, MaxRecords, MaxLeaderEpoch, RemovedRules

VARIABLES
    history,    \* by broker: the history of its log
    deleted,    \* by broker: how many records it has deleted locally
    segments,   \* the object store
    manifest,   \* the epochs of the listed segments
    leader, epoch
vars == <<history, deleted, segments, manifest, leader, epoch>>

Has(rule) == rule \notin RemovedRules
Prefix(s, n) == SubSeq(s, 1, n)
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = Prefix(t, Len(s))

\* Whether a segment may hold the record before offset n + 1 of a log or segment with the history h.
CanPrecede(segment, h, n) ==
    /\ Len(segment) = n
    /\ IF Has("KeepEpochBefore") THEN segment[n] = h[n] ELSE Len(h) > n => segment[n] <= h[n + 1]

\* The manifests that can be built backward from there.
RECURSIVE Chains(_, _)
Chains(h, n) ==
    IF n = 0 THEN {<<>>}
    ELSE UNION {{Append(chain, s[n]) : chain \in Chains(s, n - 1)} : s \in {s \in segments : CanPrecede(s, h, n)}}

Init ==
    /\ history = [b \in Brokers |-> <<>>]
    /\ deleted = [b \in Brokers |-> 0]
    /\ segments = {}
    /\ manifest = <<>>
    /\ leader = FirstLeader
    /\ epoch = 0

Produce ==
    /\ Len(history[leader]) < MaxRecords
    /\ history' = [history EXCEPT ![leader] = Append(@, epoch)]
    /\ UNCHANGED <<deleted, segments, manifest, leader, epoch>>

\* A follower discards a diverging log, and may skip the records that the leader has deleted.
Follow(f) ==
    /\ f # leader
    /\ history' = [history EXCEPT ![f] = history[leader]]
    /\ deleted' = [deleted EXCEPT ![f] = deleted[leader]]
    /\ UNCHANGED <<segments, manifest, leader, epoch>>

Upload ==
    LET n == Len(manifest) + 1
    IN  /\ n <= Len(history[leader])
        /\ segments' = segments \cup {Prefix(history[leader], n)}
        /\ manifest' = Append(manifest, history[leader][n])
        /\ UNCHANGED <<history, deleted, leader, epoch>>

DeleteLocally(b) ==
    LET n == deleted[b] + 1
    IN  /\ n <= Len(manifest) /\ n <= Len(history[b]) /\ manifest[n] = history[b][n]
        /\ deleted' = [deleted EXCEPT ![b] = n]
        /\ UNCHANGED <<history, segments, manifest, leader, epoch>>

\* Any replica can be elected. It may continue after uploaded records that extend its log, even if its log is empty.
Elect(b) ==
    LET own == history[b]
        extensions == UNION {Chains(s, Len(s)) : s \in {s \in segments : Len(s) > Len(own)}}
    IN  /\ epoch < MaxLeaderEpoch
        /\ leader' = b /\ epoch' = epoch + 1
        /\ \/ manifest' \in Chains(own, deleted[b]) /\ UNCHANGED <<history, deleted>>
           \/ /\ manifest' \in {chain \in extensions : own = <<>> \/ chain[Len(own)] = own[Len(own)]}
              /\ history' = [history EXCEPT ![b] = manifest']
              /\ deleted' = [deleted EXCEPT ![b] = Len(manifest')]
        /\ UNCHANGED segments

Next == Produce \/ Upload \/ \E b \in Brokers : Follow(b) \/ DeleteLocally(b) \/ Elect(b)

\* Consumers read the leader's history in both tiers, and every replica can find its own deleted records.
ConsumersReadOneHistory ==
    /\ IsPrefix(manifest, history[leader])
    /\ \A b \in Brokers : Chains(history[b], deleted[b]) # {}
=============================================================================
