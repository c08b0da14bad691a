--------------------------- MODULE HoldfastWithout --------------------------
(***************************************************************************)
(* Holdfast without one of its rules, or with another flaw.  Each          *)
(* configuration puts one of the following definitions in the place of a   *)
(* definition of Holdfast, and must then break a promise.                  *)
(***************************************************************************)
EXTENDS Holdfast

\* These stand in for a rule with one argument or two, and allow everything.
Any1(x)    == TRUE
Any2(x, y) == TRUE

(* As in 2025, a name has its records only while its plan exists.          *)
AnswerFromPlan(name, doomed) == IF fence[name] \in doomed THEN {} ELSE answer[name]

(* As in 2025, a write also needs the plan that was live before.           *)
PassesWithPredecessor(generation, name) == generation > fence[name] /\ fence[name] \in plans \cup {0}

(* The fence protects only the generation of a name, and not its records.  *)
WriteUnfencedRecords(generation, change) ==
    /\ fence' = [name \in {it \in DOMAIN change : generation > fence[it]} |-> generation] @@ fence
    /\ wanted' = change @@ wanted
    /\ SelectAnswers

(* A deleted name forgets its generation, so any plan can bring it back.   *)
WriteAndForget(generation, change) ==
    /\ \A name \in DOMAIN change : PassesFence(generation, name)
    /\ fence' = [name \in DOMAIN change |-> IF change[name] = {} THEN 0 ELSE generation] @@ fence
    /\ wanted' = change @@ wanted
    /\ SelectAnswers

(* An enactor writes the contents of an older plan under the generation of *)
(* its own plan.                                                           *)
\* Step: An enactor enacts plan {plan} at {names}
EnactOldContents(plan, names) ==
    /\ plan \in plans /\ names \subseteq covers[plan]
    /\ \E source \in plans :
          /\ source <= plan /\ names \subseteq covers[source]
          /\ Write(plan, [name \in names |-> contents[source][name]])
    /\ UNCHANGED <<newest, headVars, planVars, asOf, worldVars>>

(* The fence takes a much older generation for one that has wrapped        *)
(* around.                                                                 *)
PassesIfFarBehind(generation, name) == generation > fence[name] \/ generation + 5 < fence[name]

(* A write passes if one of its names passes the fence.                    *)
WriteIfOnePasses(generation, change) ==
    /\ \E name \in DOMAIN change : PassesFence(generation, name)
    /\ fence' = [name \in DOMAIN change |-> generation] @@ fence
    /\ wanted' = change @@ wanted
    /\ SelectAnswers

(* While a backend is down, the permission for one name covers all names.  *)
KeepsAnsweringUnlessDown(name, new) == new = {} => name \in permitted \/ (permitted # {} /\ down # {})

(* An atomic plan leaves out the names at which it comes too late.         *)
IsWholeWhereNewer(plan, names) == plan \in atomic => names = {name \in covers[plan] : plan > fence[name]}

(* Deleting an open plan resets the answers, which undoes a failover.      *)
AnswerAllAfterOpenPlan(name, doomed) ==
    IF doomed \subseteq opened /\ wanted[name] # {} THEN wanted[name] ELSE answer[name]

(* A new plan, a put and a rollback all need the newest plan.              *)
IsNewAfterNewestPlan(generation) == generation > newest /\ newest \in {0} \cup opened \cup plans

(* An enactor enacts its plan.  If the fence refuses that plan, the        *)
(* enactor writes it under a new generation.                               *)
\* Step: An enactor writes plan {plan} at {names}
EnactOrRetry(plan, names) ==
    /\ plan \in plans /\ names \subseteq covers[plan] /\ IsWhole(plan, names)
    /\ LET change == [name \in names |-> contents[plan][name]] IN
       IF \E name \in names : plan < fence[name]
       THEN newest < MaxPlan /\ Draw(newest + 1) /\ Write(newest + 1, change)
       ELSE UNCHANGED newest /\ Write(plan, change)
    /\ UNCHANGED <<headVars, planVars, asOf, worldVars>>

(* A planner seals a plan, and so permits what that plan would empty.      *)
\* Step: A planner seals [isAtomic: atomic] plan {plan} [commit: from commit {commit}] with {change}
SealAndPermit(plan, commit, change, isAtomic) ==
    /\ IF plan \in opened THEN UNCHANGED newest ELSE Draw(plan)
    /\ opened' = opened \ {plan} /\ plans' = plans \cup {plan}
    /\ IF commit = NoCommit THEN late' = late \ {plan} /\ UNCHANGED head
       ELSE SawTheHead(plan) /\ Accept(commit)
    /\ atomic' = IF isAtomic THEN atomic \cup {plan} ELSE atomic
    /\ covers' = [covers EXCEPT ![plan] = DOMAIN change]
    /\ contents' = [contents EXCEPT ![plan] = change @@ Nothing]
    /\ commitOf' = [commitOf EXCEPT ![plan] = commit]
    /\ permitted' = permitted \cup {name \in DOMAIN change : change[name] = {}}
    /\ UNCHANGED <<nameVars, down>>

\* CleanUp without its effects on `late` and `atomic`.
DeletePlans(doomed) ==
    /\ doomed \subseteq opened \cup plans
    /\ opened' = opened \ doomed /\ plans' = plans \ doomed
    /\ covers' = [plan \in doomed |-> {}] @@ covers
    /\ contents' = [plan \in doomed |-> Nothing] @@ contents
    /\ commitOf' = [plan \in doomed |-> NoCommit] @@ commitOf
    /\ UNCHANGED <<newest, head, nameVars, worldVars>>

(* Cleanup deletes some plans, and forgets which of the others are late.   *)
\* Step: Cleanup deletes plan {doomed}
CleanUpAndForgetLate(doomed) == DeletePlans(doomed) /\ late' = {} /\ atomic' = atomic \ doomed

(* Cleanup deletes some plans, and forgets which of the others are atomic. *)
\* Step: Cleanup deletes plan {doomed}
CleanUpAndForgetAtomic(doomed) == DeletePlans(doomed) /\ late' = late \ doomed /\ atomic' = {}
=============================================================================
