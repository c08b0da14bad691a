-------------------------- MODULE WantedRefinement --------------------------
(***************************************************************************)
(* Wanted refines Core: plans, failovers, drains, puts, rollbacks and      *)
(* aborts all change a name in the way in which Core installs a plan.      *)
(*                                                                         *)
(* A name is several endpoints of Core.  One has the addresses of the      *)
(* name's desired state, and its active plan is the name's fence.  Each    *)
(* kind of client has another one with its answer, whose active plan is    *)
(* the name's generation.  Every generation is a plan of Core, even that   *)
(* of a failover.                                                          *)
(*                                                                         *)
(* One step of Wanted can be several steps of Core.  For a failover, Core  *)
(* proposes a plan, starts a pass, installs the plan and ends the pass.    *)
(* So this module adds a copy of Core's endpoints, which catches up in     *)
(* such steps after each step of Wanted.  The added steps copy whatever    *)
(* Wanted has done, right or wrong, and RefinesCore judges them.           *)
(*                                                                         *)
(* Promises 1 to 3 of Core follow for the addresses of a name.  Promise 4  *)
(* does not, because a refinement may refuse steps; Wanted has Progress in *)
(* its place.  The policy fail-closed empties an answer on purpose, and so *)
(* does not refine Core.                                                   *)
(***************************************************************************)
EXTENDS Wanted

CONSTANT MaxPlan    \* Core's bound; if it is too low, RefinesCore fails

VARIABLES
    copy,           \* endpoint -> [plan, addresses], as far as Core has got
    proposed,       \* the plan that Core has proposed last
    carried         \* the plan that Core's enactor is installing, or 0

added   == <<copy, proposed, carried>>
allVars == <<vars, added>>

-----------------------------------------------------------------------------
(* The store in the terms of Core *)

Endpoints == (Own \X {"wanted"}) \cup (Names \X Clients)

(* Core starts without records, so its plan 1 brings those that the names  *)
(* have at first, under generation 0.                                      *)
PlanOf(generation) == generation + 1

Deleted == {PlanOf(plans[p].generation) : p \in {q \in DOMAIN plans : plans[q].entries = <<>>}}

(* What the store has at an endpoint of Core.  A name that does not exist  *)
(* has the addresses of the wildcard.                                      *)
Stored(e) ==
    LET name == live[e[1]]
        part == e[2]
    IN  [plan      |-> PlanOf(IF part = "wanted" THEN name.fence ELSE name.generation),
         addresses |-> IF e[1] = "new" /\ name.wanted = Nothing THEN Values("static")
                       ELSE IF part = "wanted" THEN Values(name.wanted.A)
                       ELSE Served(e[1])[part]]

-----------------------------------------------------------------------------
(* The copy catches up *)

Behind       == {e \in Endpoints : copy[e] # Stored(e)}
Brought(p)   == {e \in Behind : Stored(e).plan = p}
AllAnnounced == proposed = PlanOf(lastGeneration)
HasCaughtUp  == AllAnnounced /\ carried = 0 /\ Behind = {}

(* Wanted takes any of its steps.  In Core, a plan is deleted, or nothing  *)
(* happens yet.                                                            *)
StepOfWanted == HasCaughtUp /\ Next /\ UNCHANGED added

(* A new generation is announced.  In Core, a plan is proposed.            *)
Announce ==
    /\ ~AllAnnounced
    /\ proposed' = Min({proposed + 1, PlanOf(lastGeneration)})
    /\ UNCHANGED <<vars, copy, carried>>

(* The enactor takes the oldest plan that the copy lacks.  In Core, a pass *)
(* starts.                                                                 *)
Take ==
    /\ AllAnnounced /\ carried = 0 /\ Behind # {}
    /\ carried' = Min({Stored(e).plan : e \in Behind})
    /\ UNCHANGED <<vars, copy, proposed>>

(* The copy gets what the store has written under that plan.  In Core, the *)
(* plan is installed.                                                      *)
Copy ==
    /\ carried # 0 /\ Brought(carried) # {}
    /\ copy' = [e \in Brought(carried) |-> Stored(e)] @@ copy
    /\ UNCHANGED <<vars, proposed, carried>>

(* The enactor lets go of its plan.  In Core, the pass ends.               *)
Drop ==
    /\ carried # 0 /\ Brought(carried) = {}
    /\ carried' = 0
    /\ UNCHANGED <<vars, copy, proposed>>

CatchUp == Announce \/ Take \/ Copy \/ Drop

RefiningSpec ==
    /\ Init /\ proposed = 0 /\ carried = 0
    /\ copy = [e \in Endpoints |-> [plan |-> 0, addresses |-> {}]]
    /\ [][StepOfWanted \/ CatchUp]_allVars
    /\ WF_added(CatchUp)

-----------------------------------------------------------------------------
(* The refinement *)

Active == [e \in Endpoints |-> copy[e].plan]

Core == INSTANCE Core WITH
    Enactors <- {"store"},
    newest   <- proposed,
    plans    <- (1..proposed) \ Deleted,
    active   <- Active,
    records  <- [e \in Endpoints |-> copy[e].addresses],
    enactors <- "store" :> carried,
    highest  <- Active,
    answered <- {e \in Endpoints : copy[e].addresses # {}}

(* This is Core!Next with a value for each of its quantifiers.  TLC would  *)
(* otherwise try every set of addresses at every endpoint in every step.   *)
StepOfCore ==
    \/ Core!Propose
    \/ carried' \in 1..MaxPlan /\ Core!StartPass("store", carried')
    \/ \E es \in {{e \in Endpoints : copy'[e] # copy[e]}} :
          LET new == [e \in es |-> copy'[e].addresses]
          IN  new \in [es -> SUBSET Addresses] /\ Core!Install("store", new)
    \/ Core!Crash("store")
    \/ Deleted' \subseteq 1..MaxPlan /\ Core!DeletePlan(Deleted')

(* Every step must be a step of Core, or change nothing that Core has.     *)
RefinesCore == Core!Init /\ [][StepOfCore]_(Core!vars)

(* Every run must be a run of Core.  This follows from RefinesCore, and    *)
(* TLC can check it directly only for a single name.                       *)
RefinesCoreDirectly == Core!Spec

(* The copy must catch up after every step.  Otherwise the added steps     *)
(* could hide a wrong step of Wanted, and all steps after it.              *)
HidesNothing == []<>HasCaughtUp

(* One _bug_ configuration puts this in the place of Brought.  The copy    *)
(* then has a fence of its own.                                            *)
BroughtIfNewer(p) == {e \in Behind : Stored(e).plan = p /\ p > copy[e].plan}

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

IsInstalled(e) == carried > 1 /\ copy[e].plan = carried

(* Core has installed a failover at an ALIAS, and no planner has made a    *)
(* plan.                                                                   *)
NoAliasFailsOver == ~(IsInstalled(<<"alias", "others">>) /\ plans = <<>>)

(* Core has installed a plan that is older than a failover of the same     *)
(* name.  The new answer is still to come, under a plan of its own.        *)
NoPlanPassesFailOver ==
    ~(IsInstalled(<<"a", "wanted">>) /\ copy["a", "others"].plan > carried /\ <<"a", "others">> \in Behind)

(* Core has installed an undo as a newer plan.                             *)
NoUndoIsInstalled == ~(IsInstalled(<<"a", "wanted">>) /\ live["a"].history # <<>> /\ live["a"].history[1].isUndo)

(* Core has deleted the plan that is active at a name.                     *)
NoActivePlanIsDeleted == \A e \in Endpoints : Active[e] \notin Deleted
=============================================================================
