--------------------------------- MODULE Runs ---------------------------------
(***************************************************************************)
(* Logs as runs.                                                           *)
(*                                                                         *)
(* What an entry holds follows from its term and its index, because a term *)
(* has one leader, and a leader writes each index once.  So a log is a     *)
(* sequence of [term |-> t, last |-> i]: the entries behind the run before *)
(* it, up to index i, are of term t.  Indices begin at 0, as in Ratis, and *)
(* an empty log ends at -1.                                                *)
(***************************************************************************)
EXTENDS Integers
LOCAL INSTANCE Sequences

Least(a, b)    == IF a < b THEN a ELSE b
Greatest(a, b) == IF a > b THEN a ELSE b

LastIndex(l) == IF l = <<>> THEN -1 ELSE l[Len(l)].last
LastTerm(l)  == IF l = <<>> THEN 0  ELSE l[Len(l)].term

(* The run that has the entry at i.                                        *)
RunAt(l, i) == CHOOSE r \in DOMAIN l : i <= l[r].last /\ (r = 1 \/ l[r - 1].last < i)

(* 0 before the first entry and behind the last one.                       *)
TermAt(l, i) == IF i < 0 \/ i > LastIndex(l) THEN 0 ELSE l[RunAt(l, i)].term

(* l without what is behind i.                                             *)
Prefix(l, i) ==
    IF i < 0 THEN <<>>
    ELSE IF i >= LastIndex(l) THEN l
    ELSE LET r == RunAt(l, i) IN [SubSeq(l, 1, r) EXCEPT ![r].last = i]

(* l with more entries of term t, up to index i.                           *)
Extend(l, t, i) ==
    IF LastTerm(l) = t THEN [l EXCEPT ![Len(l)].last = i]
    ELSE Append(l, [term |-> t, last |-> i])

(* Whether both have the same entries up to i.                             *)
Agree(l, m, i) ==
    /\ i <= LastIndex(l)
    /\ i <= LastIndex(m)
    /\ Prefix(l, i) = Prefix(m, i)

(* The last index up to which they have.                                   *)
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
