--------------------------- MODULE CoreRefinement ---------------------------
(***************************************************************************)
(* Store refines Core: each run of the store, with clients that send any   *)
(* command at any time, is a run of Core.                                  *)
(*                                                                         *)
(* The store does not see enactors, and it carries out a put or a rollback *)
(* in one step, for which Core needs a plan and a pass.  So this module    *)
(* adds two variables, and steps that change only them.  These steps can   *)
(* be inserted before any command, and therefore exclude no run of the     *)
(* store.                                                                  *)
(*                                                                         *)
(* The commands here are those of plans, puts, rollbacks and cleanup.      *)
(* Core has no overrides, so the commands that empty a name on purpose are *)
(* left out.  AnyCaller_answers checks those against Answers.              *)
(***************************************************************************)
EXTENDS AnyCaller

VARIABLES
    carried,    \* the generation that the client of the next write holds, or 0
    direct      \* the generations of puts and rollbacks, which are plans in Core

added == <<carried, direct>>

(* Whether a put or a rollback has been announced, and has not happened    *)
(* yet.                                                                    *)
IsAnnounced == lastGeneration + 1 \in direct

(* A client announces a put or a rollback.  In Core, a plan is proposed.   *)
Announce ==
    /\ Store!CanDraw /\ ~IsAnnounced
    /\ direct' = direct \cup {lastGeneration + 1}
    /\ UNCHANGED <<vars, carried>>

(* A client takes the generation that it will write.  In Core, a pass      *)
(* starts.                                                                 *)
Take(g) ==
    /\ carried = 0
    /\ IF IsAnnounced THEN g = lastGeneration + 1 ELSE g \in Sealed
    /\ carried' = g
    /\ UNCHANGED <<vars, direct>>

(* The client lets go of its generation.  In Core, the pass ends.          *)
Drop == carried # 0 /\ carried' = 0 /\ UNCHANGED <<vars, direct>>

(* The store enacts a plan.  In Core, the plan is installed.               *)
Enact(es, mode) == ~IsAnnounced /\ EnactPlan(carried, es, mode) /\ UNCHANGED added

(* The store carries out a put or a rollback.  In Core, its plan is        *)
(* installed.                                                              *)
Write(e) ==
    /\ carried = lastGeneration + 1
    /\ PutRecordSets(e) \/ \E to \in Generations : RollBack(e, to)
    /\ UNCHANGED added

(* The store carries out a command that changes no name.  In Core, a plan  *)
(* is proposed, plans are deleted, or nothing happens.                     *)
Other == carried = 0 /\ ~IsAnnounced /\ (Planning \/ CleaningUp) /\ UNCHANGED added

RefiningSpec ==
    /\ Init /\ carried = 0 /\ direct = {}
    /\ [][\/ Announce \/ Drop \/ Other
          \/ \E g \in Generations : Take(g)
          \/ \E es \in SUBSET Endpoints, mode \in Modes : Enact(es, mode)
          \/ \E e \in Endpoints : Write(e)]_<<vars, added>>

-----------------------------------------------------------------------------
(* The state of the store as a state of Core.  Each content stands for one *)
(* address.                                                                *)
Core == INSTANCE Core WITH
    Enactors  <- {"caller"},
    Addresses <- Generations,
    MaxPlan   <- MaxGeneration,
    newest    <- IF IsAnnounced THEN lastGeneration + 1 ELSE lastGeneration,
    plans     <- Open \cup Sealed \cup direct,
    active    <- [e \in Endpoints |-> LiveGeneration(e)],
    records   <- [e \in Endpoints |-> {Answer(e)} \ {NoAddress}],
    enactors  <- [n \in {"caller"} |-> carried],
    answered  <- owed

(* Every step of the store must be a step of Core, or change nothing that  *)
(* Core has.                                                               *)
RefinesCore == Core!Spec
=============================================================================
