---------------------------- MODULE CoreInduction ---------------------------
(***************************************************************************)
(* An inductive invariant of Core.  TLC starts in every state that         *)
(* satisfies Inductive, whether it is reachable or not, and checks that    *)
(* every step leads to such a state again.  The page spec/induction.md     *)
(* argues why the result then holds for any number of names, enactors and  *)
(* plans.                                                                  *)
(***************************************************************************)
EXTENDS Core

(* The invariant must be true again after every step.  It says that no     *)
(* plan number is beyond the newest, that each active plan is the highest  *)
(* so far, and that exactly the names that ever had an address have one.   *)
(* TLC also uses it to list the initial states.                            *)
Inductive ==
    /\ newest \in 0..MaxPlan
    /\ plans \in SUBSET (1..newest)
    /\ enactors \in [Enactors -> 0..newest]
    /\ active \in [Endpoints -> 0..newest]
    /\ records \in [Endpoints -> SUBSET Addresses]
    /\ highest = active
    /\ answered = {e \in Endpoints : records[e] # {}}

(* The _bug_ configuration puts this in the place of MayWrite.             *)
WriteAnyPlan(n, e) == TRUE
=============================================================================
