------------------------------- MODULE Drains --------------------------------
(***************************************************************************)
(* The commands that begin and end a drain, their roles and their scopes.  *)
(*                                                                         *)
(* The names here have no routing policy, because a planner of an earlier  *)
(* release writes them.  The store removes the drained addresses at once   *)
(* where others remain, and leaves the rest to that planner.  Wanted.tla   *)
(* describes what a drain does to names with routing policies.  All names  *)
(* have the same pool.  The principal "root" is an operator of all names,  *)
(* and the principal "team" only of TeamNames.                             *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC, Rules

CONSTANTS
    Names,
    TeamNames,
    Pool,
    MaxDrains,
    MaxPlans

VARIABLES
    lastDrain,
    drains,          \* id -> [addresses, scope, expired, by]; `by` is a witness
    lastGeneration,
    plans,           \* generation -> [name, addresses]
    live             \* name -> [generation, addresses]

drainVars   == <<lastDrain, drains>>
planVars    == <<lastGeneration, plans, live>>
vars        == <<drainVars, planVars>>

Callers        == {"root", "team"}
Ids            == 1..MaxDrains
Generations    == 1..(MaxPlans + MaxDrains)
RightsOf(caller) == IF caller = "root" THEN Names ELSE TeamNames

InForce == {drains[id] : id \in {id \in DOMAIN drains : ~drains[id].expired}}

(* The drains without those that have expired.                             *)
Unexpired == [id \in {id \in DOMAIN drains : ~drains[id].expired} |-> drains[id]]

-----------------------------------------------------------------------------
Reach(d) == IF DrainScopeHeeded THEN d.scope ELSE Names

DrainedBy(n, some) == UNION {d.addresses : d \in {d \in some : n \in Reach(d)}}

Waits(g) == g > live[plans[g].name].generation

(* The addresses that n keeps when the drain `new` begins.                 *)
Left(n, new) == live[n].addresses \ DrainedBy(n, InForce \cup {new})

(* The names that the store changes itself when the drain `new` begins.    *)
DrainedAtOnce(new) ==
    {n \in Reach(new) :
        /\ live[n].addresses \cap new.addresses # {}
        /\ AtOnceLeavesOne => Left(n, new) # {}
        /\ AtOnceSparesPlans => \A g \in DOMAIN plans : plans[g].name = n => ~Waits(g)}

(* An operator drains some addresses at the names of a scope.              *)
Drain(caller, addresses, scope) ==
    /\ lastDrain < MaxDrains
    /\ DrainNeedsRole => scope \subseteq RightsOf(caller)
    /\ lastDrain' = lastDrain + 1
    /\ LET new   == [addresses |-> addresses, scope |-> scope, expired |-> FALSE,
                     by |-> caller]
           names == DrainedAtOnce(new)
       IN  /\ drains' = Unexpired @@ (lastDrain' :> new)
           /\ lastGeneration' = IF names = {} THEN lastGeneration ELSE lastGeneration + 1
           /\ live' = [n \in Names |->
                         IF n \in names
                         THEN [generation |-> lastGeneration', addresses |-> Left(n, new)]
                         ELSE live[n]]
    /\ UNCHANGED plans

(* An operator ends a drain.                                               *)
Undrain(caller, id) ==
    /\ id \in DOMAIN Unexpired
    /\ UndrainNeedsRole => drains[id].scope \subseteq RightsOf(caller)
    /\ drains' = [other \in DOMAIN Unexpired \ {id} |-> drains[other]]
    /\ UNCHANGED <<lastDrain, planVars>>

(* A drain expires.  All drains last equally long here, so the oldest      *)
(* expires first.                                                          *)
DrainExpires(id) ==
    /\ id \in DOMAIN Unexpired
    /\ \A other \in DOMAIN Unexpired : id <= other
    /\ drains' = [drains EXCEPT ![id].expired = TRUE]
    /\ UNCHANGED <<lastDrain, planVars>>

(* An enactor makes a plan live, unless the fence refuses it.              *)
Enact(g) ==
    /\ g \in DOMAIN plans /\ Waits(g)
    /\ live' = [live EXCEPT ![plans[g].name] =
                   [generation |-> g, addresses |-> plans[g].addresses]]
    /\ UNCHANGED <<drainVars, lastGeneration, plans>>

(* A planner seals a plan for one name.                                    *)
Seal(n, addresses) ==
    /\ Cardinality(DOMAIN plans) < MaxPlans
    /\ lastGeneration' = lastGeneration + 1
    /\ plans' = plans @@ (lastGeneration' :> [name |-> n, addresses |-> addresses])
    /\ UNCHANGED <<drainVars, live>>

Init ==
    /\ lastDrain = 0
    /\ drains = <<>>
    /\ lastGeneration = 0
    /\ plans = <<>>
    /\ live = [n \in Names |-> [generation |-> 0, addresses |-> Pool]]

Next ==
    \/ \E caller \in Callers, addresses \in SUBSET Pool \ {{}}, scope \in {Names, TeamNames} :
          Drain(caller, addresses, scope)
    \/ \E caller \in Callers, id \in Ids : Undrain(caller, id)
    \/ \E id \in Ids : DrainExpires(id)
    \/ \E g \in Generations : Enact(g)
    \/ \E n \in TeamNames, addresses \in SUBSET Pool \ {{}} : Seal(n, addresses)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* No name may be empty, whatever is drained.                              *)
NoDrainEmptiesAName == \A n \in Names : live[n].addresses # {}

(* The start of a drain must not fence out a sealed plan.  That plan may   *)
(* be a failover, or one that the guard of its zone has refused, of which  *)
(* a smaller rest could pass.                                              *)
DrainOvertakesNoPlan ==
    [][lastDrain' > lastDrain =>
          \A g \in DOMAIN plans : Waits(g) => g > live'[plans[g].name].generation]_vars

(* A drain may change only names of which its principal is an operator.    *)
OnlyOwnNamesAreDrained ==
    [][lastDrain' > lastDrain =>
          \A n \in Names \ RightsOf(drains'[lastDrain'].by) : live'[n] = live[n]]_vars

(* A principal must not be able to end a drain that covers another team's  *)
(* names.                                                                  *)
OnlyOwnDrainsEnd ==
    \A id \in DOMAIN drains :
        ENABLED Undrain("team", id) => drains[id].scope \subseteq TeamNames

-----------------------------------------------------------------------------
(* The following property is not a promise.  It is false on purpose, so    *)
(* that its counterexample shows that the model reaches the state which    *)
(* its comment describes.                                                  *)

(* Two drains each leave an address, but cover the whole pool together.    *)
NeverDrainedTogether ==
    \A n \in Names : DrainedBy(n, InForce) = Pool => \E d \in InForce : d.addresses = Pool

-----------------------------------------------------------------------------
(* For the comparison with the code.  `Compared` is what both must agree   *)
(* on, and the operators that begin with `Sends` hold when the command is  *)
(* within the bounds of the model.                                         *)

Compared ==
    [drains |-> [id \in DOMAIN Unexpired |->
                    [addresses |-> drains[id].addresses, scope |-> drains[id].scope]],
     live   |-> live]

SendsDrain(caller, addresses, scope) == lastDrain < MaxDrains
SendsUndrain(caller, id)             == id <= lastDrain
SendsEnact(g)                        == g \in DOMAIN plans
=============================================================================
