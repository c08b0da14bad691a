--------------------------- MODULE HeadRefinement ---------------------------
(***************************************************************************)
(* Head refines Holdfast.  Each entry stands for one address.  A name may  *)
(* go empty only while the head lacks it.                                  *)
(*                                                                         *)
(* Head drops the edits that can no longer go live.  Holdfast keeps each   *)
(* plan as its planner has sent it, until somebody abandons the plan.      *)
(***************************************************************************)
EXTENDS Head, TLC

VARIABLE front

(* Each commit and each disturbance leads to a few generations at most.    *)
(* If MaxPlan is too low, the check fails.                                 *)
R == INSTANCE Refinement WITH
    Addresses <- {1, 2}, MaxPlan <- 2 * (Commits + MaxDisturbances), MaxCommit <- Commits

AddressesOf(entries) == [n \in DOMAIN entries |-> {entries[n]} \ {Absent}]
GenerationsOf(some)  == {plan.generation : plan \in some}

Shown ==
    [opened  |-> GenerationsOf({work[p] : p \in Planners}) \ {0},
     head    |-> head.commit,
     written |-> [n \in Names |-> live[n].fence],
     wanted  |-> AddressesOf(Zone),
     answer  |-> AddressesOf(Zone)]

Sent ==
    {work[p] : p \in {q \in Planners : SendsSealPlan(q) /\ work'[q] = Idle}}
    \cup {plan \in plans' : plan.generation > generation}

Abandoned == IF live' = live THEN GenerationsOf(plans) \ GenerationsOf(plans') ELSE {}

SealedNext ==
    [g \in GenerationsOf(Sent) |->
        LET plan == CHOOSE it \in Sent : it.generation = g
        IN  R!Plan(plan.commit, AddressesOf(plan.edits), FALSE)]
    @@ [g \in DOMAIN front.sealed \ Abandoned |-> front.sealed[g]]

Permitted == Names \ head.names

(* Head takes any of its steps.                                            *)
StepOfHead == front.permitted = Permitted /\ Next /\ R!Follow([sealed |-> SealedNext] @@ Shown')

(* The store's permission to retire names follows the head, before Head    *)
(* goes on.                                                                *)
Permit == R!Permit(Permitted) /\ UNCHANGED vars

RefiningSpec == Init /\ R!Begin(Shown, Permitted) /\ [][StepOfHead \/ Permit]_<<vars, front>>

(* Every step must be a step of Holdfast, or change nothing that Holdfast  *)
(* has.  Only a disturbance and a retirement may write without a plan.     *)
RefinesHoldfast == R!IsStart /\ [][R!IsStep(disturbed' # disturbed \/ Retire)]_front
=============================================================================
