------------------------------- MODULE ZoneCut --------------------------------
(***************************************************************************)
(* A zone within another zone.  Both have records at the apex of the inner *)
(* zone: the outer zone has the delegation, and the inner zone has all     *)
(* others.  The zones are imported, deleted and imported again in any      *)
(* order, and a secondary copies the inner zone.                           *)
(***************************************************************************)
EXTENDS Naturals, Rules

CONSTANT MaxChanges

VARIABLES
    zones,      \* the zones that there are
    held,       \* by zone: what it holds at the inner zone's apex
    meant,      \* by zone: what its last import had there: a witness
    serials,    \* by zone: its serial, or the last one before it was deleted
    copy,       \* the secondary's [serial, held] of the inner zone
    changes     \* how many there were; each brings content of its number

vars == <<zones, held, meant, serials, copy, changes>>

Outer == "outer"
Inner == "inner"
Both  == {Outer, Inner}

(* The zone that answers for the name.                                     *)
Answering(z) == IF Inner \in zones THEN Inner ELSE z

(* An operator imports a zone, which creates it if necessary.              *)
ImportZone(z) ==
    /\ changes < MaxChanges
    /\ changes' = changes + 1
    /\ zones' = zones \cup {z}
    /\ held' = [held EXCEPT ![IF OwnSides THEN z ELSE Answering(z)] = changes']
    /\ meant' = [meant EXCEPT ![z] = changes']
    /\ serials' = [serials EXCEPT ![z] =
          IF z \in zones \/ SerialsOutlive THEN @ + 1 ELSE 1]
    /\ UNCHANGED copy

(* An operator deletes a zone.                                             *)
DeleteZone(z) ==
    /\ z \in zones
    /\ zones' = zones \ {z}
    /\ held' = [held EXCEPT ![z] = 0]
    /\ meant' = [meant EXCEPT ![z] = 0]
    /\ UNCHANGED <<serials, copy, changes>>

(* The secondary copies the inner zone.  It does so only if the zone has a *)
(* newer serial than its own copy.                                         *)
CopyZone ==
    /\ Inner \in zones
    /\ serials[Inner] > copy.serial
    /\ copy' = [serial |-> serials[Inner], held |-> held[Inner]]
    /\ UNCHANGED <<zones, held, meant, serials, changes>>

Init ==
    /\ zones = {}
    /\ held = [z \in Both |-> 0]
    /\ meant = [z \in Both |-> 0]
    /\ serials = [z \in Both |-> 0]
    /\ copy = [serial |-> 0, held |-> 0]
    /\ changes = 0

Next ==
    \/ \E z \in Both : ImportZone(z)
    \/ \E z \in Both : DeleteZone(z)
    \/ CopyZone

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
TypeOK ==
    /\ zones \subseteq Both
    /\ held \in [Both -> 0..changes]
    /\ serials \in [Both -> 0..changes]

(* Each zone must hold what was written to it, in whichever order the      *)
(* zones were imported.                                                    *)
EachHoldsItsOwn == \A z \in zones : held[z] = meant[z]

(* A secondary that sees no newer serial must have the current content of  *)
(* the zone.                                                               *)
CopiesAreCurrent ==
    Inner \in zones /\ copy.serial >= serials[Inner] => copy.held = held[Inner]

-----------------------------------------------------------------------------
(* The following property is not a promise.  It is false on purpose, so    *)
(* that its counterexample shows that the model reaches the state which    *)
(* its comment describes.                                                  *)

(* Both zones have records at the cut.                                     *)
NoneDiffer == zones = Both => held[Outer] = 0 \/ held[Inner] = 0
=============================================================================
