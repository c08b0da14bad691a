-------------------------- MODULE WantedRefinement --------------------------
(***************************************************************************)
(* Wanted refines Holdfast.  A name of Wanted is several names of          *)
(* Holdfast, which have the same fence: its TXT record, and its addresses  *)
(* for each kind of client.  An ALIAS has the desired state and the fence  *)
(* of its target, and an answer of its own.                                *)
(*                                                                         *)
(* An address is down if its health state says so, or if a forced drain    *)
(* covers it.  No plan has a commit, because Wanted has one planner.       *)
(***************************************************************************)
EXTENDS Wanted

VARIABLE front

Parts == (Own \X {"TXT"}) \cup (Names \X Clients)

(* TLC cannot mix numbers and strings in a set, so a text gets a number.   *)
Texts == "none" :> 6 @@ "static" :> 7 @@ "text 1" :> 8 @@ "text 2" :> 9

(* The failovers draw generations too.  If MaxPlan is too low, the check   *)
(* fails.                                                                  *)
R == INSTANCE Refinement WITH
    Names <- Parts, Addresses <- 1..9, MaxPlan <- 5 * MaxDisturbances, MaxCommit <- 0

Target(part) == IF part[1] = "alias" THEN "a" ELSE part[1]

(* A name without addresses has those of the wildcard.  A name that fails  *)
(* closed never uses its default answer.                                   *)
AddressesOf(definition) ==
    IF definition = "none" THEN Values("static")
    ELSE IF Policy(definition) = "fail-closed" THEN Members(definition) ELSE Values(definition)

ValuesAt(part, entry) == IF part[2] = "TXT" THEN {Texts[entry.TXT]} ELSE AddressesOf(entry.A)

ChangeOf(entries) ==
    [part \in {it \in Parts : /\ Target(it) \in DOMAIN entries
                              /\ it[2] = "TXT" => entries[Target(it)].TXT # "kept"} |->
        ValuesAt(part, entries[Target(part)])]

AnswerAt(part) ==
    LET wanted == live[Target(part)].wanted
    IN  IF part[2] = "TXT" \/ wanted.A = "none" THEN ValuesAt(part, wanted) ELSE Served(part[1])[part[2]]

Shown ==
    LET existing == {plans[p] : p \in {q \in DOMAIN plans : plans[q].entries # <<>>}} IN
    [sealed  |-> [g \in {plan.generation : plan \in existing} |->
                     R!Plan(0, ChangeOf((CHOOSE plan \in existing : plan.generation = g).entries), FALSE)],
     written |-> [part \in Parts |-> live[Target(part)].fence],
     wanted  |-> [part \in Parts |-> ValuesAt(part, live[Target(part)].wanted)],
     answer  |-> [part \in Parts |-> AnswerAt(part)],
     down    |-> With(facts, "down") \cup Drained(facts, Forced)]

(* Wanted assumes the permission that the policy fail-closed needs.        *)
Permitted == If(Policy(Start) = "fail-closed", Parts)

(* Wanted takes any of its steps.                                          *)
StepOfWanted == Next /\ R!Follow(Shown')

RefiningSpec == Init /\ R!Begin(Shown, Permitted) /\ [][StepOfWanted]_<<vars, front>>

(* Every step must be a step of Holdfast, or change nothing that Holdfast  *)
(* has.  Only a disturbance may write without a plan.                      *)
RefinesHoldfast == R!IsStart /\ [][R!IsStep(disturbed' # disturbed)]_front

\* One _bug_ configuration puts this in the place of Permitted.
NonePermitted == {}

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* Holdfast has seen the failover of an ALIAS, without any write.          *)
NoAliasFailsOver == ~(front.newest = 0 /\ front.answer["alias", "others"] # Whole(Start)["others"])

(* Holdfast has enacted a plan that is older than a failover of the same   *)
(* name.                                                                   *)
NoPlanPassesFailOver ==
    ~(/\ front.fence["a", "others"] \in DOMAIN front.sealed
      /\ live["a"].generation > front.fence["a", "others"] + 1)

(* Holdfast has made the first addresses live again, by a direct write.    *)
NoUndoIsWritten ==
    ~(/\ live["a"].history # <<>> /\ front.wanted["a", "others"] = Values(Start)
      /\ front.fence["a", "others"] \notin {0} \cup DOMAIN front.sealed)

(* Holdfast has deleted the plan that is live at a name.                   *)
NoLivePlanIsDeleted ==
    \A p \in DOMAIN plans : plans[p].generation = front.fence["a", "others"] => plans[p].generation \in DOMAIN front.sealed
=============================================================================
