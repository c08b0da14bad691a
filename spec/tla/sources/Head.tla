-------------------------------- MODULE Head --------------------------------
(***************************************************************************)
(* Planners with clones that lag, and a store that keeps the head, which   *)
(* is the commit that it has accepted last. The promises speak of the      *)
(* repository, which the store never sees.                                 *)
(*                                                                         *)
(* The fence orders plans, and the head orders what goes into them. A plan *)
(* lists only differences, so it moves the head by compare-and-swap. The   *)
(* same step marks the names that have left the files, and the store       *)
(* retires them only while the head is fully applied.                      *)
(*                                                                         *)
(* The commits form one line here. Versions.tla has forced pushes and      *)
(* files without an order, Branches.tla has side branches, Retirement.tla  *)
(* has the permission to retire names and its budget, and Reverts.tla has  *)
(* the reasons for the conditions under which a new name needs no delay.   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, SourceRules

CONSTANTS
    Names,           \* the hosts "a" and "b", the wildcard "*", the MX record "mx"
    Commits,         \* the number of commits
    Second, Later,   \* what the second commit and later ones may be; see Files
    Planners,        \* those that can stall; any number of others plan at once
    Disturbances,    \* the kinds of disturbance in this model
    MaxDisturbances  \* how many of them happen in one run

ASSUME Disturbances \subseteq
    { "stall", "open early", "omit", "abandon", "overtake", "roll back",
      "roll back marked", "delete", "other team", "other edit", "forget" }

VARIABLES
    repo,        \* the files of each commit, the oldest first
    work,        \* planner -> what it is about to send, or Idle
    head,        \* all that the store keeps of the source; see Init
    theirs,      \* name -> "no", or whether another source got it "first" or "second"
    generation,  \* the last one that was drawn
    plans,       \* the sealed plans, with the edits that can still go live
    live,        \* name -> its entry and its fence; see Init
    disturbed,   \* the number of disturbances so far
    asOf         \* name -> the commit whose entry it has: a witness

vars == <<repo, work, head, theirs, generation, plans, live, disturbed, asOf>>

-----------------------------------------------------------------------------
(* The repository. The entry of a host or of the wildcard is an address.   *)
(* The entry of "mx" is 1 if it points to "a", and 2 if it points to "b".  *)

Absent == 0

Entries(a, b, wildcard, mx) ==
    [n \in Names |-> CASE n = "a" -> a [] n = "b" -> b [] n = "*" -> wildcard [] n = "mx" -> mx]

Files(kind) ==
    CASE kind = "first"        -> Entries(1, Absent, Absent, 1)
      [] kind = "edited"       -> Entries(2, Absent, Absent, 1)
      [] kind = "grown"        -> Entries(1, 1, Absent, 1)
      [] kind = "renamed"      -> Entries(Absent, 1, Absent, 2)
      [] kind = "half renamed" -> Entries(Absent, 1, Absent, 1)
      [] kind = "wildcard"     -> Entries(Absent, Absent, 1, 1)

Named(entries)   == {n \in Names : entries[n] # Absent}
Targets(entries) == IF "mx" \in Named(entries) THEN {<<"a", "b">>[entries["mx"]]} ELSE {}

(* Somebody pushes a commit. All commits come before all other steps. That *)
(* loses no run, because a clone may be at any commit at any time.         *)
\* Step: Somebody pushes a commit with the versions {files}
Commit(files) ==
    /\ Len(repo) < Commits
    /\ files \in {Files(kind) : kind \in IF Len(repo) = 1 THEN Second ELSE Later}
    /\ repo' = Append(repo, files)
    /\ UNCHANGED <<work, head, theirs, generation, plans, live, disturbed, asOf>>

IsUnderWay == Len(repo) = Commits /\ head.exists

MayDisturb(kinds) ==
    /\ IsUnderWay /\ kinds \subseteq Disturbances
    /\ disturbed + Cardinality(kinds) <= MaxDisturbances

Disturb(kinds) == MayDisturb(kinds) /\ disturbed' = disturbed + Cardinality(kinds)

-----------------------------------------------------------------------------
(* The store.                                                              *)

Zone       == [n \in Names |-> live[n].entry]
Waiting(n) == {plan \in plans : n \in DOMAIN plan.edits}
RolledBack == {n \in head.names : live[n].undone # Absent}
Shared     == {n \in Names : theirs[n] # "no"}
HasOrHad   == head.names \cup head.marks

(* The k-th newest of some plans.                                          *)
Newest(k, some) ==
    CHOOSE plan \in some : Cardinality({it \in some : it.generation >= plan.generation}) = k

(* Some plans without the edits that the fences of `state` refuse.         *)
Admitted(some, state) ==
    LET Open(plan) == {n \in DOMAIN plan.edits : plan.generation > state[n].fence}
    IN  {[plan EXCEPT !.edits = [n \in Open(plan) |-> plan.edits[n]]] :
            plan \in {it \in some : Open(it) # {}}}

IsWhollyLive ==
    /\ head.isPlanned
    /\ WaitingPlanHolds => \A n \in HasOrHad : Waiting(n) = {}
    /\ RollBackHolds => RolledBack = {}

(* The code compares revisions to find out what has happened since a       *)
(* planner opened its plan or read the head. Here `missed` collects that.  *)
Idle == [generation |-> 0, commit |-> 0, edits |-> <<>>, isWhole |-> FALSE, missed |-> {}]

Missing(w, event) == IF w = Idle THEN w ELSE [w EXCEPT !.missed = @ \cup {event}]
AfterMove(w)      == Missing(w, IF w.commit = 0 THEN "early move" ELSE "move")

(* The store has no files, so it cannot tell whether a disturbed head is   *)
(* still planned. A planner has to compare the zone and confirm that.      *)
DoubtIf(condition) ==
    IF condition
    THEN /\ head' = [head EXCEPT !.isPlanned = FALSE, !.delayRuns = FALSE]
         /\ work' = [p \in Planners |-> Missing(work[p], "doubt")]
    ELSE UNCHANGED <<head, work>>

IsRepair(w) == ~RepairsNeedHead /\ w.commit < head.commit /\ ~head.isPlanned

Accepts(w) ==
    /\ ForgettingMoves => head.exists
    /\ CompareAndSet => "move" \notin w.missed
    /\ OpeningCounts => "early move" \notin w.missed
    /\ OnlyNewerPlans => w.commit >= head.commit \/ IsRepair(w)
    /\ FirstSourceDecides => \A n \in DOMAIN w.edits : theirs[n] # "first"

(* A planner lists only differences, and a lost head would get no more.    *)
HeadAfter(w) ==
    LET names   == IF head.exists THEN Named(repo[w.commit]) ELSE DOMAIN w.edits
        left    == IF PlanMarks THEN head.names \ names ELSE {}
        marks   == (head.marks \cup left) \ (IF ReturnUnmarks THEN names ELSE {})
        planned == /\ PartlyPlannedHolds => w.isWhole
                   /\ DoubtOutlastsOffer => "doubt" \notin w.missed
                   /\ OvertakenOpenDoubts => \A n \in DOMAIN w.edits : w.generation > live[n].fence
    IN  [head EXCEPT !.commit = w.commit, !.names = names, !.marks = marks,
                     !.due = @ \cap marks, !.isPlanned = planned,
                     !.delayRuns = /\ @ /\ planned /\ DOMAIN w.edits = {}
                                   /\ RolledBackReturnStops => \A n \in names : live[n].undone = Absent]

(* The write that seals a plan, if there are edits, and moves the head.    *)
Move(w, senders) ==
    LET moves == (EmptyVersionMoves \/ DOMAIN w.edits # {}) /\ ~IsRepair(w)
        plan  == [generation |-> w.generation, commit |-> w.commit, edits |-> w.edits]
    IN  /\ Accepts(w) = TRUE
        /\ head' = IF moves THEN HeadAfter(w) ELSE head
        /\ plans' = plans \cup Admitted({plan}, live)
        /\ work' = [p \in Planners |->
              IF p \in senders THEN Idle ELSE IF moves THEN AfterMove(work[p]) ELSE work[p]]
        /\ theirs' = [n \in Names |-> IF n \in Shared \ head'.names THEN "first" ELSE theirs[n]]
        /\ asOf' = [n \in Names |->
              IF Waiting(n) = {} /\ Zone[n] = repo[w.commit][n] /\ w.commit > asOf[n]
              THEN w.commit ELSE asOf[n]]
        /\ UNCHANGED <<repo, live>>

-----------------------------------------------------------------------------
(* Planners. They remember nothing, so `plan submit --source` takes the    *)
(* same steps. A planner may omit names, as when it splits a large plan.   *)

(* A rollback stays until the files want something else than it has        *)
(* undone.                                                                 *)
Planned(n) ==
    IF Waiting(n) # {} THEN Newest(1, Waiting(n)).edits[n]
    ELSE IF live[n].undone # Absent THEN live[n].undone ELSE Zone[n]

Differences(c) == {n \in Named(repo[c]) : repo[c][n] # Planned(n)}

HasWork(c, omitted) ==
    /\ omitted \subseteq Differences(c)
    /\ c # head.commit \/ omitted # Differences(c) \/ (omitted = {} /\ ~head.isPlanned)

(* Leaving a name to the source that got it first is no disturbance.       *)
Omission(omitted) == IF \A n \in omitted : theirs[n] = "first" THEN {} ELSE {"omit"}

Opens(w, c, omitted) == w.generation = 0 /\ omitted # Differences(c)
Draw(w, c, omitted)  == generation' = IF Opens(w, c, omitted) THEN generation + 1 ELSE generation

Proposal(w, c, omitted) ==
    [w EXCEPT !.generation = IF Opens(w, c, omitted) THEN generation + 1 ELSE @,
              !.commit = c, !.isWhole = (omitted = {}),
              !.edits = [n \in Differences(c) \ omitted |-> repo[c][n]]]

SendsPlanAtOnce(c, omitted) == MayDisturb(Omission(omitted)) /\ HasWork(c, omitted)

(* A planner compares its clone with the store, and the store accepts the  *)
(* result.                                                                 *)
\* Step: A planner submits commit {c} [omitted: without {omitted}]
PlanAtOnce(c, omitted) ==
    /\ Disturb(Omission(omitted)) /\ HasWork(c, omitted) = TRUE
    /\ Draw(Idle, c, omitted)
    /\ Move(Proposal(Idle, c, omitted), {})

(* A planner with the last commit opens a plan, and stalls before it reads *)
(* the head.                                                               *)
\* Step: Planner {p} opens a plan, and stalls
OpenPlan(p) ==
    /\ work[p] = Idle /\ Disturb({"open early"})
    /\ generation' = generation + 1
    /\ work' = [work EXCEPT ![p].generation = generation']
    /\ UNCHANGED <<repo, head, theirs, plans, live, asOf>>

(* A planner reads the head, compares its clone with the store, and        *)
(* stalls.                                                                 *)
\* Step: Planner {p} compares commit {c} with the store
Compare(p, c) ==
    /\ work[p].commit = 0 /\ c >= head.commit
    /\ IF work[p] = Idle THEN Disturb({"stall"}) /\ HasWork(c, {}) = TRUE
       ELSE Disturb({}) /\ c = Commits /\ Differences(c) # {}
    /\ Draw(work[p], c, {})
    /\ work' = [work EXCEPT ![p] = Proposal(@, c, {})]
    /\ UNCHANGED <<repo, head, theirs, plans, live, asOf>>

SendsSealPlan(p)      == DOMAIN work[p].edits # {}
SendsOfferVersions(p) == DOMAIN work[p].edits = {} /\ work[p].commit # 0

(* A stalled planner seals its plan.                                       *)
\* Step: Planner {p} seals its plan
SealPlan(p) == SendsSealPlan(p) /\ Move(work[p], {p}) /\ UNCHANGED <<generation, disturbed>>

(* A stalled planner offers a commit that needs no plan.                   *)
OfferVersions(p) ==
    SendsOfferVersions(p) /\ Move(work[p], {p}) /\ UNCHANGED <<generation, disturbed>>

-----------------------------------------------------------------------------
(* Enactors and the leader.                                                *)

(* An enactor makes a waiting plan live at one name. It may take any of    *)
(* these plans, and a guard may hold the name for any time.                *)
\* Step: An enactor enacts the plan of commit {asOf'[n]} at {n}
EnactPlan(k, n) ==
    /\ k <= Cardinality(Waiting(n))
    /\ LET plan  == Newest(k, Waiting(n))
           entry == plan.edits[n]
       IN  /\ live' = [live EXCEPT ![n] =
                 IF entry = @.undone THEN [@ EXCEPT !.fence = plan.generation]
                 ELSE [entry |-> entry, fence |-> plan.generation, undone |-> Absent,
                       before |-> IF entry = @.entry THEN Absent ELSE @.entry,
                       isNew |-> IF entry = @.entry THEN @.isNew
                                 ELSE @.entry = Absent /\ "*" \in Named(Zone)]]
           /\ asOf' = [asOf EXCEPT ![n] = plan.commit]
    /\ plans' = Admitted(plans, live')
    /\ UNCHANGED <<repo, work, head, theirs, generation, disturbed>>

(* A write without a plan draws a generation, so it overtakes all plans.   *)
Write(names, entry, undone) ==
    /\ generation' = IF names = {} THEN generation ELSE generation + 1
    /\ live' = [n \in Names |->
          IF n \notin names THEN live[n]
          ELSE [entry |-> entry, fence |-> generation', undone |-> undone, before |-> Absent,
                isNew |-> FALSE]]
    /\ plans' = Admitted(plans, live')
    /\ UNCHANGED <<repo, theirs, asOf>>

SendsRetire == head.marks # {}

Orphans == (head.marks \cap Named(Zone)) \ (IF OtherSourceKeeps THEN Shared ELSE {})

(* The new names for which the wildcard can answer again.                  *)
Reverted == {n \in Orphans : /\ live[n].isNew /\ "*" \in Named(Zone) \ Orphans
                             /\ RevertSparesHost => n \notin Targets(Zone)}

(* The leader starts the delay of the marked names. It deletes those that  *)
(* are reverted, or else those that are due. A stalled planner may have    *)
(* found such a name live and left it out of its plan, so a deletion moves *)
(* the head.                                                               *)
Retire ==
    /\ SendsRetire /\ IsWhollyLive
    /\ LET gone == IF Reverted # {} THEN Reverted
                   ELSE {n \in Orphans : /\ MarkWaits => n \in head.due
                                         /\ live[n].undone = Absent
                                         /\ HostIsKept => n \notin Targets(Zone)}
       IN  /\ Write(gone, Absent, Absent)
           /\ head' = [head EXCEPT !.marks = Orphans \ gone, !.due = (@ \cap Orphans) \ gone,
                                   !.delayRuns = TRUE]
           /\ work' = IF RetirementMoves /\ gone # {}
                      THEN [p \in Planners |-> AfterMove(work[p])] ELSE work
    /\ UNCHANGED disturbed

SendsTick == head.marks # head.due

(* The delay passes, and no name is new any longer.                        *)
Tick ==
    /\ SendsTick /\ head.delayRuns
    /\ head' = [head EXCEPT !.due = head.marks]
    /\ live' = [n \in Names |-> [live[n] EXCEPT !.isNew = FALSE]]
    /\ UNCHANGED <<repo, work, theirs, generation, plans, disturbed, asOf>>

-----------------------------------------------------------------------------
(* Disturbances.                                                           *)

(* An operator abandons a waiting plan, or a planner withdraws it.         *)
AbandonPlan(k) ==
    /\ k <= Cardinality(plans) /\ Disturb({"abandon"})
    /\ plans' = plans \ {Newest(k, plans)}
    /\ DoubtIf(AbandoningDoubts /\ DOMAIN Newest(k, plans).edits \cap HasOrHad # {})
    /\ UNCHANGED <<repo, theirs, generation, live, asOf>>

(* A manual write overtakes the plans of a name, and leaves its entry as   *)
(* it is. An example is a TXT record that is put and deleted again.        *)
\* Step: A manual write overtakes the plans of {n}
Overtake(n) ==
    /\ Disturb({"overtake"}) /\ n \notin RolledBack \cup head.due
    /\ Waiting(n) # {} \/ \E p \in Planners : n \in DOMAIN work[p].edits
    /\ Write({n}, Zone[n], Absent)
    /\ DoubtIf(/\ OvertakingDoubts /\ Waiting(n) # {}
               /\ n \in IF OvertakenMarkDoubts THEN HasOrHad ELSE head.names)

(* An operator undoes the last edit of a name that all commits have, or    *)
(* that has left the files. Reconcile.tla has the other manual changes of  *)
(* names that leave the files, or for which a plan waits.                  *)
\* Step: An operator rolls {n} back
RollBack(n) ==
    /\ Disturb({IF n \in head.marks THEN "roll back marked" ELSE "roll back"})
    /\ live[n].before # Absent /\ Waiting(n) = {}
    /\ (n \in head.marks \/ \A c \in DOMAIN repo : n \in Named(repo[c])) = TRUE
    /\ Write({n}, live[n].before, Zone[n])
    /\ DoubtIf(n \in head.names)

(* An operator gives a name back to the files after a rollback.            *)
\* Step: An operator gives {n} back to the files
GiveBack(n) ==
    /\ n \in RolledBack
    /\ live' = [live EXCEPT ![n].undone = Absent]
    /\ DoubtIf(GivingBackDoubts)
    /\ UNCHANGED <<repo, theirs, generation, plans, disturbed, asOf>>

SendsDelete(n) ==
    /\ MayDisturb({"delete"}) /\ n \in Named(Zone) \ {"mx"} /\ Waiting(n) = {}
    /\ n \in head.names \/ \A c \in head.commit..Commits : n \notin Named(repo[c])

(* A script deletes a name under the permission to retire names. It does   *)
(* not try that at a name which is about to return to the files, because   *)
(* that would be a manual change of Reconcile.tla.                         *)
\* Step: A script deletes {n}
Delete(n) ==
    /\ SendsDelete(n) = TRUE /\ Disturb({"delete"})
    /\ FilesKeepName => n \notin head.names \cup Shared
    /\ Write({n}, Absent, Absent)
    /\ UNCHANGED <<head, work>>

(* A second team begins a source whose files have one of the live names.   *)
JoinSource(n) ==
    /\ Disturb({"other team"}) /\ Shared = {} /\ n \in Named(Zone) /\ Waiting(n) = {}
    /\ theirs' = [theirs EXCEPT ![n] = IF n \in head.names THEN "second" ELSE "first"]
    /\ head' = [head EXCEPT !.marks = @ \ {n}, !.due = @ \ {n}]
    /\ UNCHANGED <<repo, work, generation, plans, live, asOf>>

(* The second team edits a name that it got first. Our head may have that  *)
(* name too, or get it from a stalled planner that has found it as wanted. *)
OtherEdit(n) ==
    /\ Disturb({"other edit"}) /\ theirs[n] = "first" /\ Waiting(n) = {}
    /\ Write({n}, 3 - Zone[n], Absent)
    /\ LET Adds(w) == w.commit # 0 /\ n \in Named(repo[w.commit])
       IN  IF n \in head.names THEN DoubtIf(OtherEditDoubts)
           ELSE /\ head' = head
                /\ work' = [p \in Planners |->
                      IF LateOtherEditDoubts /\ Adds(work[p]) THEN Missing(work[p], "doubt")
                      ELSE work[p]]

(* An operator makes the store forget the source, or only its zone. No     *)
(* planner starts afterwards, but a stalled one may still wake up.         *)
ForgetSource ==
    /\ Disturb({"forget"})
    /\ head' = IF ForgettingMarksNothing
               THEN [head EXCEPT !.exists = FALSE, !.names = {}, !.marks = {}, !.due = {},
                                 !.isPlanned = FALSE, !.delayRuns = FALSE]
               ELSE [head EXCEPT !.exists = FALSE, !.names = {}, !.marks = HasOrHad]
    /\ theirs' = [n \in Names |-> IF n \in Shared THEN "first" ELSE "no"]
    /\ UNCHANGED <<repo, work, generation, plans, live, asOf>>

-----------------------------------------------------------------------------
Init ==
    /\ repo = <<Files("first")>>
    /\ head = [exists    |-> TRUE,
               commit    |-> 1,
               names     |-> Named(repo[1]),
               marks     |-> {},     \* the names that have left the files
               due       |-> {},     \* those of them whose delay has passed
               isPlanned |-> TRUE,   \* whether each difference is in a sealed plan
               delayRuns |-> FALSE]
    /\ live = [n \in Names |->
              [entry  |-> repo[1][n],
               fence  |-> 0,
               before |-> Absent,    \* the entry that a rollback would restore
               undone |-> Absent,    \* the entry that a rollback has replaced
               isNew  |-> FALSE]]    \* whether a plan has just created it below the wildcard
    /\ work = [p \in Planners |-> Idle] /\ theirs = [n \in Names |-> "no"]
    /\ generation = 0 /\ plans = {} /\ disturbed = 0 /\ asOf = [n \in Names |-> 1]

Omissions == {{}} \cup {{n} : n \in Names}

Next ==
    \/ \E files \in {Files(kind) : kind \in Second \cup Later} : Commit(files)
    \/ \E c \in 1..Commits, omitted \in Omissions : PlanAtOnce(c, omitted)
    \/ \E p \in Planners : OpenPlan(p) \/ SealPlan(p) \/ OfferVersions(p)
    \/ \E p \in Planners, c \in 1..Commits : Compare(p, c)
    \/ \E k \in 1..Commits, n \in Names : EnactPlan(k, n)
    \/ Retire
    \/ Tick
    \/ \E k \in 1..Commits : AbandonPlan(k)
    \/ \E n \in Names : Overtake(n) \/ RollBack(n) \/ GiveBack(n) \/ Delete(n) \/ JoinSource(n)
    \/ \E n \in Names : OtherEdit(n)
    \/ ForgetSource

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The promises.                                                           *)

(* No name may move to an older commit.                                    *)
NoOlderCommit == [][\A n \in Names : asOf'[n] >= asOf[n]]_vars

(* Whether neither enactors nor a planner with commit c have a step left.  *)
IsAtRest(c) ==
    /\ IsUnderWay /\ plans = {}
    /\ LET omitted == {n \in Differences(c) : theirs[n] = "first"}
       IN  ~(HasWork(c, omitted) /\ Accepts(Proposal(Idle, c, omitted)))

(* At rest, the zone must be as the newest commit that a planner has. A    *)
(* name may differ only for a reason that the drift lists: it was rolled   *)
(* back, it belongs to another source, or it is marked as gone.            *)
AsNewestOrListed ==
    \A c \in head.commit..Commits : IsAtRest(c) =>
        \A n \in Names :
            \/ Zone[n] = repo[c][n] \/ n \in RolledBack \/ theirs[n] = "first"
            \/ n \in head.marks \ Named(repo[c])

IsHeadInZone == \A n \in Named(repo[head.commit]) : Zone[n] = repo[head.commit][n]

(* If the store takes the head for fully applied, each name of that commit *)
(* must be as the commit says. Retirement and `drift --wait` rely on that. *)
WhollyLiveIsTrue == IsWhollyLive => IsHeadInZone

(* The delay of a retirement may run only while each name is as the head's *)
(* commit says.                                                            *)
DelayRunsOnlyWhileLive == head.delayRuns => IsHeadInZone

Answers(entries, n) == {n, "*"} \cap Named(entries) # {}

(* A name to which every commit gives an address, itself or by a wildcard, *)
(* must never lack one.                                                    *)
AlwaysAnswers == (\A c \in DOMAIN repo : Answers(repo[c], "a")) => Answers(Zone, "a")

Deleted == Named(Zone) \ Named(Zone')

(* A deletion by a script counts as a disturbance, and a retirement does   *)
(* not.                                                                    *)
Retired == IF disturbed' = disturbed THEN Deleted ELSE {}

(* No live record may lose its target by a retirement.                     *)
TargetsStay == [][Retired \cap Targets(Zone') = {}]_vars

(* No name may be deleted while it is in the head of any source.           *)
NamesOfFilesStay == [][Deleted \cap (Named(repo[head.commit]) \cup Shared) = {}]_vars

(* A name may be retired only while all of the commit that lacks it is     *)
(* live. Unless it is reverted, its delay must have passed too.            *)
RetiredAfterItsCommit ==
    [][Retired # {} => Retired \subseteq head.due \cup Reverted /\ IsHeadInZone]_vars

(* No plan may change a name that another source got first, because the    *)
(* two sources would undo each other's plans for ever.                     *)
OneSourceDecides ==
    [][\A n \in Names : theirs[n] = "first" => Cardinality(Waiting(n)') <= Cardinality(Waiting(n))]_vars

(* However many planners have a commit, no two plans may wait with the     *)
(* same edit of it.                                                        *)
OnePlanForACommit ==
    \A n \in Names : \A one, other \in Waiting(n) : one.commit = other.commit => one = other

(* A name is retired while a stalled planner has a commit that brings it   *)
(* back. This is not a promise, and is false on purpose.                   *)
NoneReturnsTooLate ==
    ~\E p \in Planners : /\ work[p].commit > head.commit /\ SendsOfferVersions(p)
                         /\ Zone["a"] = Absent /\ repo[work[p].commit]["a"] # Absent

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared ==
    [zone    |-> Zone,
     planned |-> [n \in Names |-> Planned(n)],
     plans   |-> Cardinality(plans),
     theirs  |-> theirs,
     head    |-> IF head.exists THEN head ELSE [exists |-> FALSE],
     isWhollyLive |-> IsWhollyLive]

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers ==
    [n \in Names |->
        IF live[n].entry # Absent THEN <<"records of version", live[n].entry>>
        ELSE IF "*" \in Names /\ live["*"].entry # Absent THEN "records of the wildcard" ELSE {}]
=============================================================================
