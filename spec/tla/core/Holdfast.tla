------------------------------ MODULE Holdfast ------------------------------
(***************************************************************************)
(* Holdfast's protocol.  Planners turn commits into plans, enactors make   *)
(* these plans live, operators write names directly, and the store selects *)
(* each answer from the healthy addresses.                                 *)
(*                                                                         *)
(* Each action is one command of the store, and can happen at any time.    *)
(* So a planner may have any commit, a plan may have any contents, an      *)
(* enactor may bring any plan, and cleanup may delete any plan.  Only the  *)
(* nine rules protect the promises at the end of the module.               *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC

CONSTANTS Names, Addresses, MaxPlan, MaxCommit

VARIABLES
    newest,     \* the generation that was given out last
    opened,     \* the generations of the plans that are not sealed yet
    late,       \* those of them that were opened before the head last moved
    head,       \* the commit that the store has accepted last
    plans,      \* the generations of the sealed plans
    atomic,     \* those of them that must go live as a whole
    covers,     \* plan -> the names that it changes
    contents,   \* plan -> name -> the addresses that it gives that name
    commitOf,   \* plan -> the commit that it was made from, or NoCommit
    fence,      \* name -> the generation of its last write, even after a deletion
    wanted,     \* name -> its desired state: all its addresses, healthy or not
    asOf,       \* name -> the last commit that has reached it; no rule reads this
    answer,     \* name -> the addresses that DNS returns
    down,       \* the addresses that fail their health check
    permitted   \* the names that an operator allows to lose their last address

headVars  == <<opened, late, head>>
planVars  == <<plans, atomic, covers, contents, commitOf>>
nameVars  == <<fence, wanted, asOf, answer>>
worldVars == <<down, permitted>>
vars      == <<newest, headVars, planVars, nameVars, worldVars>>

Generations == 1..MaxPlan
NoCommit    == 0
Nothing     == [name \in Names |-> {}]

-----------------------------------------------------------------------------
(* The rules.  Replace one of the conditions by TRUE, and a promise        *)
(* breaks.                                                                 *)

\* Each plan and each direct write gets a generation above all earlier ones.
IsNew(generation) == generation > newest

\* The fence: a name takes only a newer generation. No earlier plan is needed.
PassesFence(generation, name) == generation > fence[name]

\* The store accepts only the head or a newer commit.
IsNotOlder(commit) == commit >= head

\* Compare-and-swap: the head has not moved since the plan was opened.
SawTheHead(plan) == plan \notin late

\* An atomic plan is enacted at all its names in one step.
IsWhole(plan, names) == plan \in atomic => names = covers[plan]

\* An answer is selected from the name's present addresses.
IsAmong(addresses, new) == new \subseteq addresses

\* The guard never-empty. If all addresses are down, the name thus fails open.
KeepsAnswering(name, new) == new = {} => name \in permitted

\* Failover: a new answer has a healthy address if the name has one.
PrefersHealthy(addresses, new) == new \subseteq down => addresses \subseteq down

\* A name has its own copy of its records, which no cleanup touches.
AfterCleanUp(name, doomed) == answer[name]

-----------------------------------------------------------------------------
(* The parts that the actions share.                                       *)

\* A change gives addresses to some names. It deletes a name by giving it none.
Changes(all) == UNION {[names -> SUBSET Addresses] : names \in SUBSET all \ {{}}}

Draw(generation) == IsNew(generation) /\ newest' = generation

Accept(commit) == IsNotOlder(commit) /\ head' = commit /\ late' = opened'

\* Pools, failure policies and drains choose among the answers that this allows.
MayAnswer(name, addresses, new) ==
    /\ IsAmong(addresses, new)
    /\ new # answer[name] => KeepsAnswering(name, new) /\ PrefersHealthy(addresses, new)

SelectAnswers ==
    /\ answer' \in [Names -> SUBSET Addresses]
    /\ \A name \in Names : MayAnswer(name, wanted'[name], answer'[name])

\* The comparison with the fence and the write are one step.
Write(generation, change) ==
    /\ \A name \in DOMAIN change : PassesFence(generation, name)
    /\ fence' = [name \in DOMAIN change |-> generation] @@ fence
    /\ wanted' = change @@ wanted
    /\ SelectAnswers

-----------------------------------------------------------------------------
(* A planner opens a plan, and may then stall for any time.                *)
\* Step: A planner opens plan {plan}
OpenPlan(plan) ==
    /\ Draw(plan) /\ opened' = opened \cup {plan}
    /\ UNCHANGED <<late, head, planVars, nameVars, worldVars>>

(* A planner seals a plan, which it has opened earlier or opens in this    *)
(* step.  A plan with a commit moves the head.                             *)
\* Step: A planner seals [isAtomic: atomic] plan {plan} [commit: from commit {commit}] with {change}
SealPlan(plan, commit, change, isAtomic) ==
    /\ IF plan \in opened THEN UNCHANGED newest ELSE Draw(plan)
    /\ opened' = opened \ {plan} /\ plans' = plans \cup {plan}
    /\ IF commit = NoCommit THEN late' = late \ {plan} /\ UNCHANGED head
       ELSE SawTheHead(plan) /\ Accept(commit)
    /\ atomic' = IF isAtomic THEN atomic \cup {plan} ELSE atomic
    /\ covers' = [covers EXCEPT ![plan] = DOMAIN change]
    /\ contents' = [contents EXCEPT ![plan] = change @@ Nothing]
    /\ commitOf' = [commitOf EXCEPT ![plan] = commit]
    /\ UNCHANGED <<nameVars, worldVars>>

(* A planner offers a commit that needs no plan, which moves the head too. *)
\* Step: A planner offers commit {commit}
OfferCommit(commit) ==
    /\ UNCHANGED <<newest, opened, planVars, nameVars, worldVars>>
    /\ Accept(commit)

(* An enactor makes a plan live at some of its names, however old that     *)
(* plan is.                                                                *)
\* Step: An enactor enacts plan {plan} at {names}
EnactPlan(plan, names) ==
    /\ plan \in plans /\ names \subseteq covers[plan] /\ IsWhole(plan, names)
    /\ Write(plan, [name \in names |-> contents[plan][name]])
    /\ asOf' = IF commitOf[plan] = NoCommit THEN asOf ELSE [name \in names |-> commitOf[plan]] @@ asOf
    /\ UNCHANGED <<newest, headVars, planVars, worldVars>>

(* An operator puts, rolls back or deletes names without a plan.  The      *)
(* abort of a rollout and the retirement of a name count as such orders.   *)
\* Step: An operator writes {change} as generation {generation}
WriteDirectly(generation, change) ==
    /\ Draw(generation) /\ Write(generation, change)
    /\ UNCHANGED <<headVars, planVars, asOf, worldVars>>

(* An operator changes which names may lose their last address.            *)
\* Step: An operator permits {names} to go empty
Permit(names) ==
    /\ permitted' = names
    /\ UNCHANGED <<newest, headVars, planVars, nameVars, down>>

(* A backend fails or recovers, and the planners report that.              *)
\* Step: Health checks find {failing} down
ReportHealth(failing) ==
    /\ down' = failing
    /\ UNCHANGED <<newest, headVars, planVars, nameVars, permitted>>

(* The store selects the answers again.  That is a failover, and leaves    *)
(* the fences as they are.                                                 *)
\* Step: The store selects the answers again
Refresh ==
    /\ UNCHANGED <<newest, headVars, planVars, fence, wanted, asOf, worldVars>>
    /\ SelectAnswers

(* Cleanup deletes some plans.  They may be open, waiting or live.         *)
\* Step: Cleanup deletes plan {doomed}
CleanUp(doomed) ==
    /\ doomed \subseteq opened \cup plans
    /\ opened' = opened \ doomed /\ late' = late \ doomed
    /\ plans' = plans \ doomed /\ atomic' = atomic \ doomed
    /\ covers' = [plan \in doomed |-> {}] @@ covers
    /\ contents' = [plan \in doomed |-> Nothing] @@ contents
    /\ commitOf' = [plan \in doomed |-> NoCommit] @@ commitOf
    /\ answer' = [name \in Names |-> AfterCleanUp(name, doomed)]
    /\ UNCHANGED <<newest, head, fence, wanted, asOf, worldVars>>

Init ==
    /\ newest = 0 /\ opened = {} /\ late = {} /\ head = NoCommit /\ plans = {} /\ atomic = {}
    /\ covers = [plan \in Generations |-> {}] /\ contents = [plan \in Generations |-> Nothing]
    /\ commitOf = [plan \in Generations |-> NoCommit]
    /\ fence = [name \in Names |-> 0] /\ asOf = [name \in Names |-> NoCommit]
    /\ wanted = Nothing /\ answer = Nothing /\ down = {} /\ permitted = {}

(* The steps of planners, enactors, backends and the store.  A new action  *)
(* belongs here, unless it carries out an operator's order.                *)
AutomaticStep ==
    \/ \E plan \in Generations : OpenPlan(plan)
    \/ \E plan \in Generations, commit \in 0..MaxCommit, change \in Changes(Names), isAtomic \in BOOLEAN :
          SealPlan(plan, commit, change, isAtomic)
    \/ \E commit \in 1..MaxCommit : OfferCommit(commit)
    \/ \E plan \in Generations, names \in SUBSET Names \ {{}} : EnactPlan(plan, names)
    \/ \E failing \in SUBSET Addresses : ReportHealth(failing)
    \/ Refresh
    \/ \E doomed \in SUBSET Generations \ {{}} : CleanUp(doomed)

OperatorStep ==
    \/ \E generation \in Generations, change \in Changes(Names) : WriteDirectly(generation, change)
    \/ \E names \in SUBSET Names : Permit(names)

Next == AutomaticStep \/ OperatorStep

Spec == Init /\ [][Next]_vars

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers == answer

-----------------------------------------------------------------------------
(* The promises.  They speak of what DNS and the API show, and use no      *)
(* rule.                                                                   *)

(* Promise 1, forward only: a name changes only under a newer generation.  *)
ForwardOnly ==
    [][\A name \in Names :
          fence'[name] > fence[name] \/ (fence'[name] = fence[name] /\ wanted'[name] = wanted[name])]_vars

IsPlanned(name) ==
    \E plan \in plans : fence'[name] = plan /\ name \in covers[plan] /\ wanted'[name] = contents[plan][name]

(* For promise 1, a name that is written must get exactly what the plan of *)
(* that generation has for it.  Any other write, such as a rollback, must  *)
(* be newer than all plans.                                                *)
PlannedOrNew ==
    [][\A name \in Names : fence'[name] # fence[name] =>
          IsPlanned(name) \/ \A plan \in opened \cup plans : fence'[name] > plan]_vars

(* For promise 1, only an operator may write without a plan.  So an        *)
(* enactor cannot pass an old plan off as a rollback.                      *)
PlannedOrManual ==
    [][(\E name \in Names : fence'[name] # fence[name] /\ ~IsPlanned(name)) => ~AutomaticStep]_vars

(* For promise 1, DNS must return no address that the name has lost.       *)
NoStaleAddress == \A name \in Names : \A address \in answer[name] : address \in wanted[name]

(* For promise 1, no name may go back to an older commit.                  *)
NoOlderCommit == [][\A name \in Names : asOf'[name] >= asOf[name]]_vars

(* Promise 2, never empty: no name loses its last address without an       *)
(* operator's permission.                                                  *)
NeverEmpty == [][\A name \in Names \ permitted : answer[name] # {} => answer'[name] # {}]_vars

(* For promise 2, only an operator may change the permissions, and no plan *)
(* or write may do so on the side.                                         *)
OnlyOperatorsPermit ==
    [][permitted' # permitted => UNCHANGED <<newest, headVars, planVars, nameVars>> /\ ~AutomaticStep]_vars

(* Promise 3, safe cleanup: deleting plans changes no answer.  That holds  *)
(* for open and sealed plans, and for the desired state too.               *)
SafeCleanup ==
    [][plans \ plans' # {} \/ opened \ (opened' \cup plans') # {} =>
          \A name \in Names : answer'[name] = answer[name] /\ wanted'[name] = wanted[name]]_vars

IsDue(plan) == \A name \in covers[plan] : plan > fence[name] /\ contents[plan][name] # {}

(* Promise 4, no deadlock: a plan that is newer than its names and has     *)
(* addresses for them can go live, whatever has become of earlier plans.   *)
NoDeadlock ==
    \A plan \in plans : IsDue(plan) =>
        ENABLED /\ answer' = [name \in covers[plan] |-> contents[plan][name]] @@ answer
                /\ EnactPlan(plan, covers[plan])

(* For promise 4, a new change needs no earlier plan either.  A plan can   *)
(* be opened and then sealed, and a put can give any name any address.     *)
NoBlockedChange ==
    /\ newest < MaxPlan => ENABLED OpenPlan(newest + 1)
    /\ \A name \in Names, address \in Addresses :
          LET change == name :> {address} IN
          /\ \A plan \in opened \ late, commit \in head..MaxCommit : ENABLED SealPlan(plan, commit, change, FALSE)
          /\ newest < MaxPlan => ENABLED (answer' = change @@ answer /\ WriteDirectly(newest + 1, change))

(* Promise 5, whole plans: an atomic plan goes live at all its names or at *)
(* none.                                                                   *)
WholePlans ==
    [][\A plan \in atomic : \A name, other \in covers[plan] :
          fence[other] # plan /\ fence'[other] = plan => fence'[name] = plan]_vars

(* For promises 1 and 5, a sealed plan must stay as it is until cleanup    *)
(* deletes it.                                                             *)
SealedPlansStay ==
    [][\A plan \in plans \cap plans' :
          /\ plan \in atomic' <=> plan \in atomic
          /\ covers'[plan] = covers[plan] /\ contents'[plan] = contents[plan]
          /\ commitOf'[plan] = commitOf[plan]]_vars

(* No write and no failover may move a name to dead addresses alone while  *)
(* it has a healthy one.                                                   *)
NoDeadAnswer ==
    [][\A name \in Names : answer'[name] # answer[name] /\ wanted'[name] \ down # {} =>
          \E address \in answer'[name] : address \in wanted'[name] \ down]_vars

-----------------------------------------------------------------------------
(* The invariant of the proof for all sizes must be true after every step. *)
(* Its last three lines say that generations and commits have the same     *)
(* order.                                                                  *)
Inductive ==
    /\ newest \in 0..MaxPlan /\ head \in 0..MaxCommit
    /\ opened \subseteq 1..newest /\ late \subseteq opened
    /\ plans \subseteq (1..newest) \ opened /\ atomic \subseteq plans
    /\ covers \in [Generations -> SUBSET Names]
    /\ contents \in [Generations -> [Names -> SUBSET Addresses]]
    /\ commitOf \in [Generations -> 0..head]
    /\ fence \in [Names -> 0..newest] /\ asOf \in [Names -> 0..head]
    /\ wanted \in [Names -> SUBSET Addresses] /\ answer \in [Names -> SUBSET Addresses]
    /\ down \subseteq Addresses /\ permitted \subseteq Names
    /\ NoStaleAddress
    /\ \A plan \in plans : commitOf[plan] # NoCommit =>
          /\ \A older \in plans : older < plan => commitOf[older] <= commitOf[plan]
          /\ \A name \in Names : fence[name] < plan => asOf[name] <= commitOf[plan]
          /\ \A open \in opened \ late : plan < open

-----------------------------------------------------------------------------
(* Only TLC uses the following bounds, to finish within seconds.  The      *)
(* proof covers all changes and all states.                                *)

FewChanges(all) ==
    LET first == CHOOSE name \in all : TRUE
        one   == {CHOOSE address \in Addresses : TRUE}
    IN  {first :> {}, first :> one, first :> Addresses @@ [name \in all |-> one]}

OneThingAtATime ==
    Cardinality(down) + Cardinality(permitted) + Cardinality(atomic) + (IF head = NoCommit THEN 0 ELSE 1) <= 1

OnlyPlainPlans == down = {} /\ permitted = {} /\ atomic = {}
OnePlainPlan   == OnlyPlainPlans /\ Cardinality(opened \cup plans) <= 1
=============================================================================
