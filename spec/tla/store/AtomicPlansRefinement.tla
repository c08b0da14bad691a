------------------------ MODULE AtomicPlansRefinement -----------------------
(***************************************************************************)
(* AtomicPlans refines Holdfast.  Its plan has generation 1 and is atomic, *)
(* even if it belongs to an import.  Each put takes the next generation.   *)
(***************************************************************************)
EXTENDS AtomicPlans, Integers, FiniteSets, TLC

VARIABLE front

R == INSTANCE Refinement WITH
    Addresses <- {"planned", "put"}, MaxPlan <- 1 + Cardinality(Names), MaxCommit <- 0

Records == [n \in Names |-> IF n \in newer THEN {"put"} ELSE IF n \in reached THEN {"planned"} ELSE {}]

(* A plan that a put abandons stays in Holdfast, where the fence refuses   *)
(* it.                                                                     *)
ShownNext ==
    [opened  |-> IF status' = "open" THEN {1} ELSE {},
     sealed  |-> IF status' = "sealed" THEN 1 :> R!Plan(0, [n \in Names |-> {"planned"}], TRUE) ELSE front.sealed,
     written |-> [n \in newer' \ newer |-> front.newest + 1] @@ [n \in reached' \ reached |-> 1] @@ front.written,
     wanted  |-> Records',
     answer  |-> Records']

(* The store carries out a command.                                        *)
StepOfAtomicPlans == Next /\ R!Follow(ShownNext)

RefiningSpec == Init /\ R!Begin(<<>>, {}) /\ [][StepOfAtomicPlans]_<<vars, front>>

(* Every step must be a step of Holdfast, or change nothing that Holdfast  *)
(* has.                                                                    *)
RefinesHoldfast == R!IsStart /\ [][R!IsStep(newer' # newer)]_front
=============================================================================
