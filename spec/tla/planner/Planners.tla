------------------------------- MODULE Planners -------------------------------
(***************************************************************************)
(* Planners report their zones to the store.  The report of a planner that *)
(* has fallen silent raises an alert.  It stays until another planner has  *)
(* all its zones or an operator removes it, so that no zone loses its      *)
(* planner unnoticed.                                                      *)
(***************************************************************************)
EXTENDS Rules

CONSTANTS Planners, Zones

VARIABLES
    reports,      \* planner -> the zones in its last report
    silent,       \* the planners whose last report is too old
    planned       \* the zones that were reported, and that nobody has given
                  \* up on purpose since: a witness

vars == <<reports, silent, planned>>

Restrict(f, keys) == [key \in keys |-> f[key]]

ZonesOf(p) == IF p \in DOMAIN reports THEN reports[p] ELSE {}

(* A planner reports its zones.  A zone is missing from its next report if *)
(* the files of that zone were removed.                                    *)
ReportPlanner(p, zones) ==
    LET replaced == {q \in silent \ {p} : SilentReportsStay => reports[q] \subseteq zones}
    IN  /\ reports' = [q \in (DOMAIN reports \ replaced) \cup {p} |->
                          IF q = p THEN zones ELSE reports[q]]
        /\ silent' = silent \ (replaced \cup {p})
        /\ planned' = (planned \ ZonesOf(p)) \cup zones

(* An operator removes the report of a planner.                            *)
ForgetPlanner(p) ==
    /\ p \in DOMAIN reports
    /\ reports' = Restrict(reports, DOMAIN reports \ {p})
    /\ silent' = silent \ {p}
    /\ planned' = planned \ reports[p]

(* A planner stops reporting.                                              *)
FallSilent(p) ==
    /\ p \in DOMAIN reports \ silent
    /\ silent' = silent \cup {p}
    /\ UNCHANGED <<reports, planned>>

Init == reports = <<>> /\ silent = {} /\ planned = {}

Next ==
    \/ \E p \in Planners, zones \in SUBSET Zones : ReportPlanner(p, zones)
    \/ \E p \in Planners : ForgetPlanner(p)
    \/ \E p \in Planners : FallSilent(p)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Every planned zone must be in the report of a running planner, or in    *)
(* that of a silent planner, which raises the alert.                       *)
NoZoneIsLostUnnoticed == \A zone \in planned : \E p \in DOMAIN reports : zone \in reports[p]
=============================================================================
