------------------------------- MODULE RollOut -------------------------------
(***************************************************************************)
(* Staged (canary) rollouts in one zone.  Stage 2 allows one change more   *)
(* than stage 1, and the last stage allows any number.                     *)
(*                                                                         *)
(* Version v of the plan files gives every name a pool of two addresses,   *)
(* 10v + 1 and 10v + 2.  Version 1 is live, and version 2 has just been    *)
(* written.  Enactors write any plan at any time, and deliver a gate       *)
(* result late and repeatedly.  Edits, failovers, manual changes, aborts   *)
(* and new gates are the disturbances, of which a model has a limited      *)
(* number.                                                                 *)
(*                                                                         *)
(* The names here have pools but no routing policies, and a failover is a  *)
(* plan, as with planners of earlier releases.  Wanted.tla has the stages  *)
(* for names with routing policies, but no late gate results.              *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC, Rules

CONSTANTS
    Names,
    FirstRoom,       \* the changes that fit into stage 1
    MaxDisturbances,
    MaxGeneration    \* a bound that no behaviour reaches.  A disturbance may draw two
                     \* generations, so it needs one more for the random walks

VARIABLES
    lastGeneration,
    live,            \* name -> [generation, address, pool]; a pool is a version
    plans,           \* generation -> the version that it gives all names
    newest,          \* version -> its newest plan; 0 if that is a failover
    gate,            \* "url" or "approval"
    phase,           \* "idle", "running" or "aborted"
    stage,           \* [index, source, mixed, changed, opened, step, waited]
    copies,          \* name -> [address, pool] from before the rollout
    files,           \* the newest version
    asked,           \* [step, waited], as an enactor read them before it asked the gate
    disturbances,
    sinceGate,       \* version -> its changes since the gate last passed: a witness
    proven,          \* version -> the full stages that it has passed alone: a witness
    repaired,        \* whether a put has hidden a change from the next gate: a witness
    before           \* name -> what an abort must leave there: a witness

rollOutVars == <<phase, stage, copies>>
witnessVars == <<sinceGate, proven, repaired, before>>
vars == <<gate, lastGeneration, live, plans, newest, rollOutVars, files, asked, disturbances, witnessVars>>

Versions  == 1..(2 + MaxDisturbances)
LastStage == 3
ByHand    == 99
NoAddress == 0
Never     == [step |-> 0, waited |-> FALSE]
Zeros     == [v \in Versions |-> 0]

Pool(v)     == {10 * v + 1, 10 * v + 2}
Primary(v)  == 10 * v + 1
Room(index) == IF index >= LastStage THEN MaxGeneration * Cardinality(Names)
               ELSE FirstRoom + index - 1
Held(n)     == [address |-> live[n].address, pool |-> live[n].pool]

(* The address of its stored pool to which n would fail over.              *)
Other(n) == IF live[n].address = Primary(live[n].pool) THEN Primary(live[n].pool) + 1
            ELSE Primary(live[n].pool)

Disturb == disturbances < MaxDisturbances /\ disturbances' = disturbances + 1

-----------------------------------------------------------------------------
(* The store *)

(* The stage for a change from version v.  Only the version that has       *)
(* passed the gate goes on.                                                *)
IndexFor(v) == IF phase = "running" /\ (v = stage.source \/ ~OthersStartAgain)
               THEN stage.index ELSE 1

ChangedFor(v) == IF phase = "running" /\ (v = stage.source \/ CountIsKept)
                 THEN stage.changed ELSE 0

IsFailOver(n, address, isHealth) ==
    isHealth /\ (address \in Pool(live[n].pool) \/ ~FailOversStayInPools)

IsStaged(n, address, pool, isHealth) ==
    /\ Held(n) # [address |-> address, pool |-> pool]
    /\ ~(IsFailOver(n, address, isHealth) /\ FailOversSkipStages)

HasRoom(v) ==
    /\ AbortHolds => phase # "aborted"
    /\ StageLimits => ChangedFor(v) < Room(IndexFor(v))

(* A plan from version v goes live at n.  The check and the write are one  *)
(* step.  The first staged change begins a rollout.                        *)
Write(n, g, v, address, pool, isHealth) ==
    /\ g > live[n].generation
    /\ live' = [live EXCEPT ![n] = [generation |-> g, address |-> address, pool |-> pool]]
    /\ IF IsStaged(n, address, pool, isHealth)
       THEN LET running == phase = "running" IN
            /\ HasRoom(v)
            /\ phase' = "running"
            /\ stage' = [index   |-> IndexFor(v),
                         source  |-> v,
                         mixed   |-> running /\ (stage.mixed \/ (stage.changed > 0 /\ v # stage.source)),
                         changed |-> ChangedFor(v) + 1,
                         opened  |-> IF running THEN stage.opened ELSE stage.step + 1,
                         step    |-> stage.step + 1,
                         waited  |-> FALSE]
            /\ copies' = IF FirstCopyStays THEN copies @@ (n :> Held(n))
                         ELSE (n :> Held(n)) @@ copies
            /\ sinceGate' = [sinceGate EXCEPT ![v] = @ + 1]
            /\ before' = before @@ (n :> Held(n))
            /\ UNCHANGED <<proven, repaired>>
       ELSE UNCHANGED <<rollOutVars, witnessVars>>

(* An enactor makes a plan live at one name.                               *)
EnactPlan(g, n) ==
    /\ g \in DOMAIN plans
    /\ Write(n, g, plans[g], Primary(plans[g]), plans[g], FALSE)
    /\ UNCHANGED <<gate, lastGeneration, plans, newest, files, asked, disturbances>>

Target(n, fromFiles) == IF fromFiles THEN Primary(files) ELSE Other(n)

(* A health plan is made and enacted.  It moves n within its stored pool,  *)
(* or a faulty planner takes the address from the newest files.            *)
FailOver(n, fromFiles) ==
    /\ Disturb
    /\ Write(n, lastGeneration + 1, files, Target(n, fromFiles), live[n].pool, TRUE)
    /\ lastGeneration' = lastGeneration + 1
    /\ newest' = [newest EXCEPT ![files] = 0]
    /\ UNCHANGED <<gate, plans, files, asked>>

Except(f, n) == [m \in DOMAIN f \ {n} |-> f[m]]

(* An operator changes a name manually.  No abort undoes that.  If the put *)
(* replaces a change of the rollout, the gate no longer sees that change,  *)
(* so the rollout returns to its first stage.                              *)
Put(n) ==
    /\ Disturb /\ live[n].address # ByHand
    /\ lastGeneration' = lastGeneration + 1
    /\ live' = [live EXCEPT ![n].generation = lastGeneration', ![n].address = ByHand]
    /\ copies' = IF HandEditsDropCopies THEN Except(copies, n) ELSE copies
    /\ stage' = IF RepairStartsAgain /\ n \in DOMAIN copies
                THEN [stage EXCEPT !.index = 1, !.mixed = TRUE, !.step = @ + 1] ELSE stage
    /\ before' = Except(before, n)
    /\ repaired' = (repaired \/ n \in DOMAIN before)
    /\ UNCHANGED <<gate, plans, newest, phase, files, asked, sinceGate, proven>>

(* The waiting time of the stage ends.                                     *)
TimePasses ==
    /\ phase = "running" /\ ~stage.waited
    /\ stage' = [stage EXCEPT !.waited = TRUE]
    /\ UNCHANGED <<gate, lastGeneration, live, plans, newest, phase, copies, files, asked, disturbances,
                   witnessVars>>

(* The stage after the end of a rollout.  Only its step matters.           *)
Ended == [index |-> 1, source |-> 0, mixed |-> FALSE, changed |-> 0, opened |-> 0,
          step |-> stage.step, waited |-> FALSE]

Forget == copies' = <<>> /\ before' = <<>> /\ sinceGate' = Zeros /\ proven' = Zeros /\ repaired' = FALSE

(* Whether the newest plan of version v would still change a name.         *)
HasMore(v) ==
    \E n \in Names : newest[v] > live[n].generation /\ IsStaged(n, Primary(v), v, FALSE)

(* A stage passes.  That opens the next one, or ends the rollout if the    *)
(* stage is the last or is not full.                                       *)
Pass ==
    /\ phase = "running" /\ asked # Never
    /\ PassNamesStep => asked.step = stage.step
    /\ stage.waited
    /\ EmptyStageWaits /\ stage.changed = 0 => ~HasMore(stage.source)
    /\ IF stage.index = LastStage \/ stage.changed < Room(stage.index)
       THEN phase' = "idle" /\ stage' = Ended /\ Forget
       ELSE /\ stage' = [index   |-> IF stage.mixed /\ MixedStageRepeats THEN 1 ELSE stage.index + 1,
                         source  |-> stage.source,
                         mixed   |-> FALSE,
                         changed |-> 0,
                         opened  |-> stage.step + 1,
                         step    |-> stage.step + 1,
                         waited  |-> FALSE]
            /\ proven' = [v \in Versions |->
                             IF ~repaired /\ \A w \in Versions : w = v <=> sinceGate[w] > 0
                             THEN proven[v] + 1 ELSE 0]
            /\ sinceGate' = Zeros /\ repaired' = FALSE
            /\ UNCHANGED <<phase, copies, before>>
    /\ UNCHANGED <<gate, lastGeneration, live, plans, newest, files, asked, disturbances>>

(* An operator aborts the rollout.  The store restores the copies under a  *)
(* new generation, and holds all plans.                                    *)
AbortRollOut ==
    /\ Disturb
    /\ phase = "running"
    /\ lastGeneration' = lastGeneration + (IF DOMAIN copies = {} THEN 0 ELSE 1)
    /\ live' = [n \in Names |->
          IF n \in DOMAIN copies
          THEN [generation |-> IF AbortDraws THEN lastGeneration' ELSE live[n].generation]
               @@ copies[n]
          ELSE IF AbortLeavesOthers THEN live[n] ELSE [live[n] EXCEPT !.address = NoAddress]]
    /\ phase' = "aborted" /\ stage' = Ended /\ Forget
    /\ UNCHANGED <<gate, plans, newest, files, asked>>

(* An enactor reports that the gate has passed or failed.                  *)
ReportGate(passed) ==
    /\ gate = "url" /\ asked # Never
    /\ IF passed THEN (PassAfterWait => asked.waited) /\ Pass
       ELSE (FailureNamesStage => asked.step >= stage.opened) /\ AbortRollOut

(* An operator approves the step that was read last.                       *)
ApproveStage == gate = "approval" /\ Pass

(* An administrator replaces the gate.  The rollout goes on at the first   *)
(* stage, where the gate results of the earlier gate are late.             *)
SetRollOutPolicy ==
    /\ Disturb /\ phase = "running"
    /\ gate' = IF gate = "url" THEN "approval" ELSE "url"
    /\ stage' = [stage EXCEPT !.index = 1, !.opened = stage.step + 1, !.step = stage.step + 1]
    /\ UNCHANGED <<lastGeneration, live, plans, newest, phase, copies, files, asked, witnessVars>>

(* An operator lets plans go on.                                           *)
ResumeRollOut ==
    /\ phase = "aborted"
    /\ phase' = "idle"
    /\ UNCHANGED <<gate, lastGeneration, live, plans, newest, stage, copies, files, asked, disturbances,
                   witnessVars>>

-----------------------------------------------------------------------------
(* The planner and the enactors *)

(* An enactor reads the rollout, and then asks the gate.                   *)
Ask ==
    /\ phase = "running"
    /\ asked' = [step |-> stage.step, waited |-> stage.waited]
    /\ UNCHANGED <<gate, lastGeneration, live, plans, newest, rollOutVars, files, disturbances, witnessVars>>

(* Somebody edits the plan files.                                          *)
Edit ==
    /\ Disturb
    /\ files' = files + 1
    /\ UNCHANGED <<gate, lastGeneration, live, plans, newest, rollOutVars, asked, witnessVars>>

HasFiles(n) == live[n].pool = files /\ live[n].address \in Pool(files)

IsComing(n) == \E g \in DOMAIN plans : plans[g] = files /\ g > live[n].generation

(* The planner seals a plan, because some name neither has the newest      *)
(* files nor waits for them.  A failover or an abort may have fenced the   *)
(* earlier plan out.                                                       *)
Plan ==
    /\ \E n \in Names : ~HasFiles(n) /\ ~IsComing(n)
    /\ lastGeneration' = lastGeneration + 1
    /\ plans' = plans @@ (lastGeneration' :> files)
    /\ newest' = [newest EXCEPT ![files] = lastGeneration']
    /\ UNCHANGED <<gate, live, rollOutVars, files, asked, disturbances, witnessVars>>

Init ==
    /\ gate = "url"
    /\ lastGeneration = 0
    /\ live = [n \in Names |-> [generation |-> 0, address |-> Primary(1), pool |-> 1]]
    /\ plans = <<>> /\ newest = Zeros
    /\ phase = "idle"
    /\ stage = [index |-> 1, source |-> 0, mixed |-> FALSE, changed |-> 0, opened |-> 0,
                step |-> 0, waited |-> FALSE]
    /\ copies = <<>>
    /\ files = 2
    /\ asked = Never
    /\ disturbances = 0
    /\ sinceGate = Zeros /\ proven = Zeros /\ repaired = FALSE /\ before = <<>>

Next ==
    \/ \E g \in 1..MaxGeneration, n \in Names : EnactPlan(g, n)
    \/ \E n \in Names, fromFiles \in BOOLEAN : FailOver(n, fromFiles)
    \/ \E n \in Names : Put(n)
    \/ TimePasses
    \/ \E passed \in BOOLEAN : ReportGate(passed)
    \/ ApproveStage
    \/ AbortRollOut
    \/ SetRollOutPolicy
    \/ ResumeRollOut
    \/ Ask
    \/ Edit
    \/ Plan

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
TypeOK == lastGeneration <= MaxGeneration

(* Between two passes of the gate, plans change at most one stage's names. *)
(* That is the first stage, unless all changes are of one version, which   *)
(* has passed the earlier stages alone and without a manual repair.        *)
OneStageBetweenGates ==
    LET changers == {v \in Versions : sinceGate[v] > 0} IN
    /\ \A v \in changers : sinceGate[v] <= Room(proven[v] + 1)
    /\ \A v, w \in changers : v # w => sinceGate[v] + sinceGate[w] <= Room(1)

HasPassed == phase = "running" /\ phase' # "aborted" /\ stage'.opened # stage.opened
             /\ gate' = gate

(* A pass counts once, and only if the gate was asked after the waiting    *)
(* time of the last change.  A failure counts only in its own stage.       *)
VerdictsAreFresh ==
    [][/\ HasPassed => /\ asked.step = stage.step /\ stage.waited
                       /\ gate = "url" => asked.waited
       /\ ReportGate(FALSE) => asked.step >= stage.opened]_vars

(* Whether n gets contents that are neither of its pool nor put manually.  *)
GetsNewContents(n) ==
    /\ Held(n)' # Held(n)
    /\ live'[n].pool # live[n].pool \/ live'[n].address \notin Pool(live[n].pool) \cup {ByHand}

(* Between an abort and the resume, no plan brings new contents.           *)
AbortedZoneIsHeld == [][phase = "aborted" => \A n \in Names : ~GetsNewContents(n)]_vars

(* A name gets new contents only as a part of a stage.  So no failover     *)
(* carries them to a name that still waits.                                *)
NewContentsAreStaged ==
    [][\A n \in Names : GetsNewContents(n) => phase' = "aborted" \/ sinceGate' # sinceGate]_vars

(* Neither a full stage nor an abort holds up a failover.                  *)
FailOversNeverWait ==
    disturbances < MaxDisturbances => \A n \in Names : ENABLED FailOver(n, FALSE)

(* An abort restores every name that the rollout has changed and nobody    *)
(* has changed manually since.  It leaves all other names alone.           *)
AbortRestores ==
    [][phase = "running" /\ phase' = "aborted" =>
          \A n \in Names : Held(n)' = IF n \in DOMAIN before THEN before[n] ELSE Held(n)]_vars

(* A name changes only under a newer generation.                           *)
ForwardOnly ==
    [][\A n \in Names : live'[n] # live[n] => live'[n].generation > live[n].generation]_vars

(* Every name has an address.                                              *)
NeverEmpty == \A n \in Names : live[n].address # NoAddress

-----------------------------------------------------------------------------
(* For the comparison with the code.  `Compared` is what both must agree   *)
(* on, and the operators that begin with `Sends` hold when the command is  *)
(* within the bounds of the model.                                         *)

Compared ==
    [addresses |-> [n \in Names |-> live[n].address],
     pools     |-> [n \in Names |-> live[n].pool],
     phase     |-> phase,
     stage     |-> stage.index,
     changed   |-> stage.changed,
     copies    |-> DOMAIN copies]

SendsEnactPlan(g, n)        == g \in DOMAIN plans
SendsFailOver(n, fromFiles) == disturbances < MaxDisturbances
SendsReportGate(passed)     == asked # Never /\ (passed \/ disturbances < MaxDisturbances)
SendsApproveStage           == asked # Never
SendsAbortRollOut           == disturbances < MaxDisturbances
SendsResumeRollOut          == TRUE
=============================================================================
