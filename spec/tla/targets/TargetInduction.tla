--------------------------- MODULE TargetInduction ---------------------------
(***************************************************************************)
(* This module shows that an external provider never goes back or empty,   *)
(* however long enactors push to it.  TLC takes one step from every state  *)
(* that satisfies Inductive.                                               *)
(***************************************************************************)
EXTENDS OutsideTargets

(* The content of a plan does not matter here, only the names that it      *)
(* covers.                                                                 *)
AnyPlan(statuses) ==
    [status : statuses, content : UNION {[es -> {NoAddress}] : es \in SUBSET Endpoints}]

(* Any state of the store in which plans are written and nothing is live.  *)
AnyStore ==
    /\ lastGeneration \in 0..MaxGeneration
    /\ plans \in [1..lastGeneration -> AnyPlan({"open", "sealed"})]
    /\ endpoints = <<>>
    /\ zone = [exists |-> TRUE, floor |-> 0]
    /\ frozen = {} /\ frozenByUndo = {} /\ rejections = {}
    /\ guards = <<>> /\ historyLimit = HistoryLength
    /\ lastOverride = 0 /\ overrides = <<>>
    /\ claims = {}

AnyHeld ==
    held \in {<<>>} \cup
        UNION {[{TheTarget} -> [es -> Generations]] : es \in SUBSET Endpoints}

AnyTarget ==
    target \in [Endpoints -> [generation : 0..MaxGeneration, content : Contents, token : {0}]]

AnyMail == mail \in {ms \in SUBSET Messages : Cardinality(ms) <= MaxMail}

AnyWork ==
    {Idle, Down}
    \cup {Walking(g, left) : g \in Generations, left \in SUBSET Endpoints \ {{}}}
    \cup {Waiting(g, left, e, x) : g \in Generations, left \in SUBSET Endpoints \ {{}},
                                   e \in Endpoints, x \in [Endpoints -> 0..MaxGeneration]}
    \cup {Telling(g, left, e) : g \in Generations, left \in SUBSET Endpoints \ {{}},
                                e \in Endpoints}

AnyEnactors == enactors \in [Enactors -> AnyWork]

-----------------------------------------------------------------------------
TargetFits == \A e \in Endpoints :
    mostHeld[e] = target[e].generation /\ target[e].content = target[e].generation

(* An update expects a marker that is older than its plan.  So if the      *)
(* target still has that marker, the update brings a newer generation.     *)
UpdatesGoForward == \A m \in Updates : m.expects[m.endpoint] < m.plan

(* No report names a newer generation than the target has held.            *)
ReportsAreTrue  == \A m \in Reports : m.plan <= mostHeld[m.endpoint]
BeliefsAreTrue  == \A e \in Endpoints : Reported(e) <= mostHeld[e]
TellersSpeakTrue ==
    \A n \in Enactors : enactors[n].doing = "telling" =>
        enactors[n].plan <= mostHeld[enactors[n].endpoint]

(* The invariant must be true again after every step.                      *)
Inductive ==
    TargetFits /\ UpdatesGoForward /\ ReportsAreTrue /\ BeliefsAreTrue /\ TellersSpeakTrue

(* This is the invariant without its part about updates on their way, and  *)
(* one step can break it.                                                  *)
WithoutUpdates == TargetFits /\ ReportsAreTrue /\ BeliefsAreTrue /\ TellersSpeakTrue

(* This is the invariant without its part about enactors that are about to *)
(* report, and one step can break it.                                      *)
WithoutTellers == TargetFits /\ UpdatesGoForward /\ ReportsAreTrue /\ BeliefsAreTrue

-----------------------------------------------------------------------------
Start ==
    /\ AnyStore
    /\ AnyTarget
    /\ mostHeld \in [Endpoints -> 0..MaxGeneration] /\ TargetFits
    /\ AnyHeld /\ BeliefsAreTrue
    /\ AnyMail /\ ReportsAreTrue
    /\ AnyEnactors

StartInductive      == Start /\ UpdatesGoForward /\ TellersSpeakTrue
StartWithoutUpdates == Start /\ TellersSpeakTrue
StartWithoutTellers == Start /\ UpdatesGoForward

Next == Planners \/ Fleet \/ Network

JustOneStep == TLCGet("level") <= 0

(* The promises, which must follow from Inductive.                         *)
Promised == TargetForwardOnly /\ TargetNeverEmpty /\ TargetIsWhole /\ StoreBelievesNoMore
=============================================================================
