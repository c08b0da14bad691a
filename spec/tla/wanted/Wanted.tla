------------------------------- MODULE Wanted -------------------------------
(***************************************************************************)
(* All protections of a zone together.  The store keeps three things       *)
(* apart:                                                                  *)
(*                                                                         *)
(*   desired state    Plans, puts and undo change it.  The fence, the      *)
(*                    guards, the budget and the stages judge them.        *)
(*   the facts        Health states (see Verdicts.tla) and drains.         *)
(*   the answer       Only Selection.tla computes it, from the other two.  *)
(*                                                                         *)
(* The desired state of a name is a routing policy for its addresses (the  *)
(* type A), and a value of the type TXT.  Three names are special: "apex"  *)
(* is the zone's apex, "new" does not exist at first and is answered by a  *)
(* wildcard, and "alias" is an ALIAS of "a" in another zone.               *)
(*                                                                         *)
(* The planner, the enactors, the leader's refreshes and the gate work in  *)
(* any order, and with any delay.  People and backends disturb them a      *)
(* limited number of times.  The four main properties are FailOver,        *)
(* Containment, Truth and Progress.                                        *)
(***************************************************************************)
EXTENDS Selection

CONSTANTS
    Names,
    Start,            \* the routing policy that the names have at first
    Covers,           \* the sets of names that an edit of the files may change
    Edits,            \* what it may give them: a routing policy, "text 2" or "kept"
    Touched,          \* the names that operators may put, give back and freeze
    Backends,         \* the addresses that may fail or be drained
    Share,            \* how many names may change in one plan or hour; 0 for any number
    Velocity,         \* the per cent of its addresses that a name may lose in an hour
    Staged,           \* whether a rollout changes one name first, and then the rest
    Disturbances,     \* the kinds of disturbance in this model
    MaxDisturbances

ASSUME Disturbances \subseteq
    {"health", "drain", "forced drain", "expiry", "put A", "put TXT", "give back",
     "roll back", "abort", "freeze", "cleanup", "time"}

\* The model lacks the rule by which an undo trusts addresses with stale health
\* states.
ASSUME "expiry" \in Disturbances => Edits = {}

VARIABLES
    files,            \* name -> what the plan files want; also stands for their version
    facts,
    now,              \* the hour
    frozen,
    disturbed,        \* the number of disturbances so far
    lastGeneration,
    plans,            \* the sequence of all plans; see Plan
    live,             \* name -> what the store has; see Init
    spent,            \* the changes of this hour that count for the budget
    rollOut,          \* [phase, version, isFirstStage, isRepaired, changed, copies]
    witness           \* see "The witness"

worldVars == <<files, facts, now, frozen>>
storeVars == <<lastGeneration, plans, live, spent, rollOut>>
vars      == <<worldVars, disturbed, storeVars, witness>>

Own     == Names \ {"alias"}
Types   == {"A", "TXT"}
Nothing == [A |-> "none", TXT |-> "none"]
Drawn   == lastGeneration + 1

Only(f, keys)             == [key \in keys |-> f[key]]
Differing(one, other)     == {t \in Types : one[t] # other[t]}
Taking(own, types, other) == [t \in Types |-> IF t \in types THEN other[t] ELSE own[t]]

-----------------------------------------------------------------------------
(* Answers.  `name` is an entry of `live`, and `known` are some facts. *)

Trusted(name) == AllIn(name.answer) \cup name.drained

Room(addresses, removed) ==
    Max({0, (Velocity * (Cardinality(addresses) + removed)) \div 100 - removed})

Counted(removed) == IF Velocity = 100 THEN 0 ELSE Max({0, removed})

(* The name with the answer that the facts and the guard velocity give to  *)
(* a routing policy.                                                       *)
Answering(name, definition, known) ==
    IF ~HasChecks(definition) THEN [name EXCEPT !.answer = Whole(definition), !.drained = {}]
    ELSE LET ideal == TLCEval(Select(definition, known, name.answer, Trusted(name)))
             next  == IF Velocity = 100 THEN [answer |-> ideal, loss |-> 0]
                      ELSE Limited(name.answer, ideal, definition, known,
                                   Room(AllIn(name.answer), name.removed))
         IN  [name EXCEPT
                 !.answer  = next.answer,
                 !.removed = Counted(@ + next.loss),
                 !.drained = KeptOut(definition, known, Trusted(name), next.answer)]

(* What a refresh makes of the name n, if the store has the names `all`.   *)
Refreshed(all, n, known) ==
    IF n \in frozen /\ FrozenInWrite THEN all[n]
    ELSE IF n = "alias" THEN [all[n] EXCEPT !.answer = Follow(all["a"].answer, known)]
    ELSE IF HasNoVerdict(all[n].wanted.A, known, all[n].answer, all[n].drained) THEN all[n]
    ELSE Answering(all[n], all[n].wanted.A, known)

(* Stores changed names and the last generation.  The alias follows its    *)
(* target in the same step.                                                *)
Store(changed, last) ==
    \E all \in {changed @@ live} :
        LET alias   == Refreshed(all, "alias", facts)
            follows == /\ "alias" \in Names /\ AliasFollowsAtOnce
                       /\ all["a"].answer # live["a"].answer \/ all["a"].wanted # live["a"].wanted
                       /\ alias.answer # all["alias"].answer
        IN  IF follows
            THEN /\ live' = [all EXCEPT !["alias"] = [alias EXCEPT !.generation = last + 1]]
                 /\ lastGeneration' = last + 1
            ELSE live' = all /\ lastGeneration' = last

(* Whether a refresh changes n.  The zone of the alias demands two         *)
(* addresses, but its guards have no say here.                             *)
IsDue(n) ==
    \E answer \in {Refreshed(live, n, facts).answer} :
        /\ answer # live[n].answer
        /\ RefreshIsFree \/ (spent = 0 /\ rollOut.phase = "idle")
        /\ AliasRefusesNothing \/ Cardinality(AllIn(answer)) >= 2

(* The answers that the refreshes will give to the zone under other facts. *)
Preview(known) ==
    [n \in Own |->
        IF PreviewsSelect THEN Refreshed(live, n, known).answer
        ELSE [c \in Clients |-> (live[n].answer[c] \ Out(known)) | live[n].answer[c]]]

-----------------------------------------------------------------------------
(* Manual changes.  The mark of a name has the types that people have      *)
(* changed, and what the planner had asked for at that time.               *)

NoMark == [planned |-> Nothing, types |-> {}]
Mark(planned, types, wanted) ==
    IF planned = wanted THEN NoMark ELSE [planned |-> planned, types |-> types]

(* An entry of the files, with the types that it keeps as they are in      *)
(* `wanted`.                                                               *)
Completed(entry, wanted) == Taking(entry, {t \in Types : entry[t] = "kept"}, wanted)

(* The manual changes stay for as long as the files have the entry that    *)
(* they had before them.                                                   *)
Outlasting(entry, mark) ==
    If(HandEditsStay /\ Completed(entry, mark.planned) = mark.planned, mark.types)

(* A plan also leaves the record sets alone for which it has a rejected    *)
(* value.                                                                  *)
LeftOut(entry, n) ==
    Outlasting(entry, live[n].mark)
    \cup If(HandEditsStay, {pair[1] : pair \in {it \in live[n].rejected : entry[it[1]] = it[2]}})

(* The desired state of n once a plan with this entry is live.             *)
Merged(entry, n) ==
    Taking(Completed(entry, live[n].wanted), LeftOut(entry, n), live[n].wanted)

MarkAfterPlan(entry, n) ==
    Mark(Completed(entry, live[n].wanted), LeftOut(entry, n), Merged(entry, n))

Ahead(p)   == {n \in DOMAIN plans[p].entries : plans[p].generation > live[n].fence}
Waiting(n) == {p \in DOMAIN plans : n \in Ahead(p)}
Coming(n)  == plans[Max(Waiting(n))].entries[n]

MarkAfterHand(n, wanted) ==
    LET name    == live[n]
        planned == IF Waiting(n) # {} THEN Completed(Coming(n), Nothing)
                   ELSE IF name.mark # NoMark THEN name.mark.planned ELSE name.wanted
        earlier == IF Waiting(n) # {} THEN Outlasting(Coming(n), name.mark) ELSE name.mark.types
    IN  Mark(planned, earlier \cup Differing(name.wanted, wanted), wanted)

-----------------------------------------------------------------------------
(* Edits.  An edit of a name is [wanted, mark, rejected, isUndo].          *)

(* The name with the answer that it gets when its desired state becomes    *)
(* `wanted`.                                                               *)
Reselected(name, wanted) ==
    IF wanted.A = name.wanted.A THEN name
    ELSE IF WritesSelect THEN Answering(name, wanted.A, facts)
    ELSE [name EXCEPT !.answer = Whole(wanted.A)]

(* The addresses that an edit removes, and those for which velocity        *)
(* charges it.  Dead and drained ones are free, and so is a fallback that  *)
(* stays in the desired state.                                             *)
Gone(name, wanted) == AllIn(name.answer) \ AllIn(Reselected(name, wanted).answer)
Charged(name, wanted) ==
    (Gone(name, wanted) \ Out(facts)) \ (Members(wanted.A) \ AllIn(Whole(name.wanted.A)))

IsTooFast(name, wanted) ==
    /\ Velocity < 100 /\ Cardinality(AllIn(name.answer)) > 1
    /\ Cardinality(Charged(name, wanted))
           > Room((AllIn(name.answer) \ Gone(name, wanted)) \cup Charged(name, wanted), name.removed)

(* Whether the last edit of n was made in `hour` or later, and was no      *)
(* undo.                                                                   *)
IsEditedSince(n, hour) ==
    live[n].history # <<>> /\ live[n].history[1].at >= hour /\ ~live[n].history[1].isUndo

(* Whether plan p takes back the last edit of n, within the hour.          *)
IsReturn(p, n) ==
    /\ IsEditedSince(n, plans[p].at)
    /\ live[n].history[1].was = Merged(plans[p].entries[n], n)

EditOf(p, n) ==
    LET mark == MarkAfterPlan(plans[p].entries[n], n) IN
    [wanted   |-> Merged(plans[p].entries[n], n),
     mark     |-> mark,
     rejected |-> {pair \in live[n].rejected : pair[1] \in mark.types},
     isUndo   |-> ReturnIsFree /\ IsReturn(p, n)]

(* The names that plan p would still change, and that count for the guard, *)
(* the budget and the stages.                                              *)
Counting(p) ==
    {n \in Ahead(p) : \E wanted \in {Merged(plans[p].entries[n], n)} :
        /\ wanted # live[n].wanted
        /\ ReturnIsFree => ~IsReturn(p, n)
        /\ DefinitionsCount \/ Reselected(live[n], wanted).answer # live[n].answer
        /\ NewNamesCount \/ live[n].wanted # Nothing}

(* The name n after an edit under generation g by plan p, which is 0 for   *)
(* other writers.  A plan may pass the fence and yet be older than a       *)
(* failover.  The answer then needs a fresh generation.                    *)
Edited(n, edit, g, p) ==
    LET name == [live[n] EXCEPT !.fence = g, !.mark = edit.mark, !.rejected = edit.rejected]
        next == Reselected(name, edit.wanted)
        back == If(UndoRefunds, AllIn(next.answer) \ AllIn(name.answer))
    IN  IF edit.wanted = name.wanted THEN [name EXCEPT !.generation = Max({@, g})]
        ELSE [next EXCEPT
                 !.wanted     = edit.wanted,
                 !.generation = IF g > @ \/ ~FreshGeneration THEN g ELSE Drawn,
                 !.removed    = Counted(IF edit.isUndo THEN name.removed - Cardinality(back)
                                        ELSE name.removed + Cardinality(Charged(name, edit.wanted))),
                 !.history    = <<[plan |-> p, at |-> now, isUndo |-> edit.isUndo, was |-> name.wanted,
                                   types |-> Differing(name.wanted, edit.wanted)]>> \o @]

(* Every change of the desired state is made here.  `counted` are the      *)
(* names that spend the budget.  A name at which a plan is overtaken stays *)
(* in that plan's count.                                                   *)
Write(edits, g, p, counted) ==
    \E changed \in {TLCEval([n \in DOMAIN edits |-> Edited(n, edits[n], g, p)])} :
        LET names    == DOMAIN edits
            refunded == {n \in names : /\ UndoRefunds /\ edits[n].isUndo /\ IsEditedSince(n, now)
                                       /\ edits[n].wanted # live[n].wanted}
            Settled(q) == If(q = p \/ (OvertakenCount /\ plans[q].generation < g), names \cap Counting(q))
        IN  /\ Store(changed, Max({lastGeneration} \cup {changed[n].generation : n \in names}))
            /\ IF Share = 0 THEN UNCHANGED <<spent, plans>>
               ELSE /\ spent' = spent + Cardinality(counted) - Cardinality(refunded)
                    /\ plans' = [q \in DOMAIN plans |-> [plans[q] EXCEPT !.settled = @ \cup Settled(q)]]

Fits(count)   == Share = 0 \/ spent + count <= Share
IsTooBroad(p) == Share > 0 /\ Cardinality(plans[p].settled \cup Counting(p)) > Share

IsUnchecked(n, wanted) ==
    AwaitsChecks(live[n].wanted.A, wanted.A, facts, live[n].answer, Reselected(live[n], wanted).answer)

(* Whether plan p would begin a name without the address that it has for   *)
(* that name.  The other records would hide the wildcard.                  *)
LacksRejectedAddress(p, n) ==
    /\ RejectedAddressHolds /\ live[n].wanted = Nothing
    /\ <<"A", plans[p].entries[n].A>> \in live[n].rejected /\ plans[p].entries[n].A # "none"
    /\ Merged(plans[p].entries[n], n) # Nothing

(* Whether an edit would turn a working answer into a dead one.  A         *)
(* wildcard answers for a name that does not exist.                        *)
IsDead(n, wanted) ==
    /\ DeadEditWaits /\ wanted.A # live[n].wanted.A /\ HasChecks(wanted.A)
    /\ TurnsDead(facts, IF live[n].wanted = Nothing THEN Whole("static") ELSE live[n].answer,
                 Select(wanted.A, facts, live[n].answer, Addresses))

-----------------------------------------------------------------------------
(* Rollouts.  A copy is the desired state of a name before the rollout. *)

NoRollOut == [phase |-> "idle", version |-> <<>>, isFirstStage |-> TRUE, isRepaired |-> FALSE,
              changed |-> 0, copies |-> <<>>]

IsInFirstStage(p) == rollOut.isFirstStage \/ rollOut.version # plans[p].version

Rank == [a |-> 1, b |-> 2, c |-> 3, new |-> 4, apex |-> IF ApexGoesLast THEN 5 ELSE 0]

(* Those of the names for which the stage has capacity left.               *)
WithinStage(p, names) ==
    IF rollOut.phase = "aborted" THEN {}
    ELSE IF ~Staged \/ ~IsInFirstStage(p) THEN names
    ELSE {n \in names : rollOut.changed = 0 /\ \A m \in names : Rank[n] <= Rank[m]}

(* The copies without those that the edits of `names` have made needless.  *)
Needed(copies, edits, names) ==
    Only(copies, {n \in DOMAIN copies : n \in names => copies[n] # edits[n].wanted})

(* A person edits names.  An abort must not undo that, so the changed      *)
(* record sets also enter the copies.  The rollout returns to its first    *)
(* stage if it had changed one of them.                                    *)
WriteByHand(edits) ==
    LET names      == DOMAIN edits
        Changed(n) == Differing(live[n].wanted, edits[n].wanted)
        Taken(n)   == IF UndoByRecordSet THEN Changed(n) ELSE Types
        revised    == [n \in names \cap DOMAIN rollOut.copies |->
                          Taking(rollOut.copies[n], Taken(n), edits[n].wanted)]
        repairs    == /\ rollOut.phase = "running"
                      /\ \E n \in DOMAIN revised : Changed(n) \cap Differing(rollOut.copies[n], live[n].wanted) # {}
    IN  /\ names # {} /\ names \cap frozen = {}
        /\ Write(edits, Drawn, 0, {n \in names : ~edits[n].isUndo})
        /\ rollOut' = [rollOut EXCEPT !.copies       = Needed(revised @@ @, edits, names),
                                      !.isFirstStage = @ \/ repairs,
                                      !.isRepaired   = @ \/ repairs]

-----------------------------------------------------------------------------
(* The witness is an observer's notes on what people did and how the names *)
(* changed.  No rule of the store reads it, and it uses none of the rules. *)
(*                                                                         *)
(*   last      name -> its last change; see Noted                          *)
(*   piled     whether a name was edited twice without an undo in between  *)
(*   tried     the names whose definitions the running rollout has changed *)
(*   moved     whether it has edited a name since its gate last passed     *)
(*   passed    whether the gate has passed in this rollout                 *)
(*   banned    the pairs <<name, definition>> that were refused or undone  *)
(*   byHand    the pairs <<name, type>> that people have changed           *)
(*   preview   the preview of the last drain, until something else changes *)
(*   misled    whether a refresh has given another answer than its preview *)

Unseen == [last  |-> [n \in Own |-> [isEdit |-> FALSE, was |-> Nothing, at |-> 0, plan |-> 0]], piled |-> FALSE,
           tried |-> {}, moved |-> FALSE, passed |-> FALSE, banned |-> {}, byHand |-> {},
           preview |-> <<>>, misled |-> FALSE]
Stale  == [witness EXCEPT !.preview = <<>>]

Rewritten   == {n \in Own : live'[n].wanted # live[n].wanted}
Redefined   == {n \in Own : live'[n].wanted.A # live[n].wanted.A}
Bans(names) == {<<n, live[n].wanted.A>> : n \in {n \in names : live[n].wanted.A # Start}}

(* Whether `wanted` is what n had before its last edit, and plan p was     *)
(* made within an hour of that edit.                                       *)
TakesBack(p, n, wanted) ==
    LET last == witness.last[n] IN last.isEdit /\ last.was = wanted /\ last.at >= plans[p].at

(* The witness after a step of plan p, which is 0 for other writers.  The  *)
(* step edits the names `edited`, and undoes something at the other names  *)
(* that it changes.                                                        *)
Noted(p, edited) ==
    [Stale EXCEPT
        !.last  = [n \in Rewritten |-> [isEdit |-> n \in edited, was |-> live[n].wanted, at |-> now, plan |-> p]] @@ @,
        !.piled = @ \/ \E n \in edited : witness.last[n].isEdit]

-----------------------------------------------------------------------------
(* The work of the programs *)

Differs(n) ==
    /\ files[n] # Nothing
    /\ Merged(files[n], n) # live[n].wanted \/ MarkAfterPlan(files[n], n).types # live[n].mark.types

NeedsPlan(n) ==
    IF Waiting(n) # {} THEN plans[Max(Waiting(n))].version[n] # files[n]
    ELSE Differs(n) /\ (OvertakenNamesReplanned \/ \A p \in DOMAIN plans : plans[p].version # files)

(* The planner seals a plan.  It has all names that differ from the files, *)
(* even those that wait for an earlier plan, so that the guard judges one  *)
(* version as a whole.                                                     *)
\* Step: The planner seals a plan for {names}
Plan(names) ==
    /\ \E n \in names : NeedsPlan(n)
    /\ names = {n \in Own : NeedsPlan(n) \/ (VersionIsOnePlan /\ Differs(n))}
    /\ lastGeneration' = Drawn
    /\ plans' = Append(plans,
          [generation |-> Drawn, version |-> files, at |-> now, settled |-> {},
           entries    |-> [n \in names |-> IF KeptInWrite THEN files[n]
                                           ELSE Completed(files[n], live[n].wanted)]])
    /\ UNCHANGED <<worldVars, disturbed, live, spent, rollOut, witness>>

HasLostItsPlan(n) == \E p \in DOMAIN plans : plans[p].generation = live[n].fence /\ plans[p].entries = <<>>

(* The names of a slice at which plan p goes live.                         *)
Accepted(p, slice) ==
    LET open == {n \in (slice \cap IF Fence THEN Ahead(p) ELSE DOMAIN plans[p].entries) \ frozen :
                    \E edit \in {EditOf(p, n)} :
                        /\ ~IsUnchecked(n, edit.wanted) /\ ~IsDead(n, edit.wanted)
                        /\ ~LacksRejectedAddress(p, n)
                        /\ edit.isUndo \/ ~IsTooFast(live[n], edit.wanted)
                        /\ NoPredecessor \/ ~HasLostItsPlan(n)}
        counting == Counting(p)
    IN  If(open # {},
           (open \ counting)
           \cup If(~IsTooBroad(p) /\ Fits(Cardinality(counting)), WithinStage(p, open \cap counting)))

(* An enactor writes a slice of a plan, however old that plan is.          *)
\* Step: An enactor enacts plan {p} at {slice}
EnactPlan(p, slice) ==
    /\ p \in DOMAIN plans
    /\ \E names \in {Accepted(p, slice)} \ {{}} :
       \E edits \in {TLCEval([n \in names |-> EditOf(p, n)])}, counted \in {names \cap Counting(p)} :
        LET returned == {n \in names : edits[n].isUndo}
            copies   == Needed(rollOut.copies, edits, returned)
        IN  /\ Write(edits, plans[p].generation, p, counted)
            /\ rollOut' = IF ~Staged \/ counted = {} THEN [rollOut EXCEPT !.copies = copies]
                          ELSE [phase        |-> "running",
                                version      |-> plans[p].version,
                                isFirstStage |-> IsInFirstStage(p),
                                isRepaired   |-> rollOut.isRepaired,
                                changed      |-> rollOut.changed + Cardinality(counted),
                                copies       |-> copies @@ [n \in counted |-> live[n].wanted]]
    /\ \E back \in {{n \in Rewritten : TakesBack(p, n, live'[n].wanted)}} :
          witness' = [Noted(p, Rewritten \ back) EXCEPT !.tried = If(Staged, (@ \cup Redefined) \ back),
                                                        !.moved = Staged /\ (@ \/ Rewritten # back)]
    /\ UNCHANGED <<worldVars, disturbed>>

(* The leader lets the answer of a name follow the facts.  The fence       *)
(* stays, and neither the budget nor a stage is involved.                  *)
\* Step: The store selects the answer of {n} again
Refresh(n) ==
    /\ IsDue(n)
    /\ Store(n :> [Refreshed(live, n, facts) EXCEPT
                      !.generation = Drawn, !.fence = IF RefreshKeepsFence THEN @ ELSE Drawn],
             Drawn)
    /\ witness' = [witness EXCEPT !.misled = n \in DOMAIN witness.preview /\ live'[n].answer # witness.preview[n]]
    /\ UNCHANGED <<worldVars, disturbed, plans, spent, rollOut>>

IsToBeChecked(a) ==
    \E n \in Own : \/ a \in Members(live[n].wanted.A)
                   \/ WaitingPlansChecked /\ \E p \in Waiting(n) : a \in Members(plans[p].entries[n].A)

AwaitsCheck(a) == a \in Unchecked(facts) /\ a \notin Members("static") /\ IsToBeChecked(a)

(* A planner finds an unchecked backend up, or confirms a stale health     *)
(* state.                                                                  *)
\* Step: A planner finds backend {a} {facts'.health[a]}
Check(a) ==
    /\ AwaitsCheck(a)
    /\ facts' = [facts EXCEPT !.health[a] = IF @ = "down" THEN @ ELSE "up", !.old = @ \ {a}]
    /\ witness' = Stale
    /\ UNCHANGED <<files, now, frozen, disturbed, storeVars>>

(* Whether the stage has changed nothing, although its plan still waits.   *)
IsStageUntried ==
    LET own == {p \in DOMAIN plans : plans[p].version = rollOut.version /\ plans[p].entries # <<>>}
    IN  rollOut.changed = 0 /\ own # {} /\ Counting(Max(own)) # {}

CanPass == rollOut.phase = "running" /\ (EmptyStageWaits => ~IsStageUntried)

(* The gate passes, which opens the second stage or ends the rollout.      *)
(* After a manual repair, it opens the first stage again.                  *)
PassGate ==
    /\ CanPass
    /\ IF rollOut.isFirstStage /\ rollOut.changed > 0
       THEN /\ rollOut' = [rollOut EXCEPT !.isFirstStage = rollOut.isRepaired, !.isRepaired = FALSE, !.changed = 0]
            /\ witness' = [witness EXCEPT !.passed = TRUE, !.moved = FALSE]
       ELSE /\ rollOut' = NoRollOut
            /\ witness' = [witness EXCEPT !.passed = FALSE, !.moved = FALSE, !.tried = {}]
    /\ UNCHANGED <<worldVars, disturbed, lastGeneration, plans, live, spent>>

(* An operator lets plans go on after an abort.                            *)
ResumeRollOut ==
    /\ rollOut.phase = "aborted"
    /\ rollOut' = NoRollOut
    /\ witness' = [witness EXCEPT !.banned = {}]
    /\ UNCHANGED <<worldVars, disturbed, lastGeneration, plans, live, spent>>

(* To keep them small, most models let time pass only while something may  *)
(* wait for it.                                                            *)
WaitsForTime ==
    \/ spent > 0 /\ ("time" \in Disturbances \/ \E p \in DOMAIN plans : ~Fits(Cardinality(Counting(p))))
    \/ \E n \in Own : live[n].removed > 0

(* An hour passes, which renews the budget and the headroom of velocity.   *)
TimePasses ==
    /\ WaitsForTime
    /\ now' = now + 1 /\ spent' = 0
    /\ live' = [n \in Names |-> [live[n] EXCEPT !.removed = 0]]
    /\ witness' = Stale
    /\ UNCHANGED <<files, facts, frozen, disturbed, lastGeneration, plans, rollOut>>

-----------------------------------------------------------------------------
(* Disturbances *)

MayDisturb == disturbed < MaxDisturbances
Disturb    == MayDisturb /\ disturbed' = disturbed + 1

(* Somebody edits the plan files.  The first edit must be refused if it    *)
(* has more than the zone's share of names.                                *)
\* Step: An operator edits {names} in the files to {value}
EditFiles(names, value) ==
    /\ Disturb
    /\ files' = [n \in names |-> IF value \in {"text 2", "kept"} THEN [files[n] EXCEPT !.TXT = value]
                                 ELSE [files[n] EXCEPT !.A = value]] @@ files
    /\ files' # files
    /\ witness' = [witness EXCEPT !.banned =
          If(disturbed = 0 /\ Share \in 1..(Cardinality(names) - 1), names \X {value})]
    /\ UNCHANGED <<facts, now, frozen, storeVars>>

(* The planner reports that a backend has failed or recovered.             *)
\* Step: A planner finds backend {a} {facts'.health[a]}
ChangeHealth(a) ==
    /\ Disturb /\ IsToBeChecked(a)
    /\ facts' = [facts EXCEPT !.health[a] = IF @ = "down" THEN "up" ELSE "down", !.old = @ \ {a}]
    /\ witness' = Stale
    /\ UNCHANGED <<files, now, frozen, storeVars>>

(* The last report on a backend expires, so its health state becomes       *)
(* stale.                                                                  *)
\* Step: The report on backend {a} expires
ReportExpires(a) ==
    /\ Disturb /\ a \notin Unchecked(facts)
    /\ facts' = IF VerdictsStay THEN [facts EXCEPT !.old = @ \cup {a}]
                ELSE [facts EXCEPT !.health[a] = "unchecked"]
    /\ witness' = Stale
    /\ UNCHANGED <<files, now, frozen, storeVars>>

(* An operator previews a drain and begins it, or ends it.  The command    *)
(* changes only the facts.                                                 *)
SetDrain(a, strength) ==
    /\ Disturb /\ (strength = NoDrain) # (facts.drain[a] = NoDrain)
    /\ facts' = [facts EXCEPT !.drain[a] = strength]
    /\ witness' = [witness EXCEPT !.preview = Preview(facts')]
    /\ UNCHANGED <<files, now, frozen, storeVars>>

(* An operator puts a static record set.                                   *)
\* Step: An operator puts a static {type} record at {n}
Put(n, type) ==
    /\ Disturb /\ live[n].wanted[type] # "static" /\ Fits(1)
    /\ \E wanted \in {[live[n].wanted EXCEPT ![type] = "static"]} :
          /\ ~IsTooFast(live[n], wanted)
          /\ WriteByHand(n :> [wanted |-> wanted, mark |-> MarkAfterHand(n, wanted),
                               rejected |-> live[n].rejected, isUndo |-> FALSE])
    /\ witness' = [Noted(0, {n}) EXCEPT !.byHand = @ \cup {<<n, type>>}, !.tried = @ \ Redefined,
                                        !.banned = If(type = "TXT", @)]
    /\ UNCHANGED worldVars

(* An operator gives a name back to the planner.  A value that was         *)
(* rejected begins at the first stage.                                     *)
\* Step: An operator gives {n} back to the planner
GiveBack(n) ==
    /\ Disturb /\ live[n].mark # NoMark
    /\ live' = IF GiveBackEndsMark THEN [live EXCEPT ![n].mark = NoMark, ![n].rejected = {}] ELSE live
    /\ witness' = [witness EXCEPT !.byHand = @ \ ({n} \X Types), !.banned = {}]
    /\ rollOut' = IF live[n].rejected # {} /\ (~rollOut.isFirstStage \/ rollOut.changed > 0)
                  THEN [rollOut EXCEPT !.isFirstStage = TRUE, !.isRepaired = TRUE] ELSE rollOut
    /\ UNCHANGED <<worldVars, lastGeneration, plans, spent>>

(* The desired state of n without those changes of plan p that no later    *)
(* edit has replaced.                                                      *)
Undone(p, n) ==
    [t \in Types |->
        LET edits == SelectSeq(live[n].history, LAMBDA edit : t \in edit.types)
        IN  IF edits # <<>> /\ edits[1].plan = p THEN edits[1].was[t] ELSE live[n].wanted[t]]

(* Whether no other plan waits, no later one is being rolled out, and none *)
(* was repeated, overtaken or undone.  Undo.tla has the other rollbacks.   *)
IsPlain(p) ==
    \A q \in DOMAIN plans :
        /\ q = p \/ plans[q].version # plans[p].version
        /\ q > p => DOMAIN rollOut.copies = {}
        /\ \A n \in DOMAIN plans[q].entries :
              LET edits == {live[n].history[i] : i \in DOMAIN live[n].history} IN
              /\ (q = p /\ n \in Ahead(p) \ frozen) \/ \E edit \in edits : edit.plan = q
              /\ \A edit \in edits : edit.isUndo => edit.plan # 0

(* The desired state of n with plan p, whether that has reached n or still *)
(* waits.                                                                  *)
Done(p, n) == IF n \in Ahead(p) THEN Merged(plans[p].entries[n], n) ELSE live[n].wanted

(* The rollback marks and rejects the values of the plan in both cases.    *)
UndoOf(p, n) ==
    LET types   == Differing(Done(p, n), Undone(p, n))
        known   == IF live[n].mark = NoMark THEN live[n].wanted ELSE live[n].mark.planned
        planned == Taking(known, types, Done(p, n))
    IN  [wanted   |-> Undone(p, n),
         mark     |-> Mark(planned, live[n].mark.types \cup types, Undone(p, n)),
         rejected |-> live[n].rejected \cup {<<t, Done(p, n)[t]>> : t \in types},
         isUndo   |-> TRUE]

(* An operator rolls a plan back.                                          *)
\* Step: An operator rolls plan {p} back
RollBack(p) ==
    /\ Disturb /\ p \in DOMAIN plans /\ IsPlain(p) = TRUE
    /\ \E changed \in {{n \in Own : Undone(p, n) # Done(p, n)}} :
        LET names == {n \in changed : RollBackOutlivesRefresh \/ live[n].generation = live[n].fence}
            wrong == {n \in changed : Undone(p, n).A # Done(p, n).A /\ files = plans[p].version}
        IN  /\ WriteByHand(TLCEval([n \in names |-> UndoOf(p, n)]))
            /\ witness' = [Noted(0, {}) EXCEPT !.byHand = @ \cup (names \X Types), !.tried = @ \ Redefined,
                                               !.banned = {<<n, Done(p, n).A>> : n \in wrong} \ (Own \X {Start})]
    /\ UNCHANGED worldVars

(* An operator aborts the rollout.  The names return to the desired states *)
(* in their copies, and get the answers that the present facts allow.      *)
(* The script rollouts-dead-backends.txt has the rule for a gate's abort.  *)
AbortRollOut ==
    /\ "abort" \in Disturbances /\ Disturb /\ rollOut.phase = "running"
    /\ Write([n \in {n \in DOMAIN rollOut.copies \ frozen : UndoNeverWaits \/ ~IsDead(n, rollOut.copies[n])} |->
                 [wanted |-> rollOut.copies[n], mark |-> live[n].mark,
                  rejected |-> live[n].rejected, isUndo |-> TRUE]], Drawn, 0, {})
    /\ rollOut' = [NoRollOut EXCEPT !.phase = "aborted",
                                    !.copies = Only(rollOut.copies, DOMAIN rollOut.copies \cap frozen)]
    /\ witness' = [Noted(0, {}) EXCEPT !.banned = Bans(witness.tried \ frozen), !.tried = {},
                                       !.moved = FALSE, !.passed = FALSE]
    /\ UNCHANGED worldVars

(* An operator freezes a name, or ends its freeze.                         *)
SwitchFreeze(n) ==
    /\ Disturb
    /\ frozen' = IF n \in frozen THEN frozen \ {n} ELSE frozen \cup {n}
    /\ witness' = Stale
    /\ UNCHANGED <<files, facts, now, storeVars>>

(* Cleanup or an operator deletes a plan, which may be live or still       *)
(* wait.                                                                   *)
\* Step: Cleanup deletes plan {p}
DeletePlan(p) ==
    /\ Disturb /\ p \in DOMAIN plans /\ plans[p].entries # <<>>
    /\ plans' = [plans EXCEPT ![p].entries = <<>>]
    /\ UNCHANGED <<worldVars, lastGeneration, live, spent, rollOut, witness>>

-----------------------------------------------------------------------------
AtFirst(n) == IF n = "new" THEN Nothing ELSE [A |-> IF n = "alias" THEN n ELSE Start, TXT |-> "text 1"]

Init ==
    /\ files = [n \in Own |-> AtFirst(n)]
    /\ facts = [health |-> [a \in Addresses |-> IF a \in Members(Start) THEN "up" ELSE "unchecked"],
                old    |-> {},
                drain  |-> [a \in Addresses |-> NoDrain]]
    /\ live = [n \in Names |->
          [wanted     |-> AtFirst(n),
           fence      |-> 0,         \* the generation of the last write of `wanted`
           answer     |-> Whole(IF n = "new" THEN "none" ELSE Start),
           generation |-> 0,         \* rises with every change of the answer
           drained    |-> {},        \* the addresses that only a drain keeps out
           removed    |-> 0,         \* what velocity has counted in this hour
           mark       |-> NoMark,
           rejected   |-> {},        \* the pairs <<type, value>> that were rolled back
           history    |-> <<>>]]     \* the edits, newest first
    /\ now = 0 /\ frozen = {} /\ disturbed = 0 /\ lastGeneration = 0 /\ plans = <<>> /\ spent = 0
    /\ rollOut = NoRollOut /\ witness = Unseen

(* Each disturbance leads to one plan at most, which TypeOK checks.        *)
PlanNumbers == 1..MaxDisturbances

(* An enactor writes all names at once, or any single name but the apex.   *)
Slices == {Own} \cup {{n} : n \in Own \ {"apex"}}

Under(kind, set) == If(kind \in Disturbances, set)

Work ==
    \/ \E names \in SUBSET Own \ {{}} : Plan(names)
    \/ \E p \in PlanNumbers, slice \in Slices : EnactPlan(p, slice)
    \/ \E n \in Names : Refresh(n)
    \/ \E a \in Addresses : Check(a)
    \/ PassGate \/ ResumeRollOut \/ TimePasses

Next ==
    \/ Work
    \/ \E names \in Covers, value \in Edits : EditFiles(names, value)
    \/ \E a \in Under("health", Backends) : ChangeHealth(a)
    \/ \E a \in Backends, strength \in Under("drain", {NoDrain, Gentle}) \cup Under("forced drain", {Forced}) :
          SetDrain(a, strength)
    \/ \E n \in Touched \cap Own, type \in Under("put A", {"A"}) \cup Under("put TXT", {"TXT"}) : Put(n, type)
    \/ \E n \in Under("give back", Touched) : GiveBack(n)
    \/ \E n \in Under("freeze", Touched) : SwitchFreeze(n)
    \/ \E p \in Under("roll back", PlanNumbers) : RollBack(p)
    \/ \E p \in Under("cleanup", PlanNumbers) : DeletePlan(p)
    \/ \E a \in Under("expiry", Backends) : ReportExpires(a)
    \/ AbortRollOut

Spec == Init /\ [][Next]_vars

(* This is ENABLED Work, which TLC would evaluate much more slowly.        *)
HasWork ==
    \/ rollOut.phase = "aborted" \/ CanPass \/ WaitsForTime
    \/ \E n \in Own : NeedsPlan(n)
    \/ \E a \in Addresses : AwaitsCheck(a)
    \/ \E n \in Names : IsDue(n)
    \/ \E p \in DOMAIN plans : Accepted(p, Own) # {}

(* The programs stop only when they have no work.                          *)
FairSpec == Spec /\ ([]<>~HasWork \/ []<><<TRUE>>_vars)

(* Only the order of a generation among the plans matters, so TLC takes    *)
(* states for equal that differ in nothing else.                           *)
View ==
    LET Place(g) == {p \in DOMAIN plans : plans[p].generation <= g}
    IN  <<worldVars, disturbed, spent, rollOut, witness,
          [p \in DOMAIN plans |-> [plans[p] EXCEPT !.generation = 0]],
          [n \in Names |-> [live[n] EXCEPT !.fence = Place(@), !.generation = Place(@)]]>>

TypeOK == Len(plans) <= disturbed /\ spent >= 0

-----------------------------------------------------------------------------
(* Failover  *)

(* No drain moves a client to an address with a stale health state.        *)
Good(n) == (Members(live[n].wanted.A) \cap With(facts, "up")) \ (Out(facts) \cup facts.old)

(* The policy fail-open applies, because most of each pool with a good     *)
(* address is not up.                                                      *)
IsFailingOpen(n) ==
    LET pools == AllPools(live[n].wanted.A) IN
    \A pool \in {pools[i] : i \in DOMAIN pools} :
        pool \cap Good(n) # {} => 2 * Cardinality(pool \cap With(facts, "up")) < Cardinality(pool)

(* The guard velocity allows no further removal from a pool that is still  *)
(* in use.                                                                 *)
IsHeldByGuard(n, client) ==
    LET answer == live[n].answer
        pools  == AllPools(live[n].wanted.A)
    IN  /\ 100 * (live[n].removed + 1) > Velocity * (live[n].removed + Cardinality(AllIn(answer)))
        /\ \E i \in DOMAIN pools : answer[client] \subseteq pools[i]

IsServedWell(n, client) ==
    LET answer == live[n].answer[client]
        usable == (Members(live[n].wanted.A) \cap With(facts, "up")) \ Drained(facts, Forced)
    IN  \/ answer \cap Out(facts) = {}
        \/ /\ usable # {} => answer \ With(facts, "down") # {}
           /\ \/ IsHeldByGuard(n, client)
              \/ /\ Good(n) = {} \/ IsFailingOpen(n)
                 /\ answer \cap Drained(facts, Forced) # {}
                        => AllIn(Pools(live[n].wanted.A, client)) \subseteq Drained(facts, Forced)

IsLikeTarget(client) == live["alias"].answer[client] \subseteq live["a"].answer[client]

(* Once no refresh is due, no client may get a dead or drained address     *)
(* while its record has a healthy one that is not drained.  Only a freeze, *)
(* the record's failure policy or the guard on removals may prevent that.  *)
(* Only a forced drain may take the last healthy address.                  *)
FailOver ==
    \A n \in Names \ frozen :
        \/ \A client \in Clients : IF n = "alias" THEN IsLikeTarget(client) ELSE IsServedWell(n, client)
        \/ IsDue(n)

(* An edit or an undo must not bring back the health of another time, and  *)
(* an alias must not lag behind its target, even for one step.             *)
NoStaleAnswer ==
    [][/\ \A n \in Redefined, client \in Clients :
             live'[n].answer[client] \cap Out(facts) \subseteq live[n].answer[client] \/ IsServedWell(n, client)'
       /\ "alias" \in Names \ frozen /\ live'["a"].answer # live["a"].answer
              => \A client \in Clients : IsLikeTarget(client)']_vars

(* An answer may change only by an edit, a drain, a new health state, or   *)
(* the end of a freeze or of a guard's wait.  Verdicts.tla shows that a    *)
(* new health state needs a new result or a lost vote.                     *)
AnswerHasCause ==
    [][\/ UNCHANGED <<live, facts>>
       \/ facts'.drain # facts.drain \/ now' # now
       \/ \E a \in Addresses \ Unchecked(facts') : a \in facts.old \/ facts'.health[a] # facts.health[a]
       \/ \A n \in Own \ Redefined : IsDue(n) \/ (UNCHANGED live[n].answer /\ ~IsDue(n)')]_vars

-----------------------------------------------------------------------------
(* Containment.  This property, Truth and UndoIsFree speak only of what an *)
(* observer has: the files, the facts, the witness, what the store shows,  *)
(* and which commands it accepts.  If they used the operators of the       *)
(* rules, a wrong operator would make the same mistake in the rule and in  *)
(* its test.                                                               *)

IsUntouched(n) == \A t \in Types : <<n, t>> \notin witness.byHand

(* What an entry of the files asks for at n.                               *)
Asked(entry, n) == [t \in Types |-> IF entry[t] = "kept" THEN live[n].wanted[t] ELSE entry[t]]

(* The names of plan p that neither this plan nor a newer write has        *)
(* reached.                                                                *)
Pending(p) == {n \in DOMAIN plans[p].entries : live[n].fence < plans[p].generation}

HasPendingEdit(p) ==
    \E n \in Pending(p) : \E asked \in {Asked(plans[p].version[n], n)} :
        IsUntouched(n) /\ asked # live[n].wanted /\ ~TakesBack(p, n, asked)

IsContained ==
    /\ Cardinality(witness.tried) > 1 => witness.passed
    /\ Share > 0 => Cardinality({n \in Own : witness.last[n].isEdit /\ witness.last[n].at = now}) <= Share
    /\ \A n \in Own : /\ <<n, live[n].wanted.A>> \notin witness.banned
                      /\ AllIn(live[n].answer) \subseteq Members(live[n].wanted.A)

(* What must be true of a step in which plan p changes the name n.         *)
IsCareful(p, n) ==
    /\ \A a \in AllIn(live'[n].answer) \ AllIn(live[n].answer) : facts.health[a] # "unchecked"
    /\ plans[p].version[n].TXT = "kept" => live'[n].wanted.TXT = live[n].wanted.TXT
    /\ n = "apex" /\ Staged => \A m \in Pending(p)' : m \in frozen \/ ~ENABLED EnactPlan(p, {m})

(* Edits must change no more names than the budget and the stage allow,    *)
(* and a refused or undone routing policy must be in no answer.  A plan    *)
(* must bring no unchecked address, leave the types that it keeps, and     *)
(* change the apex after all names that the store does not refuse.  A      *)
(* rollout must not end on a stage that it has not tried.                  *)
Containment ==
    [][/\ IsContained'
       /\ \A n \in Rewritten : \A p \in {witness'.last[n].plan} \ {0} : IsCareful(p, n)
       /\ rollOut.phase = "running" /\ rollOut'.phase = "idle" /\ ~witness.moved =>
             \A p \in DOMAIN plans : plans[p].version = rollOut.version => ~HasPendingEdit(p)]_vars

-----------------------------------------------------------------------------
(* Truth *)

(* The condition that the store reports for a name.                        *)
Condition(n) ==
    LET name     == live[n]
        answered == AllIn(name.answer)
        members  == IF n = "alias" THEN AllIn(live["a"].answer) ELSE Members(name.wanted.A)
        checked  == Members(live[IF n = "alias" THEN "a" ELSE n].wanted.A)
    IN  IF /\ name.wanted.A = "static" /\ "A" \in name.mark.types
           /\ name.mark.planned.A # "none"
           /\ \/ <<"A", name.mark.planned.A>> \notin name.rejected
              \/ ~SelectSeq(name.history, LAMBDA edit : "A" \in edit.types)[1].isUndo
        THEN "static"
        ELSE IF name.wanted.A \in {"static", "none"} THEN "normal"
        ELSE IF answered \cap checked \cap With(facts, "down") # {} THEN "answers dead"
        ELSE IF answered \cap Drained(facts, Gentle) # {} THEN "answers drained"
        ELSE IF n \in Own /\ members \cap Unchecked(facts) # {} THEN "unchecked"
        ELSE IF n \in Own /\ \E c \in Clients : name.answer[c] \ Whole(name.wanted.A)[c] # {} THEN "on fallback"
        ELSE IF members \cap Out(facts) # {} THEN "degraded"
        ELSE "normal"

IsDrift(n) ==
    \/ Differs(n) \/ live[n].mark # NoMark
    \/ DriftHasConditions /\ Condition(n) \in {"answers dead", "answers drained"}

(* This is ENABLED Refresh(n), which TLC would evaluate much more slowly.  *)
(* If IsDue wrongly holds, the witness sees the result of that refresh.    *)
CanRefresh(n) == IsDue(n)

IsAsInFiles(n) == Asked(files[n], n) = live[n].wanted
AnswersWell(n) == \A a \in AllIn(live[n].answer) : facts.health[a] # "down" /\ facts.drain[a] = NoDrain

(* After a drain, a name must have the answer of the preview, or get it    *)
(* with its next refresh.  A name must be listed as drift if it differs    *)
(* from the files, or answers with a dead or drained address.  Otherwise   *)
(* only a manual change may put it on that list.                           *)
Truth ==
    \A n \in Own :
        /\ witness.preview # <<>> /\ live[n].answer # witness.preview[n] => CanRefresh(n) /\ ~witness.misled
        /\ IF IsAsInFiles(n) /\ AnswersWell(n) THEN IsUntouched(n) => ~IsDrift(n) ELSE IsDrift(n)

-----------------------------------------------------------------------------
(* Progress *)

HasArrived(n) == \A t \in Types : files[n][t] \in {live[n].wanted[t], "kept"} \/ <<n, t>> \in witness.byHand

NeedsOverride(n) ==
    /\ Waiting(n) # {}
    /\ \/ Share \in 1..(Cardinality(DOMAIN plans[Max(Waiting(n))].entries) - 1)
       \/ IsDead(n, Merged(files[n], n))
       \/ IsTooFast([live[n] EXCEPT !.removed = 0], Merged(files[n], n))

(* With passing gates, the newest files must arrive at every name, except  *)
(* where a person has changed or frozen it, where the edit is larger than  *)
(* a guard ever allows, or where its backends are dead.  This includes     *)
(* promise 4, because any plan may be deleted.                             *)
Progress == <>[](\A n \in Own \ frozen : HasArrived(n) \/ NeedsOverride(n))

(* A failover must not overtake a plan that waits.                         *)
NoPlanIsOvertaken ==
    [][\A n \in Own : live'[n].answer # live[n].answer /\ live'[n].wanted = live[n].wanted
                          => live'[n].fence = live[n].fence]_vars

IsOutOfUse(definition) == \A a \in Members(definition) : facts.health[a] = "down" \/ facts.drain[a] = Forced

(* The files must be able to take an edit back at once, unless the earlier *)
(* backends are dead, or a person has changed or frozen the name.  When    *)
(* each edit was followed by its undo, the whole budget must be free       *)
(* again.                                                                  *)
UndoIsFree ==
    /\ \A p \in DOMAIN plans : \A n \in Pending(p) \ frozen : \A asked \in {Asked(plans[p].version[n], n)} :
          TakesBack(p, n, asked) /\ IsUntouched(n) /\ ~IsOutOfUse(asked.A) =>
              ENABLED (EnactPlan(p, {n}) /\ live'[n].wanted = asked)
    /\ ~witness.piled /\ (\A n \in Own : ~witness.last[n].isEdit) => spent = 0

-----------------------------------------------------------------------------
(* Promises 1 to 3.  WantedRefinement.tla maps this module to Holdfast.    *)

(* Promise 1 is that the desired state of a name changes only under a      *)
(* newer fence, and its answer only under a newer generation.              *)
ForwardOnly ==
    [][\A n \in Names :
          /\ live'[n].fence > live[n].fence \/ UNCHANGED <<live[n].fence, live[n].wanted>>
          /\ live'[n].generation > live[n].generation \/ UNCHANGED <<live[n].generation, live[n].answer>>]_vars

Served(n) == IF LiveByValue \/ ~HasLostItsPlan(n) THEN live[n].answer ELSE Whole("none")

(* Promise 2 is that every client gets an address, from the name or from   *)
(* the wildcard.                                                           *)
NeverEmpty == \A n \in Names : (n = "new" /\ live[n].wanted = Nothing) \/ \A c \in Clients : Served(n)[c] # {}

(* A plan that has an address for a new name must not hide the wildcard    *)
(* without giving the name an address.                                     *)
NewNameGetsAddress ==
    [][\A n \in Own, p \in DOMAIN plans :
          /\ live[n].wanted = Nothing /\ live'[n].wanted # Nothing
          /\ live'[n].fence = plans[p].generation /\ plans[p].entries[n].A # "none"
          => live'[n].wanted.A # "none"]_vars

(* Promise 3 is that deleting a plan changes no answer.                    *)
CleanUpIsSafe ==
    [][(\E p \in DOMAIN plans : plans'[p].entries # plans[p].entries) => \A n \in Names : Served(n)' = Served(n)]_vars

(* A freeze must stop all automation, even a failover.                     *)
FrozenStays == [][\A n \in frozen : UNCHANGED <<live[n].wanted, live[n].answer>>]_vars

-----------------------------------------------------------------------------
(* The following properties are not promised. *)

(* After an abort, no plan may bring a new routing policy.                 *)
AbortHoldsEveryPlan ==
    [][rollOut.phase = "aborted" => \A n \in Redefined : live'[n].wanted.A \in {Start, "static"}]_vars

(* The apex must wait for every other name that is not frozen.             *)
ApexWaitsForAll ==
    [][\A p \in DOMAIN plans : "apex" \in Pending(p) \ Pending(p)' /\ disturbed' = disturbed
                                   => Pending(p)' \subseteq frozen]_vars

(* No name may get the routing policy of files that a guard has refused.   *)
RefusedFilesStayOut ==
    [][\A p \in DOMAIN plans : IsTooBroad(p) =>
          \A n \in Redefined : live'[n].wanted.A # plans[p].version[n].A]_vars

-----------------------------------------------------------------------------
(* A situation that a configuration must reach.                            *)

(* The second of two different edits is live, and an enactor can still     *)
(* come with the first.  Cleanup has deleted the live plan, and a dead     *)
(* backend has left the answer since that plan went live.                  *)
NoOctober ==
    ~\E n \in Own :
        /\ Len(plans) >= 2 /\ Cardinality({Start, plans[1].version[n].A, plans[2].version[n].A}) = 3
        /\ n \in DOMAIN plans[1].entries /\ Len(live[n].history) = 1
        /\ live[n].fence = plans[2].generation /\ plans[2].entries = <<>>
        /\ live[n].generation = lastGeneration /\ lastGeneration > live[n].fence
        /\ \E a \in AllIn(Whole(live[n].wanted.A)) \ AllIn(live[n].answer) : facts.health[a] = "down"

-----------------------------------------------------------------------------
(* Flawed operators, which `_bug_` configurations put in the place of      *)
(* IsReturn, IsEditedSince and Completed.                                  *)

IsAnyLaterPlan(p, n)         == IsEditedSince(n, plans[p].at)
IsEditedAfter(n, hour)       == live[n].history # <<>> /\ live[n].history[1].at > hour /\ ~live[n].history[1].isUndo
AlwaysKeptText(entry, other) == [entry EXCEPT !.TXT = other.TXT]

-----------------------------------------------------------------------------
(* For the comparison with the code.  `Compared` is what both must agree   *)
(* on, and the operators that begin with `Sends` hold when the command is  *)
(* within the bounds of the model.                                         *)

Compared ==
    [live   |-> [n \in Names |->
                    Only(live[n], {"wanted", "fence", "answer", "generation", "removed"})
                    @@ [byHand |-> live[n].mark.types, condition |-> Condition(n), isDue |-> IsDue(n)]],
     spent  |-> spent,
     stages |-> Only(rollOut, {"phase", "isFirstStage", "changed", "copies"})]

SendsEnactPlan(p, slice) == p \in DOMAIN plans /\ slice \cap DOMAIN plans[p].entries # {}
SendsRefresh(n)          == TRUE
SendsPassGate            == rollOut.phase = "running"
SendsPut(n, type)        == MayDisturb /\ live[n].wanted[type] # "static"
SendsRollBack(p)         == MayDisturb /\ p \in DOMAIN plans /\ IsPlain(p)
SendsGiveBack(n)         == MayDisturb

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers == [n \in Names |-> Served(n)]
=============================================================================
