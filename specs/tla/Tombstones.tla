----------------------------- MODULE Tombstones -----------------------------
(***************************************************************************)
(* When a compacted partition may remove a tombstone (TombstoneExpiration).*)
(*                                                                         *)
(* Offset 1 holds a value, offset 2 holds its tombstone, and later offsets *)
(* hold other keys. An aborted record and its abort marker behave alike.   *)
(* Replication.tla covers the ISR, so here a record reaches all ISR        *)
(* members in one step. delete.retention.ms may elapse at any time.        *)
(***************************************************************************)
EXTENDS Integers, TLC

CONSTANTS Brokers, FirstLeader, None, MaxRecords, RemovedRules

VARIABLES
    logs,       \* by broker: the offsets present, the last offset, and the cleaned, agreed and expired offsets
    running,    \* by broker: the running compaction's range and expiration limit, or None
    reported,   \* by broker: the clean offset that the leader knows
    assigned, isr, leader
vars == <<logs, running, reported, assigned, isr, leader>>

Value == 1
Tombstone == 2
Has(rule) == rule \notin RemovedRules
Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
Empty == [offsets |-> {}, last |-> 0, cleaned |-> 0, agreed |-> 0, expired |-> 0]
Clean(log) == Max(log.cleaned, log.agreed)

Init ==
    /\ logs = [b \in Brokers |-> Empty]
    /\ running = [b \in Brokers |-> None]
    /\ reported = [b \in Brokers |-> 0]
    /\ assigned \in {s \in SUBSET Brokers : FirstLeader \in s}
    /\ isr = assigned
    /\ leader = FirstLeader

Produce ==
    /\ logs[leader].last < MaxRecords
    /\ logs' = [b \in Brokers |->
            IF b \in isr THEN [logs[b] EXCEPT !.last = @ + 1, !.offsets = @ \cup {logs[b].last + 1}] ELSE logs[b]]
    /\ UNCHANGED <<running, reported, assigned, isr, leader>>

\* The follower reports its clean offset, applies the leader's agreed offset, and copies one offset.
Fetch(f) ==
    LET own == logs[f]
        source == logs[leader]
        clean == IF own.last = 0 THEN source.agreed ELSE Clean(own)
        expired == Min(source.expired, source.agreed)
        isOutdated == Has("RefetchOutdatedLogs") /\ expired > Max(clean, own.last) /\ f \notin isr
        next == Min(own.last + 1, source.last)
    IN  /\ f \in assigned \ {leader}
        /\ reported' = [reported EXCEPT ![f] = Clean(own)]
        /\ running' = IF isOutdated THEN [running EXCEPT ![f] = None] ELSE running
        /\ logs' = [logs EXCEPT ![f] = IF isOutdated THEN Empty ELSE
                [own EXCEPT !.last = next,
                            !.offsets = @ \cup (source.offsets \cap (own.last + 1 .. next)),
                            !.expired = IF expired > own.last THEN Max(@, expired) ELSE @,
                            !.agreed = Max(Min(source.agreed, clean), Min(own.agreed, own.last))]]
        /\ UNCHANGED <<assigned, isr, leader>>

Agree(offset) ==
    /\ offset > logs[leader].agreed
    /\ offset <= Clean(logs[leader])
    /\ \A f \in assigned \ {leader} : offset <= reported[f]
    /\ logs' = [logs EXCEPT ![leader].agreed = offset]
    /\ UNCHANGED <<running, reported, assigned, isr, leader>>

BeginCompaction(b) ==
    LET limit == IF isr # assigned THEN 0 ELSE IF Has("AgreeOnCompaction") THEN logs[b].agreed ELSE MaxRecords
    IN  /\ b \in assigned /\ \A other \in Brokers : running[other] = None
        /\ running' = [running EXCEPT ![b] = [last |-> logs[b].last, limit |-> limit]]
        /\ UNCHANGED <<logs, reported, assigned, isr, leader>>

EndCompaction(b) ==
    /\ running[b] # None
    /\ LET deletes == Tombstone \in logs[b].offsets /\ Tombstone <= running[b].last
           expires == Tombstone <= Min(logs[b].cleaned, running[b].limit)
           removed == (IF deletes THEN {Value} ELSE {}) \cup (IF expires THEN {Tombstone} ELSE {})
       IN  logs' = [logs EXCEPT ![b].offsets = @ \ removed, ![b].cleaned = running[b].last,
                                ![b].expired = IF expires THEN Tombstone ELSE @]
    /\ running' = [running EXCEPT ![b] = None]
    /\ UNCHANGED <<reported, assigned, isr, leader>>

Assign(b) ==
    /\ b \notin assigned
    /\ assigned' = assigned \cup {b}
    /\ UNCHANGED <<logs, running, reported, isr, leader>>

ChangeIsr(f) ==
    /\ f \in assigned \ {leader}
    /\ logs[f].last = logs[leader].last
    /\ isr' = IF f \in isr THEN isr \ {f} ELSE isr \cup {f}
    /\ UNCHANGED <<logs, running, reported, assigned, leader>>

Elect(b) ==
    /\ b \in isr \ {leader}
    /\ leader' = b
    /\ reported' = [f \in Brokers |-> 0]
    /\ UNCHANGED <<logs, running, assigned, isr>>

\* The log returns to a state before any compaction. A replica that detects the restore leaves the ISR first.
Restore(f) ==
    /\ f \in assigned \ isr
    /\ \E last \in 1 .. logs[f].last : logs' = [logs EXCEPT ![f] = [Empty EXCEPT !.offsets = 1 .. last, !.last = last]]
    /\ running' = [running EXCEPT ![f] = None]
    /\ UNCHANGED <<reported, assigned, isr, leader>>

Next ==
    \/ Produce
    \/ \E offset \in 1 .. MaxRecords : Agree(offset)
    \/ \E b \in Brokers :
            Fetch(b) \/ BeginCompaction(b) \/ EndCompaction(b) \/ Assign(b) \/ ChangeIsr(b) \/ Elect(b) \/ Restore(b)

Followers == Permutations(Brokers \ {FirstLeader})

DeletedKeysStayDeleted ==
    \A b \in Brokers : (Value \in logs[b].offsets /\ logs[b].last >= Tombstone) => Tombstone \in logs[b].offsets
=============================================================================
