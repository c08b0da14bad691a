---- MODULE Pair ----
\* Two interchangeable lamps for the runner's own tests.
EXTENDS TLC

CONSTANT Lamps
VARIABLE lit

Light == \E lamp \in Lamps \ lit : lit' = lit \cup {lamp}
Spec == lit = {} /\ [][Light]_lit /\ WF_lit(Light)
Symmetry == Permutations(Lamps)

StayLit == [][lit \subseteq lit']_lit
AllGetLit == <>(lit = Lamps)
====
