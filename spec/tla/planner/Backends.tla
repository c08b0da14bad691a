------------------------------- MODULE Backends -------------------------------
(***************************************************************************)
(* Several planners check the health of one backend.  Its address leaves   *)
(* the answer only while most of the reports that have not expired say     *)
(* that it is down.  Any caller may report, but a report counts only if    *)
(* its caller plans in the zone.  Each caller has one vote, which follows  *)
(* the majority of its planners.                                           *)
(*                                                                         *)
(* A planner first gets the generation of its plan, and then reads the     *)
(* reports.  So a slow plan cannot undo another planner's reaction to a    *)
(* newer report.                                                           *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC, Rules

CONSTANTS
    Planners,
    Strangers,    \* planners whose callers plan in other zones only
    Twins,        \* planners that one caller runs
    MaxChanges,   \* how often the reports change
    MaxPlans      \* how many plans are opened

VARIABLES
    reports,      \* by planner: "up", "down", or "none" where no report counts
    changes,      \* how often the reports have changed: a witness
    drawn,        \* the last generation
    plans,        \* by planner: the plan that it makes
    live          \* the plan that answers

vars == <<reports, changes, drawn, plans, live>>

Reporting == {p \in Planners : reports[p] # "none"}
SayDown   == {p \in Planners : reports[p] = "down"}

Most(some, all) == 2 * Cardinality(some) > Cardinality(all)

\* A caller is the set of its planners.
Caller(p) == IF p \in Twins THEN Twins ELSE {p}

(* The promise: most of the callers that plan in the zone report the       *)
(* backend down.                                                           *)
Rightful ==
    LET voters == Reporting \ Strangers
        callers == {Caller(p) : p \in voters}
    IN  Most({c \in callers : Most(c \cap voters \cap SayDown, c \cap voters)}, callers)

(* The count that the state machine makes.                                 *)
IsDown ==
    LET voters  == IF ZonePlanners THEN Reporting \ Strangers ELSE Reporting
        callers == {IF OneVote THEN Caller(p) ELSE {p} : p \in voters}
    IN  Most({c \in callers : Most(c \cap voters \cap SayDown, c \cap voters)}, callers)

(* In a plan, `down` means that it leaves the backend out, and `most` that *)
(* a majority reported it down when the planner read the reports.          *)
(* `opened` and `at` are the numbers of changes of the reports when the    *)
(* plan got its generation, and when the planner read them.                *)
NoPlan == [generation |-> 0, opened |-> 0,
           read |-> FALSE, down |-> FALSE, most |-> FALSE, at |-> 0]

-----------------------------------------------------------------------------
Changes(p, health) ==
    /\ reports[p] # health
    /\ changes < MaxChanges
    /\ reports' = [reports EXCEPT ![p] = health]
    /\ changes' = changes + 1
    /\ UNCHANGED <<drawn, plans, live>>

(* A planner reports the backend as up or down.                            *)
ReportBackends(p, health) ==
    /\ health \in {"up", "down"}
    /\ Changes(p, health)

(* The report of a planner expires.                                        *)
ReportExpires(p) ==
    /\ p \in Reporting
    /\ Changes(p, "none")

(* A planner opens a plan and gets the next generation.                    *)
OpenPlan(p) ==
    /\ p \notin Strangers
    /\ plans[p].generation = 0
    /\ DrawFirst \/ plans[p].read
    /\ drawn < MaxPlans
    /\ drawn' = drawn + 1
    /\ plans' = [plans EXCEPT ![p].generation = drawn + 1, ![p].opened = changes]
    /\ UNCHANGED <<reports, changes, live>>

(* A planner reads the reports, and decides whether its plan leaves the    *)
(* backend out.                                                            *)
ReadReports(p) ==
    /\ p \notin Strangers
    /\ ~plans[p].read
    /\ DrawFirst => plans[p].generation # 0
    /\ p \in Reporting
    /\ plans' = [plans EXCEPT ![p] =
          [@ EXCEPT !.read = TRUE,
                    !.down = IF MostDecide THEN IsDown ELSE reports[p] = "down",
                    !.most = Rightful,
                    !.at   = changes]]
    /\ UNCHANGED <<reports, changes, drawn, live>>

(* A plan is enacted, and goes live if it is newer than the live one.      *)
EnactPlan(p) ==
    /\ plans[p].generation # 0
    /\ plans[p].read
    /\ live' = IF plans[p].generation > live.generation THEN plans[p] ELSE live
    /\ plans' = [plans EXCEPT ![p] = NoPlan]
    /\ UNCHANGED <<reports, changes, drawn>>

Init ==
    /\ reports = [p \in Planners |-> "none"]
    /\ changes = 0
    /\ drawn = 0
    /\ plans = [p \in Planners |-> NoPlan]
    /\ live = NoPlan

Reports ==
    \/ \E p \in Planners, health \in {"up", "down"} : ReportBackends(p, health)
    \/ \E p \in Planners : ReportExpires(p)

Next ==
    \/ Reports
    \/ \E p \in Planners : OpenPlan(p)
    \/ \E p \in Planners : ReadReports(p)
    \/ \E p \in Planners : EnactPlan(p)

Spec == Init /\ [][Next]_vars

(* For the comparison with the state machine.                              *)
CommandsSpec == Init /\ [][Reports]_vars

Symmetry == Permutations(Planners \ (Strangers \cup Twins)) \cup Permutations(Strangers)
            \cup Permutations(Twins)

-----------------------------------------------------------------------------
TypeOK ==
    /\ reports \in [Planners -> {"none", "up", "down"}]
    /\ changes \in 0..MaxChanges
    /\ drawn \in 0..MaxPlans
    /\ live.generation \in 0..drawn

(* An address may leave the answer only if most callers that plan in the   *)
(* zone report it down.  Neither a single planner with a bad connection    *)
(* nor the planner of another zone can remove it, under however many names *)
(* it reports.                                                             *)
GoneOnlyIfMostSayDown == live.down => live.most

(* A plan that replaces the live one must be based on reports that are at  *)
(* least as new as those that existed when the live plan was opened.       *)
NeverOlderReports == [][live' # live => live'.at >= live.opened]_vars

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* The backend has left the answer.                                        *)
NeverGone == ~live.down

(* One planner reports the backend down, but is outvoted.                  *)
NoneOutvoted == SayDown # {} => IsDown \/ live.generation = 0
=============================================================================
