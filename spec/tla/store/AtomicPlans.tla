----------------------------- MODULE AtomicPlans ----------------------------
(***************************************************************************)
(* One plan that must go live at all of its names or at none. It is an     *)
(* atomic plan, or the plan of an import. Enactors send any of its names   *)
(* in any mode, because those of release 0.4.0 do not know that a plan is  *)
(* atomic. A freeze stands for every rule that refuses a single name.      *)
(***************************************************************************)
EXTENDS Rules

CONSTANT Names

VARIABLES
    kind,       \* "none", "atomic" or "import"
    status,     \* "none", "open", "sealed" or "cleaned"
    reached,    \* the names at which the plan has gone live
    newer,      \* the names that a newer write has changed
    covered,    \* the names at which a newer plan waits
    frozen,
    claimed,    \* whether an external provider has claimed the plan
    imported

vars == <<kind, status, reached, newer, covered, frozen, claimed, imported>>

IsPending == kind = "atomic" /\ reached = {}

(* A client opens the plan, and stages all names.                          *)
OpenPlan(k) ==
    /\ status = "none" /\ status' = "open" /\ kind' = k
    /\ UNCHANGED <<reached, newer, covered, frozen, claimed, imported>>

(* The client seals the plan. The store refuses an atomic plan that is     *)
(* overtaken already.                                                      *)
SealPlan ==
    /\ status = "open" /\ status' = "sealed"
    /\ IsPending /\ OvertakenIsAbandoned => newer = {}
    /\ UNCHANGED <<kind, reached, newer, covered, frozen, claimed, imported>>

(* An operator writes a name. That abandons an atomic plan which still     *)
(* waits.                                                                  *)
Put(n) ==
    /\ status # "none" /\ n \notin newer \cup frozen
    /\ newer' = newer \cup {n} /\ covered' = covered \ {n}
    /\ status' = IF status = "sealed" /\ IsPending /\ OvertakenIsAbandoned THEN "cleaned" ELSE status
    /\ UNCHANGED <<kind, reached, frozen, claimed, imported>>

(* Somebody seals a newer plan for one name.                               *)
SealNewerPlan(n) ==
    /\ status = "sealed" /\ reached = {} /\ covered = {} /\ newer = {}
    /\ covered' = {n}
    /\ UNCHANGED <<kind, status, reached, newer, frozen, claimed, imported>>

(* An operator freezes a name, or ends its freeze.                         *)
Freeze(n) ==
    /\ frozen' = IF n \in frozen THEN frozen \ {n} ELSE frozen \cup {n}
    /\ UNCHANGED <<kind, status, reached, newer, covered, claimed, imported>>

Passing(ns) == ns \ (reached \cup newer \cup frozen)

Enact(ns, mode) ==
    /\ status = "sealed" /\ Passing(ns) # {}
    /\ ImportOnly => kind # "import"
    /\ PartIsRefused => ns = Names
    /\ (mode = "atomic" \/ PlanDecidesMode) => Passing(ns) = ns \ reached
    /\ reached' = reached \cup Passing(ns)
    /\ UNCHANGED <<kind, status, newer, covered, frozen, claimed, imported>>

(* An enactor sends some names of the plan.                                *)
EnactPlan(ns, mode) == ns # {} /\ Enact(ns, mode)

(* An enactor sends the names that no newer plan or write has taken.       *)
EnactRest == status # "none" /\ Enact(Names \ (newer \cup covered), "atomic")

(* A client imports the zone from the plan.                                *)
ImportZone ==
    /\ status = "sealed" /\ Passing(Names) = Names
    /\ reached' = Names /\ imported' = TRUE
    /\ UNCHANGED <<kind, status, newer, covered, frozen, claimed>>

(* A program claims the plan for an external provider.                     *)
ClaimEnactment ==
    /\ status = "sealed" /\ ~claimed /\ claimed' = TRUE
    /\ PendingIsUnclaimed => ~IsPending
    /\ UNCHANGED <<kind, status, reached, newer, covered, frozen, imported>>

Init ==
    /\ kind = "none" /\ status = "none" /\ claimed = FALSE /\ imported = FALSE
    /\ reached = {} /\ newer = {} /\ covered = {} /\ frozen = {}

Next ==
    \/ \E k \in {"atomic", "import"} : OpenPlan(k)
    \/ SealPlan \/ EnactRest \/ ImportZone \/ ClaimEnactment
    \/ \E n \in Names : Put(n) \/ SealNewerPlan(n) \/ Freeze(n)
    \/ \E ns \in SUBSET Names, mode \in {"atomic", "independent"} : EnactPlan(ns, mode)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* No part of the plan goes live without the rest.                         *)
AllOrNothing == reached \in {{}, Names}

(* The plan of an import goes live only by that import.                    *)
OnlyByImport == kind = "import" /\ reached # {} => imported

(* No atomic plan waits that can never go live. Enactors would leave its   *)
(* names to it for ever.                                                   *)
NoDeadPlanWaits == status = "sealed" /\ IsPending => newer = {}

(* No external provider gets an atomic plan that is not live in the store. *)
ProvidersFollow == claimed => ~IsPending

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == [status |-> status, live |-> reached \ newer, claimed |-> claimed]

SendsSealPlan == status = "open"
SendsEnactPlan(ns, mode) == status # "none" /\ ns # {}
SendsEnactRest == status # "none"
SendsImportZone == status # "none"
SendsClaimEnactment == status # "none"
=============================================================================
