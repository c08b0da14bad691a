------------------------------- MODULE Backends -------------------------------
(***************************************************************************)
(* The majority among planners that check one backend.  Its address leaves *)
(* the answer only while most of them say that it is down.  Any principal  *)
(* may report, but a report counts only if its principal plans in the      *)
(* zone.  Each principal has one vote, which follows the majority of its   *)
(* planners.                                                               *)
(*                                                                         *)
(* Here a vote ends with its report, as in the formats without health      *)
(* states.  Verdicts.tla describes when stored votes begin and end.        *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC, Rules

CONSTANTS
    Planners,
    Strangers,    \* planners whose principals plan in other zones only
    Twins          \* planners that one principal runs

VARIABLES
    reports,       \* by planner: "up", "down", or "none" where no report counts
    gone,          \* whether the backend has left the answer
    most           \* whether most reported it down at the last refresh: a witness

vars == <<reports, gone, most>>

Reporting == {p \in Planners : reports[p] # "none"}
SayDown   == {p \in Planners : reports[p] = "down"}

Most(some, all) == 2 * Cardinality(some) > Cardinality(all)

\* A principal is the set of its planners.
Caller(p) == IF p \in Twins THEN Twins ELSE {p}

(* The promise: most of the principals that plan in the zone report the    *)
(* backend down.                                                           *)
Rightful ==
    LET voters == Reporting \ Strangers
        callers == {Caller(p) : p \in voters}
    IN  Most({c \in callers : Most(c \cap voters \cap SayDown, c \cap voters)}, callers)

(* The count that the state machine makes.                                 *)
IsDown ==
    LET voters  == IF ZonePlanners THEN Reporting \ Strangers ELSE Reporting
        callers == {IF OneVote THEN Caller(p) ELSE {p} : p \in voters}
        against == {c \in callers : Most(c \cap voters \cap SayDown, c \cap voters)}
    IN  IF MostDecide THEN Most(against, callers) ELSE against # {}

-----------------------------------------------------------------------------
Changes(p, health) ==
    /\ reports[p] # health
    /\ reports' = [reports EXCEPT ![p] = health]
    /\ UNCHANGED <<gone, most>>

(* A planner reports the backend as up or down.                            *)
ReportBackends(p, health) ==
    /\ health \in {"up", "down"}
    /\ Changes(p, health)

(* The report of a planner expires.                                        *)
ReportExpires(p) ==
    /\ p \in Reporting
    /\ Changes(p, "none")

(* The store selects the answer again.                                     *)
Refresh == gone # IsDown /\ gone' = IsDown /\ most' = Rightful /\ UNCHANGED reports

Init == reports = [p \in Planners |-> "none"] /\ gone = FALSE /\ most = FALSE

Reports ==
    \/ \E p \in Planners, health \in {"up", "down"} : ReportBackends(p, health)
    \/ \E p \in Planners : ReportExpires(p)

Next == Reports \/ Refresh

Spec == Init /\ [][Next]_vars

(* For the comparison with the state machine.                              *)
CommandsSpec == Init /\ [][Reports]_vars
Compared     == [reports |-> reports, isDown |-> IsDown]

-----------------------------------------------------------------------------
TypeOK ==
    /\ reports \in [Planners -> {"none", "up", "down"}]
    /\ gone \in BOOLEAN

(* An address may leave the answer only if most principals that plan in    *)
(* the zone report it down.  Neither a single planner with a bad           *)
(* connection nor the planner of another zone can remove it, under however *)
(* many names it reports.                                                  *)
GoneOnlyIfMostSayDown == gone => most

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* The backend has left the answer.                                        *)
NeverGone == ~gone

(* One planner reports the backend down, but is outvoted.                  *)
NoneOutvoted == SayDown # {} => IsDown
=============================================================================
