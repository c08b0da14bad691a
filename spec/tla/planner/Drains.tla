------------------------------- MODULE Drains --------------------------------
(***************************************************************************)
(* A drain takes addresses out of the pools of all names in its scope.     *)
(* The store removes the addresses at once where others remain.  Planners  *)
(* do the rest, by plans that enactors make live later and in any order.   *)
(*                                                                         *)
(* All names have the same pool.  The caller "root" is an operator of all  *)
(* names, and the caller "team" only of TeamNames.                         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC, Rules

CONSTANTS
    Names,
    TeamNames,
    Pool,
    Failures,        \* the sets of addresses that may be down together
    MaxDrains,
    MaxPlans

VARIABLES
    lastDrain,
    drains,          \* id -> [addresses, scope, expired, by, since]; `by` is a witness,
                     \* and so is `since`, the last generation before the drain
    seen,            \* the drains in force, as the planner's watch has last shown them
    down,
    lastGeneration,
    plans,           \* generation -> [name, addresses, unavoidable]; the last is a witness
    live             \* name -> [generation, addresses]

drainVars   == <<lastDrain, drains>>
plannerVars == <<seen, down, lastGeneration, plans, live>>
vars        == <<drainVars, plannerVars>>

Callers        == {"root", "team"}
Ids            == 1..MaxDrains
Generations    == 1..(MaxPlans + MaxDrains)
RightsOf(caller) == IF caller = "root" THEN Names ELSE TeamNames

InForce == {drains[id] : id \in {id \in DOMAIN drains : ~drains[id].expired}}

(* The drains without those that have expired.                             *)
Unexpired == [id \in {id \in DOMAIN drains : ~drains[id].expired} |-> drains[id]]

-----------------------------------------------------------------------------
(* The store *)

DrainedBy(n, some) == UNION {d.addresses : d \in {d \in some : n \in d.scope}}

Waits(g) == g > live[plans[g].name].generation

(* The addresses that n keeps when the drain `new` begins.                 *)
Left(n, new) == live[n].addresses \ DrainedBy(n, InForce \cup {new})

(* The names that the store changes itself when the drain `new` begins.    *)
DrainedAtOnce(new) ==
    {n \in new.scope :
        /\ live[n].addresses \cap new.addresses # {}
        /\ AtOnceLeavesOne => Left(n, new) # {}
        /\ AtOnceSparesPlans => \A g \in DOMAIN plans : plans[g].name = n => ~Waits(g)}

(* An operator drains some addresses at the names of a scope.              *)
Drain(caller, addresses, scope) ==
    /\ lastDrain < MaxDrains
    /\ DrainNeedsRole => scope \subseteq RightsOf(caller)
    /\ lastDrain' = lastDrain + 1
    /\ LET new   == [addresses |-> addresses, scope |-> scope, expired |-> FALSE,
                     by |-> caller, since |-> lastGeneration]
           names == DrainedAtOnce(new)
       IN  /\ drains' = Unexpired @@ (lastDrain' :> new)
           /\ lastGeneration' = IF names = {} THEN lastGeneration ELSE lastGeneration + 1
           /\ live' = [n \in Names |->
                         IF n \in names
                         THEN [generation |-> lastGeneration', addresses |-> Left(n, new)]
                         ELSE live[n]]
    /\ UNCHANGED <<seen, down, plans>>

(* An operator ends a drain.                                               *)
Undrain(caller, id) ==
    /\ id \in DOMAIN Unexpired
    /\ UndrainNeedsRole => drains[id].scope \subseteq RightsOf(caller)
    /\ drains' = [other \in DOMAIN Unexpired \ {id} |-> drains[other]]
    /\ UNCHANGED <<lastDrain, plannerVars>>

(* A drain expires.  All drains last equally long here, so the oldest      *)
(* expires first.                                                          *)
DrainExpires(id) ==
    /\ id \in DOMAIN Unexpired
    /\ \A other \in DOMAIN Unexpired : id <= other
    /\ drains' = [drains EXCEPT ![id].expired = TRUE]
    /\ UNCHANGED <<lastDrain, plannerVars>>

(* An enactor makes a plan live, unless the fence refuses it.              *)
Enact(g) ==
    /\ g \in DOMAIN plans /\ Waits(g)
    /\ live' = [live EXCEPT ![plans[g].name] =
                   [generation |-> g, addresses |-> plans[g].addresses]]
    /\ UNCHANGED <<drainVars, seen, down, lastGeneration, plans>>

StoreNext ==
    \/ \E caller \in Callers, addresses \in SUBSET Pool \ {{}}, scope \in {Names, TeamNames} :
          Drain(caller, addresses, scope)
    \/ \E caller \in Callers, id \in Ids : Undrain(caller, id)
    \/ \E id \in Ids : DrainExpires(id)
    \/ \E g \in Generations : Enact(g)

-----------------------------------------------------------------------------
(* The planner *)

Drained(n, known) ==
    UNION {d.addresses : d \in {d \in known : n \in d.scope \/ ~DrainScopeHeeded}}

(* The addresses that the planner wants at n.  It ignores drains that      *)
(* would leave no address.  If all remaining addresses are down, it        *)
(* publishes these (fail-open), but not the drained ones.                  *)
Wanted(n, known) ==
    LET left    == Pool \ Drained(n, known)
        usable  == IF left = {} /\ DrainLeavesOne THEN Pool ELSE left
        healthy == usable \ down
    IN  IF healthy # {} THEN healthy ELSE IF DrainIsNoFailure THEN usable ELSE Pool

TrulyDrained(n) == DrainedBy(n, InForce)

Seal(n, addresses) ==
    /\ Cardinality(DOMAIN plans) < MaxPlans
    /\ lastGeneration' = lastGeneration + 1
    /\ plans' = plans @@ (lastGeneration' :>
          [name |-> n, addresses |-> addresses, unavoidable |-> TrulyDrained(n) = Pool])
    /\ UNCHANGED <<drainVars, seen, down, live>>

(* The planner allocates a generation, reads the drains again, and seals a *)
(* plan.                                                                   *)
Plan(n) == Seal(n, Wanted(n, IF DrainsReadAgain THEN InForce ELSE seen))

(* The planner's watch shows the drains.                                   *)
Watch ==
    /\ seen # InForce
    /\ seen' = InForce
    /\ UNCHANGED <<drainVars, down, lastGeneration, plans, live>>

(* Backends fail or recover.                                               *)
HealthChanges(addresses) ==
    /\ down # addresses
    /\ down' = addresses
    /\ UNCHANGED <<drainVars, seen, lastGeneration, plans, live>>

Init ==
    /\ lastDrain = 0
    /\ drains = <<>>
    /\ seen = {}
    /\ down = {}
    /\ lastGeneration = 0
    /\ plans = <<>>
    /\ live = [n \in Names |-> [generation |-> 0, addresses |-> Pool]]

Next ==
    \/ StoreNext
    \/ \E n \in Names : Plan(n)
    \/ Watch
    \/ \E addresses \in Failures \cup {{}} : HealthChanges(addresses)

Spec == Init /\ [][Next]_vars

(* This specification has only the commands, for the comparison with the   *)
(* code.                                                                   *)
Commands ==
    \/ StoreNext
    \/ \E n \in TeamNames, addresses \in SUBSET Pool \ {{}} : Seal(n, addresses)

StoreSpec == Init /\ [][Commands]_vars

-----------------------------------------------------------------------------
(* No plan and no name may be empty, whatever is drained.                  *)
NoDrainEmptiesAName ==
    /\ \A g \in DOMAIN plans : plans[g].addresses # {}
    /\ \A n \in Names : live[n].addresses # {}

(* The start of a drain must not fence out a sealed plan.  That plan may   *)
(* be a fail-over, or one that the guard of its zone has refused, of which *)
(* a smaller rest could pass.                                              *)
DrainOvertakesNoPlan ==
    [][lastDrain' > lastDrain =>
          \A g \in DOMAIN plans : Waits(g) => g > live'[plans[g].name].generation]_vars

(* A plan that is newer than a drain must not have its addresses, unless   *)
(* the whole pool was drained.  The fence keeps older plans from replacing *)
(* it.                                                                     *)
DrainedStayOut ==
    \A d \in InForce, g \in DOMAIN plans :
        g > d.since /\ plans[g].name \in d.scope /\ ~plans[g].unavoidable
        => plans[g].addresses \cap d.addresses = {}

(* A plan may leave out a healthy address only if an operator of its name  *)
(* has drained it there.                                                   *)
OnlyOwnNamesAreDrained ==
    [][\A g \in DOMAIN plans' \ DOMAIN plans :
          \A a \in (Pool \ down) \ plans'[g].addresses :
              \E d \in InForce :
                  a \in d.addresses /\ plans'[g].name \in d.scope \cap RightsOf(d.by)]_vars

(* A caller must not be able to end a drain that covers another team's     *)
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
    \A n \in Names : TrulyDrained(n) = Pool => \E d \in InForce : d.addresses = Pool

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
