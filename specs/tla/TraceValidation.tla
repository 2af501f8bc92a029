-------------------------- MODULE TraceValidation --------------------------
(* Checks that recorded simulator runs are behaviors of Replication, following Cirstea, Kuppe, Loillier and Merz,
   "Validating Traces of Distributed Programs Against TLA+ Specifications" (arXiv 2404.16075).

   The generated module Traces defines one trace per partition. A trace leaves out why the controller made a change,
   when a leader learned of the change, and which empty fetches arrived, so TLC searches for an explanation. A trace is
   valid if any behavior reaches its end. *)
EXTENDS Replication, Traces

VARIABLES trace, position

Steps == Recorded[trace].steps

Init ==
    /\ trace \in DOMAIN Recorded /\ position = 0
    /\ LET p == Recorded[trace].initial IN InitWith(Recorded[trace].settings, p.leader, p.isr, p.replicas)

ControllerChange(p) ==
    \/ Elect(p.leader)
    \/ \E b \in Brokers : Fence(b, p.leader)
    \/ \E request \in requests : AcceptRequest(request, p.leader)
    \/ Target(p) # Target(Current) /\ Reassign(Target(p), p.leader)
    \/ CancelReassignment(p.leader)

Versions(epoch) == {v \in DOMAIN metadata : metadata[v].leaderEpoch = epoch}

Observed(s) ==
    CASE s.action = "CHANGE" -> ControllerChange(s.state) /\ Current' = s.state
      [] s.action = "UNCLEAN_ELECTION" -> (ElectUncleanly(s.state.leader) \/ ControllerChange(s.state))
                                          /\ Current' = s.state
      [] s.action = "UPDATE_FEATURES" -> UpdateFeatures(s.state)
      [] s.action = "CRASH" -> Crash(s.broker, s.offset)
      [] s.action = "LOSE_DATA" -> LoseData(s.broker, s.offset)
      [] s.action = "REGISTER" -> Register(s.broker, FALSE, s.state.leader) /\ Current' = s.state
      [] s.action = "REGISTER_WITH_LOSS" -> Register(s.broker, TRUE, s.state.leader) /\ Current' = s.state
      [] s.action = "REPORT_LOSS" -> ReportLoss(s.broker, s.state.leader) /\ Current' = s.state
      [] s.action = "DELETE_LOG" -> \E v \in DOMAIN metadata : DeleteLog(s.broker, v)
      [] s.action = "LEAD" -> \E v \in Versions(s.epoch) : v - 1 \notin Versions(s.epoch) /\ Lead(s.broker, v)
      [] s.action = "APPEND" -> AppendRecords(s.broker, s.offset)
      [] s.action = "COMMIT" -> AdvanceHighWatermark(s.broker, s.offset)
      [] s.action = "PROPOSE" -> Propose(s.broker, s.state.to) /\ View(s.broker).isr = s.state.from
      [] s.action = "CONFIRM" -> broker[s.broker].isLeading /\ Propose(s.broker, View(s.broker).isr)
      [] s.action = "TRUNCATE" -> Truncate(s.broker, s.epoch, s.offset)
      [] s.action = "FETCH" -> Fetch(s.broker, s.epoch, s.offset)
      [] s.action = "POLL" -> Fetch(s.broker, s.epoch, Len(broker[s.broker].log)) \/ UNCHANGED vars

\* What a leader has learned only matters just before it acts.
Unobserved(s) ==
    /\ s.action \in {"COMMIT", "PROPOSE", "CONFIRM"} /\ broker[s.broker].isLeading
    /\ \/ Own(s.broker).version < Len(metadata) /\ Learn(s.broker, Own(s.broker).version + 1)
       \/ Withdraw(s.broker)

Next ==
    /\ position < Len(Steps) /\ UNCHANGED trace
    /\ LET step == Steps[position + 1]
       IN  \/ Observed(step) /\ position' = position + 1 /\ PrintT(<<"explained", trace, position + 1>>)
           \/ Unobserved(step) /\ UNCHANGED position

\* The position in the trace determines the rest of the state.
Choices == <<trace, position, requests, [b \in Brokers |->
    IF broker[b].isLeading THEN <<Own(b).version, Own(b).proposal, Own(b).fetches>> ELSE <<broker[b].leaderEpoch>>]>>
=============================================================================
