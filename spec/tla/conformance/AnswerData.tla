---------------------------- MODULE AnswerData -----------------------------
EXTENDS Integers, Sequences, TLC

TraceValues == TLCEval({"v" \o ToString(number) : number \in 1..2})
LastPlan == 2
LastCommit == 1

TraceDefinitions == <<

>>

Runs == <<
<<
[do |-> "WriteDirectly", plan |-> 1, wanted |-> {}, desired |-> [t1 |-> 1], served |-> <<>>, how |-> "asked", asked |-> [t1 |-> 1]]
>>,
<<
[do |-> "WriteDirectly", plan |-> 1, wanted |-> {"v1"}, desired |-> [t1 |-> 1], served |-> [t1 |-> <<[v1 |-> 1]>>], how |-> "asked", asked |-> [t1 |-> 1]],
[do |-> "OpenPlan", plan |-> 2],
[do |-> "SealPlan", plan |-> 2, commit |-> 0, wanted |-> {"v2"}],
[do |-> "EnactPlan", plan |-> 2, wanted |-> {"v2"}, desired |-> [t1 |-> 2], served |-> [t1 |-> <<[v2 |-> 1]>>], how |-> "asked", asked |-> [t1 |-> 2]],
[do |-> "WriteDirectly", plan |-> 3, wanted |-> {"v1"}, desired |-> [t1 |-> 1], served |-> [t1 |-> <<[v1 |-> 1]>>], how |-> "undo"]
>>
>>
=============================================================================
