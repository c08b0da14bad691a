--------------------------- MODULE ClaimsInduction ---------------------------
(***************************************************************************)
(* This module shows that cleanup spares a plan on its way to a target,    *)
(* however long that takes.  TLC takes one step from every state that      *)
(* satisfies Inductive.                                                    *)
(***************************************************************************)
EXTENDS Claims

(* The invariant for pushing to a target, on which this one builds.        *)
Pushed == INSTANCE TargetInduction

AnyStore ==
    /\ lastGeneration \in 0..MaxGeneration
    /\ plans \in [1..lastGeneration -> Pushed!AnyPlan({"open", "sealed", "cleaned"})]
    /\ endpoints = <<>>
    /\ zone = [exists |-> TRUE, floor |-> 0]
    /\ frozen = {} /\ frozenByUndo = {} /\ rejections = {}
    /\ guards = <<>> /\ historyLimit = HistoryLength
    /\ lastOverride = 0 /\ overrides = <<>>

-----------------------------------------------------------------------------
PlansFit ==
    \A g \in DOMAIN plans :
        /\ plans[g].status = "sealed" => Covers(g) # {}
        /\ plans[g].status = "cleaned" => Covers(g) = {}

ClaimedIsThere == Claimed \subseteq Sealed /\ (claims # {} => TheTarget \in DOMAIN held)

(* Every use of a plan happens under a claim, or under one that has        *)
(* expired.                                                                *)
Accounted(g) == g \in Claimed \cup lapsed

TargetIsAccounted ==
    \A e \in Endpoints : target[e].generation # 0 => Accounted(target[e].generation)
MailIsAccounted   == \A m \in mail : Accounted(m.plan)
WorkIsAccounted   == \A n \in Enactors : Works(n) => Accounted(enactors[n].plan)

(* The invariant must be true again after every step.                      *)
Inductive ==
    /\ Pushed!Inductive
    /\ PlansFit /\ ClaimedIsThere /\ ReportedIsThere
    /\ TargetIsAccounted /\ MailIsAccounted /\ WorkIsAccounted

(* This is the invariant without its part about updates on their way, and  *)
(* one step can break it.                                                  *)
WithoutMail ==
    /\ Pushed!Inductive
    /\ PlansFit /\ ClaimedIsThere /\ ReportedIsThere
    /\ TargetIsAccounted /\ WorkIsAccounted

-----------------------------------------------------------------------------
Start ==
    /\ AnyStore /\ PlansFit
    /\ Pushed!AnyHeld /\ ReportedIsThere
    /\ claims \in SUBSET ({TheTarget} \X Generations) /\ ClaimedIsThere
    /\ lapsed \in SUBSET (1..lastGeneration)
    /\ Pushed!AnyTarget /\ TargetIsAccounted
    /\ mostHeld \in [Endpoints -> 0..MaxGeneration] /\ Pushed!TargetFits
    /\ Pushed!BeliefsAreTrue
    /\ Pushed!AnyMail /\ Pushed!UpdatesGoForward /\ Pushed!ReportsAreTrue
    /\ Pushed!AnyEnactors /\ Pushed!TellersSpeakTrue /\ WorkIsAccounted

StartInductive == Start /\ MailIsAccounted

JustOneStep == TLCGet("level") <= 0

(* The promises, which must follow from Inductive.                         *)
Promised == InFlightIsThere /\ PushedIsThere /\ ReportedIsThere
=============================================================================
