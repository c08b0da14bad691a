----------------------------- MODULE StoredPools ----------------------------
(***************************************************************************)
(* A name of release 0.2.0 after the upgrade.  It has the stored pools of  *)
(* "usual", but no routing policy, so the store cannot fail it over.  Its  *)
(* files want "moved", and a guard or a stage may hold that edit for any   *)
(* time.  Meanwhile a refresh defines what is live, with the check of the  *)
(* waiting plan.                                                           *)
(***************************************************************************)
EXTENDS Selection

CONSTANT Backends    \* the addresses that get health states

VARIABLES
    health,          \* the health states under the check of the plan
    edit,            \* "unplanned", "waiting", "overtaken" or "live"
    has,             \* "stored pools", or a routing policy: "no check", "what is live" or "the edit"
    answer

vars == <<health, edit, has, answer>>

Facts    == [health |-> health, old |-> {}, drain |-> [a \in Addresses |-> NoDrain]]
Passing  == Members("usual") \cap With(Facts, "up")
HasCheck == has \in {"what is live", "the edit"}
IsListed == UndefinedIsListed /\ ~HasCheck

(* An edit may bring a check that only its new backends pass.              *)
NextDefinition ==
    IF HasCheck \/ edit # "waiting" \/ ~LiveIsDefined THEN has
    ELSE IF CheckIsTried => Passing # {} THEN "what is live"
    ELSE "no check"

Selected ==
    IF ~HasCheck THEN answer
    ELSE Select(IF has = "what is live" /\ ValuesAreStored THEN "usual" ELSE "moved", Facts, answer, AllIn(answer))

IsDue == NextDefinition # has \/ Selected # answer

(* The upgraded planner seals the plan with the edit.                      *)
Plan == edit = "unplanned" /\ edit' = "waiting" /\ UNCHANGED <<health, has, answer>>

(* The planners agree that a backend is up or down.                        *)
SetVerdict(a, verdict) ==
    /\ edit = "waiting" /\ health[a] # verdict
    /\ health' = [health EXCEPT ![a] = verdict]
    /\ UNCHANGED <<edit, has, answer>>

(* The leader defines the name, or else lets its answer follow the facts.  *)
Refresh ==
    /\ IsDue /\ has' = NextDefinition
    /\ answer' = IF has' = has THEN Selected ELSE answer
    /\ edit' = IF has' = has \/ DefiningKeepsFence THEN edit ELSE "overtaken"
    /\ UNCHANGED health

(* The edit goes live.                                                     *)
EnactPlan ==
    /\ edit = "waiting" /\ edit' = "live"
    /\ has' = "the edit" /\ answer' = Whole("moved")
    /\ UNCHANGED health

Init ==
    /\ health = [a \in Addresses |-> IF a \in Members("moved") THEN "up" ELSE "unchecked"]
    /\ edit = "unplanned" /\ has = "stored pools" /\ answer = Whole("usual")

Next == Plan \/ Refresh \/ EnactPlan \/ \E a \in Backends, verdict \in {"up", "down"} : SetVerdict(a, verdict)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Once no refresh is due, a name with a healthy backend must answer with  *)
(* no dead one.  A name that cannot fail over must be listed as unchecked. *)
FailsOverOrIsListed ==
    /\ ~IsDue /\ Passing # {} => AllIn(answer) \cap With(Facts, "down") = {}
    /\ HasCheck \/ IsListed

(* No address of the edit may be in the answer while the edit waits.       *)
WaitingEditStaysOut == edit = "waiting" => AllIn(answer) \subseteq Members("usual")

(* The edit must wait until it goes live.                                  *)
EditStillWaits == [][edit = "waiting" => edit' \in {"waiting", "live"}]_vars

(* A waiting edit must not give the name a check that all its backends     *)
(* fail.                                                                   *)
NoWrongCheck == [][has' = "what is live" /\ has' # has => Members("usual") \ With(Facts, "down") # {}]_vars

-----------------------------------------------------------------------------
(* For the comparison with the code. *)

Compared == [has |-> has, answer |-> answer, isListed |-> IsListed, isDue |-> IsDue]

SendsRefresh == TRUE
=============================================================================
