----------------------------- MODULE CoreWithout ----------------------------
(***************************************************************************)
(* Core with one of its four changes taken back.  Each configuration puts  *)
(* one of the following definitions in the place of a definition of Core,  *)
(* and must then break a promise.                                          *)
(***************************************************************************)
EXTENDS Core

(* Without change 1, an endpoint has its records only while its active     *)
(* plan exists.                                                            *)
AnswerFromPlan(e) == IF active[e] \in plans THEN records[e] ELSE {}

(* Without change 2, the write does not compare the plans.                 *)
WriteAnyPlan(n, e) == TRUE

(* Without change 3, the write accepts any addresses.                      *)
AcceptAnyAddresses(e, addresses) == TRUE

(* Without change 4, the write also needs the plan that was active before. *)
WriteWithRollbackRecord(n, e) == enactors[n] > active[e] /\ active[e] \in plans \cup {0}
=============================================================================
