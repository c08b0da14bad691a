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
EnactOldContents(plan, names) ==
    /\ plan \in plans /\ names \subseteq covers[plan]
    /\ \E source \in plans :
          /\ source <= plan /\ names \subseteq covers[source]
          /\ Write(plan, [name \in names |-> contents[source][name]])
    /\ UNCHANGED <<newest, headVars, planVars, asOf, worldVars>>
=============================================================================
