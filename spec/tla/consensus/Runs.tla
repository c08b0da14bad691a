--------------------------------- MODULE Runs ---------------------------------
(***************************************************************************)
(* This module represents a log as a sequence of runs.                     *)
(*                                                                         *)
(* The content of an entry follows from its term and its index, because a  *)
(* term has one leader, and a leader writes each index once.  A run [term  *)
(* |-> t, last |-> i] says that the entries after the previous run, up to  *)
(* index i, have term t.  Indices begin at 0, as in Ratis, and an empty    *)
(* log ends at -1.                                                         *)
(***************************************************************************)
EXTENDS Integers
LOCAL INSTANCE Sequences

Least(a, b)    == IF a < b THEN a ELSE b
Greatest(a, b) == IF a > b THEN a ELSE b

LastIndex(l) == IF l = <<>> THEN -1 ELSE l[Len(l)].last
LastTerm(l)  == IF l = <<>> THEN 0  ELSE l[Len(l)].term

(* The run that has the entry at i.                                        *)
RunAt(l, i) == CHOOSE r \in DOMAIN l : i <= l[r].last /\ (r = 1 \/ l[r - 1].last < i)

(* The term of the entry at index i, or 0 if the log has no such entry.    *)
TermAt(l, i) == IF i < 0 \/ i > LastIndex(l) THEN 0 ELSE l[RunAt(l, i)].term

(* The entries of l up to index i.                                         *)
Prefix(l, i) ==
    IF i < 0 THEN <<>>
    ELSE IF i >= LastIndex(l) THEN l
    ELSE LET r == RunAt(l, i) IN [SubSeq(l, 1, r) EXCEPT ![r].last = i]

(* The log l, extended with entries of term t up to index i.               *)
Extend(l, t, i) ==
    IF LastTerm(l) = t THEN [l EXCEPT ![Len(l)].last = i]
    ELSE Append(l, [term |-> t, last |-> i])

(* The entries of l up to index i, followed by those of m after i and up   *)
(* to index j.                                                             *)
Splice(l, i, m, j) ==
    LET head == Prefix(l, i)
        tail == SelectSeq(Prefix(m, j), LAMBDA run : run.last > i)
    IN  (IF LastTerm(head) = tail[1].term THEN SubSeq(head, 1, Len(head) - 1) ELSE head) \o tail

(* The last index from i to j up to which the entries after i have the     *)
(* same terms in l and in m.  A difference can begin only where a run      *)
(* ends.                                                                   *)
SameTermsUpTo(l, m, i, j) ==
    LET ends  == {i} \cup {l[r].last : r \in DOMAIN l} \cup {m[r].last : r \in DOMAIN m}
        stops == {j} \cup {k \in ends : i <= k /\ k < j /\ TermAt(l, k + 1) # TermAt(m, k + 1)}
    IN  CHOOSE k \in stops : \A other \in stops : k <= other

(* Whether both logs have the same entries up to index i.                  *)
Agree(l, m, i) ==
    /\ i <= LastIndex(l)
    /\ i <= LastIndex(m)
    /\ Prefix(l, i) = Prefix(m, i)

(* The last index up to which both logs have the same entries.             *)
AgreeUpTo(l, m) ==
    LET both == Least(Len(l), Len(m))
        r    == CHOOSE r \in 0 .. both : /\ r = both \/ l[r + 1] # m[r + 1]
                                        /\ \A same \in 1 .. r : l[same] = m[same]
        upTo == IF r = 0 THEN -1 ELSE l[r].last
    IN  IF r < both /\ l[r + 1].term = m[r + 1].term
        THEN Least(l[r + 1].last, m[r + 1].last)
        ELSE upTo

(* Whether l is at least as new as m, as a voter judges it.                *)
IsAsNew(l, m) ==
    \/ LastTerm(l) > LastTerm(m)
    \/ LastTerm(l) = LastTerm(m) /\ LastIndex(l) >= LastIndex(m)
=============================================================================
