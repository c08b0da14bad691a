--------------------------- MODULE ConsensusData ---------------------------
EXTENDS Integers, Sequences, TLC

TraceNodes == {"a", "b", "c"}
TraceVoters == {"a", "b", "c"}
Changes == <<>>
Found == ("a" :> [term |-> 0, candidate |-> "", log |-> <<>>, committed |-> -1] @@ "b" :> [term |-> 0, candidate |-> "", log |-> <<>>, committed |-> -1] @@ "c" :> [term |-> 0, candidate |-> "", log |-> <<>>, committed |-> -1])
Records == ("a" :> <<
[do |-> "vote", term |-> 1, candidate |-> "a"],
[do |-> "leader", term |-> 1],
[do |-> "progress", term |-> 1, last |-> 5, lastTerm |-> 1, leader |-> "a", before |-> -1, synced |-> 5, committed |-> 5, durable |-> 4, held |-> {[index |-> 5, by |-> {"a", "b"}]}, reads |-> {[from |-> 4, missing |-> 0, by |-> {"c"}]}, refused |-> {}],
[do |-> "progress", term |-> 1, last |-> 6, lastTerm |-> 1, leader |-> "a", before |-> 5, synced |-> 6, committed |-> 5, durable |-> 4, held |-> {}, reads |-> {}, refused |-> {}],
[do |-> "start", term |-> 1, last |-> 6, lastTerm |-> 1, candidate |-> "a", committed |-> 5],
[do |-> "vote", term |-> 2, candidate |-> ""],
[do |-> "progress", term |-> 2, last |-> 8, lastTerm |-> 2, leader |-> "b", before |-> 6, synced |-> 8, committed |-> 8, durable |-> 8, held |-> {}, reads |-> {}, refused |-> {}] >> @@ "b" :> <<
[do |-> "vote", term |-> 1, candidate |-> "a"],
[do |-> "progress", term |-> 1, last |-> 5, lastTerm |-> 1, leader |-> "a", before |-> -1, synced |-> 5, committed |-> 5, durable |-> 5, held |-> {}, reads |-> {}, refused |-> {}],
[do |-> "vote", term |-> 2, candidate |-> "b"],
[do |-> "leader", term |-> 2],
[do |-> "progress", term |-> 2, last |-> 8, lastTerm |-> 2, leader |-> "b", before |-> 5, synced |-> 8, committed |-> 8, durable |-> 8, held |-> {[index |-> 8, by |-> {"b", "c"}]}, reads |-> {}, refused |-> {1}] >> @@ "c" :> <<
[do |-> "vote", term |-> 1, candidate |-> ""],
[do |-> "progress", term |-> 1, last |-> 4, lastTerm |-> 1, leader |-> "a", before |-> -1, synced |-> 4, committed |-> 4, durable |-> 4, held |-> {}, reads |-> {}, refused |-> {}],
[do |-> "vote", term |-> 2, candidate |-> "b"],
[do |-> "progress", term |-> 2, last |-> 8, lastTerm |-> 2, leader |-> "b", before |-> 4, synced |-> 8, committed |-> 8, durable |-> 8, held |-> {}, reads |-> {}, refused |-> {}] >>)
=============================================================================
