----------------------------- MODULE CoreWithout ----------------------------
(***************************************************************************)
(* Core with one of its four changes taken back, or with another flaw.     *)
(* Each configuration puts one of the following definitions in the place   *)
(* of a definition of Core, and must then break a promise.                 *)
(***************************************************************************)
EXTENDS Core

(* Without change 1, a name has its records only while its active plan     *)
(* exists.                                                                 *)
AnswerFromPlan(e) == IF active[e] \in plans THEN records[e] ELSE {}

(* Without change 2, the write does not compare the plans.                 *)
WriteAnyPlan(n, e) == TRUE

(* An enactor writes its records, but only a newer plan becomes active.    *)
(* With this half of change 2, ForwardOnly still holds.                    *)
InstallUnfencedRecords(n, new) ==
    /\ enactors[n] \in plans
    /\ \A e \in DOMAIN new : KeepsAnswering(e, new[e])
    /\ active' = [e \in {d \in DOMAIN new : MayWrite(n, d)} |-> enactors[n]] @@ active
    /\ records' = new @@ records
    /\ highest' = [e \in Endpoints |-> IF highest[e] < active'[e] THEN active'[e] ELSE highest[e]]
    /\ answered' = answered \cup {e \in DOMAIN new : new[e] # {}}
    /\ UNCHANGED <<newest, plans, enactors>>

(* Without change 3, the write accepts any addresses.                      *)
AcceptAnyAddresses(e, addresses) == TRUE

(* Without change 4, the write also needs the plan that was active before. *)
WriteWithRollbackRecord(n, e) == enactors[n] > active[e] /\ active[e] \in plans \cup {0}

(* A planner proposes a plan under a number that no existing plan has.     *)
ProposeFreeNumber ==
    \E p \in (1..MaxPlan) \ plans :
        /\ p <= newest + 1
        /\ newest' = IF p > newest THEN p ELSE newest
        /\ plans' = plans \cup {p}
        /\ UNCHANGED <<active, records, enactors, highest, answered>>
=============================================================================
