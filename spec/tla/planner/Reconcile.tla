------------------------------ MODULE Reconcile -------------------------------
(***************************************************************************)
(* Planners compare their files with the store's desired state, and        *)
(* propose the differences.  They do not remember what they have proposed. *)
(* This module has what Wanted.tla leaves out: several planners, restarts, *)
(* names that leave the files, and the end of a manual change.  The store  *)
(* is reduced to what matters here: the fence, sealed plans that wait, and *)
(* the origin of what is live.  A freeze also stands for a guard that      *)
(* refuses a plan for some time.  A plan that waits at no name is deleted  *)
(* at once.                                                                *)
(*                                                                         *)
(* Head.tla and Versions.tla decide which files are the newest. The order  *)
(* in this module is that of planners of release 0.3.0, which have no      *)
(* source: the files that were read last win. `Latest`, `IsNewer`, the     *)
(* state file and all models with two planners describe only those         *)
(* planners, and do not protect against an old clone. Those models set     *)
(* `HasSource` to FALSE. The other rules hold for all planners.            *)
(*                                                                         *)
(* Generations have no bound.  The model is finite because disturbances    *)
(* are counted, and because planners come to rest, which is checked.       *)
(***************************************************************************)
EXTENDS Integers, FiniteSets, TLC, Rules

CONSTANTS
    Names,
    Planners,
    Disturbances,    \* the kinds of disturbance in this model
    MaxDisturbances  \* how many of them happen in one run

ASSUME Disturbances \subseteq
    { "edit", "remove", "put", "roll back", "abandon", "freeze",
      "alarm", "restart", "restart with state" }

\* Whether the planners are those of the current release.
HasSource == TRUE

VARIABLES
    files,        \* name -> its entry in the files, as their author has them
    generation,   \* the last generation that was drawn
    plans,        \* generation -> a sealed plan that waits at some name
    live,         \* name -> [generation, contents, origin, planned, types]
    frozen,       \* the frozen names
    alarm,        \* whether the store refuses proposals
    planners,     \* planner -> its files, and the plan that it is writing
    disturbed,    \* the number of disturbances so far
    edits         \* name -> what people can expect of their edits: a witness

worldVars == <<files, frozen, alarm, disturbed>>
storeVars == <<generation, plans, live>>
vars      == <<worldVars, storeVars, planners, edits>>

-----------------------------------------------------------------------------
(* Contents are a value for each of two record types.  The files give A    *)
(* the value 1 or 2, and people write 1 or 2 at either type.               *)

Types  == {"A", "TXT"}
First  == [type \in Types |-> 1]
Absent == 0    \* the entry of a name that is not in the files

Named(version)   == {n \in Names : version[n] # Absent}
Wish(version, n) == [First EXCEPT !["A"] = version[n]]

Overlay(contents, types, other) ==
    [type \in Types |-> IF type \in types THEN other[type] ELSE contents[type]]

Max(numbers) == CHOOSE x \in numbers : \A y \in numbers : y <= x
Restrict(f, keys) == [key \in keys |-> f[key]]

-----------------------------------------------------------------------------
(* The store.  A version of the files is a digest, so files that return to *)
(* earlier contents have the earlier version.  An origin is a version and  *)
(* the moment `since` at which a planner took these files in.              *)
(*                                                                         *)
(* A name is marked as changed manually if its `types` are not empty.      *)
(* `planned` is what planners last asked for there, and `origin` is the    *)
(* origin of that.                                                         *)

NoOrigin == [version |-> <<>>, since |-> 0]

IsMarked(n) == live[n].types # {}

WaitsAt(all, state, g, n) == n \in DOMAIN all[g].contents /\ g > state[n].generation
Waiting(n) == {g \in DOMAIN plans : WaitsAt(plans, live, g, n)}
Waits(n)   == Waiting(n) # {}
Newest(n)  == plans[Max(Waiting(n))]

CleanedUp(all, state) ==
    Restrict(all, {g \in DOMAIN all : \E n \in Names : WaitsAt(all, state, g, n)})

(* A plan states the desired state of the files.  A manual change outlasts *)
(* the plan if that state is unchanged, unless the plan `ends` the manual  *)
(* change.                                                                 *)
Outlasts(wish, ends, n) ==
    /\ HandEditsStay /\ IsMarked(n) /\ ~ends
    /\ HandEditsEnd => wish = live[n].planned

(* The edited types that stay once the plan is live.  With a source, a new *)
(* desired state ends the manual change only at the types that it changes. *)
Staying(wish, ends, n) ==
    IF Outlasts(wish, ends, n) THEN live[n].types
    ELSE IF HasSource /\ HandEditsStay /\ ~ends
    THEN {type \in live[n].types : wish[type] = live[n].planned[type]}
    ELSE {}

Completes(plan, n) == Outlasts(plan.contents[n], n \in plan.ends, n)
NewWishWaits(n)    == Waits(n) /\ ~Completes(Newest(n), n)

(* The store merges the manual change with the plan in the step that       *)
(* writes.                                                                 *)
AfterPlan(g, n) ==
    LET wish     == plans[g].contents[n]
        types    == Staying(wish, n \in plans[g].ends, n)
        contents == Overlay(wish, types, live[n].contents)
    IN  [generation |-> g, contents |-> contents, origin |-> plans[g].origin,
         planned |-> wish, types |-> IF contents = wish THEN {} ELSE types]

(* A manual change draws a generation, so it overtakes the plans that      *)
(* wait.                                                                   *)
AfterHandEdit(n, types, contents) ==
    LET overtakes == OvertakenPlanCounts /\ Waits(n)
        planned   == IF overtakes THEN Newest(n).contents[n] ELSE live[n].planned
        origin    == IF overtakes THEN Newest(n).origin ELSE live[n].origin
        earlier   == IF overtakes /\ MarkStartsAgain
                     THEN Staying(planned, n \in Newest(n).ends, n) ELSE live[n].types
        touched   == IF ~TypesApart THEN Types
                     ELSE IF TypesAddUp THEN earlier \cup types ELSE types
    IN  [generation |-> generation + 1, contents |-> contents, planned |-> planned,
         origin |-> IF MarkKeepsOrigin THEN origin ELSE NoOrigin,
         types |-> IF contents = planned THEN {} ELSE touched]

-----------------------------------------------------------------------------
(* The decision of planner p at name n.                                    *)

Version(p)   == planners[p].origin.version
Since(p)     == planners[p].origin.since
Wanted(p, n) == Wish(Version(p), n)

HasReturned(p, n)   == ReturnEndsMark /\ IsMarked(n) /\ live[n].generation < planners[p].entered[n]
KeepsHandEdit(p, n) == Outlasts(Wanted(p, n), HasReturned(p, n), n)

Target(p, n) ==
    Overlay(Wanted(p, n), Staying(Wanted(p, n), HasReturned(p, n), n), live[n].contents)

(* The desired state has become what a person wrote.  If the mark stayed,  *)
(* a later return of the desired state to `planned` would be taken for no  *)
(* change.                                                                 *)
MustEndMark(p, n) == EqualPlanEndsMark /\ IsMarked(n) /\ ~KeepsHandEdit(p, n)

Differs(p, n) ==
    IF ~StoreIsCompared /\ n \in DOMAIN planners[p].proposed THEN planners[p].proposed[n] # Wanted(p, n)
    ELSE IF WaitingPlansCount /\ Waits(n)
    THEN Newest(n).contents[n] # Wanted(p, n) \/ (HasReturned(p, n) /\ n \notin Newest(n).ends)
    ELSE live[n].contents # Target(p, n) \/ MustEndMark(p, n)

IsNewer(p, origin, g) ==
    /\ origin # NoOrigin
    /\ SameFilesShare => origin.version # Version(p)
    /\ (IF FilesOrderedByIntake THEN origin.since ELSE g) > Since(p)

HasNewerFiles(p, n) ==
    /\ NewerFilesWin
    /\ \/ IsNewer(p, live[n].origin, live[n].generation)
       \/ Waits(n) /\ IsNewer(p, Newest(n).origin, Max(Waiting(n)))

ToPropose(p) == {n \in Named(Version(p)) : Differs(p, n) /\ ~HasNewerFiles(p, n)}

(* Whether a plan waits that would change the name.  A planner with a      *)
(* source leaves any other plan alone.                                     *)
ChangeWaits(n) == Waits(n) /\ (HasSource => Newest(n).contents[n] # live[n].contents)

(* A plan from after the planner took in its files is of a planner that    *)
(* still wants the name, and would only be proposed again.                 *)
ToWithdraw(p) ==
    {g \in {Max(Waiting(n)) : n \in {n \in Names \ Named(Version(p)) : ChangeWaits(n)}} :
        /\ PlansWithdrawn
        /\ plans[g].planner = p \/ plans[g].origin.version \in planners[p].had
        /\ OnlyOlderWithdrawn => g < Since(p)}

(* The reason with which the planner lists the name as drift.              *)
Drift(p, n) ==
    IF Differs(p, n) THEN
        IF HasNewerFiles(p, n) THEN "newer files"
        ELSE IF planners[p].refused THEN "refused"
        ELSE "none"
    ELSE IF live[n].contents = Wanted(p, n) THEN "none"
    ELSE IF Waits(n) THEN (IF n \in frozen THEN "frozen" ELSE "waiting")
    ELSE IF KeepsHandEdit(p, n) THEN "changed by hand"
    ELSE "none"

HasWork(p) == ToPropose(p) # {} /\ (RefusalsRetried \/ ~planners[p].refused)

IsAtRest(p) == planners[p].open = 0 /\ ~HasWork(p) /\ ToWithdraw(p) = {}
AllAtRest   == \A p \in Planners : IsAtRest(p)

-----------------------------------------------------------------------------
(* The witness.  No planner can notice a desired state that changes and    *)
(* changes back between two comparisons, or tell whether a manual change   *)
(* came before or after a change that it has not planned yet.  So the      *)
(* promises about manual changes refer to moments at which the planners    *)
(* are at rest.                                                            *)
(*                                                                         *)
(*   must    the edited types that have to stay: they were edited while    *)
(*           the planners were at rest, and the wish is the same since     *)
(*   may     the edited types that may stay                                *)
(*   values  what people last wrote                                        *)
(*   wish    the wish when the planners were last at rest with no plan     *)
(*   recent  the types that were edited since then                         *)

(* The planner that took in its files last. Release 0.3.0 takes these for  *)
(* the newest files, although they may be an old copy.                     *)
Latest == CHOOSE p \in Planners : \A q \in Planners : Since(q) <= Since(p)

Unedited(wish) ==
    [must |-> {}, may |-> {}, values |-> First, wish |-> wish, recent |-> {}]

(* The witness with what the present state adds to it.                     *)
Noted ==
    IF ~AllAtRest THEN edits
    ELSE [n \in Names |->
        LET e == edits[n]
            changed == {type \in Types : Wanted(Latest, n)[type] # e.wish[type]}
            gone == (IF HasSource \/ changed = {} THEN changed ELSE Types) \ e.recent
        IN  IF n \notin Named(Version(Latest)) \/ Waits(n) THEN e
             ELSE [e EXCEPT !.wish = Wanted(Latest, n), !.may = @ \ gone, !.recent = {}]]

WishChanges(names) ==
    edits' = [n \in Names |-> [Noted[n] EXCEPT !.must = IF n \in names THEN {} ELSE @]]

Edited(n, types, contents) ==
    LET e == Noted[n]
        isKnown == n \in Named(Version(Latest)) /\ (AllAtRest \/ e.must # {})
    IN  edits' = [Noted EXCEPT ![n] =
            [e EXCEPT !.must = IF isKnown THEN @ \cup types ELSE {},
                      !.may = @ \cup types, !.recent = @ \cup types,
                      !.values = Overlay(@, types, contents)]]

-----------------------------------------------------------------------------
(* The planner's steps.  It draws a generation only if something differs,  *)
(* and compares again afterwards.  It can stall between any two steps.     *)

(* `had` are the earlier versions that it has seen, and `entered` is the   *)
(* `since` of the files with which it saw a name enter them, or 0.         *)
Started(version, since, had, entered) ==
    [origin |-> [version |-> version, since |-> since], had |-> had,
     entered |-> entered, open |-> 0,
     contents |-> <<>>, ends |-> {}, refused |-> FALSE, proposed |-> <<>>]

NoneEntered == [n \in Names |-> 0]

Closed(p) == [planners[p] EXCEPT !.open = 0, !.contents = <<>>, !.ends = {}]

(* In the code, `since` is a revision of the store.  Here one counter      *)
(* stands for both revisions and generations.                              *)
TakeIn(p, version, had, entered) ==
    /\ generation' = generation + 1
    /\ planners' = [planners EXCEPT ![p] = Started(version, generation', had, entered)]
    /\ WishChanges({n \in Names : version[n] # Version(Latest)[n] \/ entered[n] = generation'})
    /\ UNCHANGED <<plans, live>>

(* A planner takes in the current files.                                   *)
ReadFiles(p) ==
    /\ planners[p].open = 0 /\ Version(p) # files
    /\ TakeIn(p, files, planners[p].had \cup {Version(p)},
              [n \in Names |-> IF n \in Named(files) \ Named(Version(p))
                               THEN generation + 1 ELSE planners[p].entered[n]])
    /\ UNCHANGED worldVars

(* A planner finds a difference, opens a plan and gets the next            *)
(* generation.                                                             *)
OpenPlan(p) ==
    /\ planners[p].open = 0 /\ HasWork(p) /\ ToWithdraw(p) = {} /\ ~alarm
    /\ generation' = generation + 1
    /\ planners' = [planners EXCEPT ![p].open = generation', ![p].refused = FALSE]
    /\ UNCHANGED <<worldVars, plans, live, edits>>

(* The planner compares again, and writes the differences into its plan.   *)
Compare(p) ==
    /\ planners[p].open # 0 /\ planners[p].contents = <<>>
    /\ planners' = [planners EXCEPT ![p] =
          IF ToPropose(p) = {} THEN Closed(p)
          ELSE [@ EXCEPT !.contents = [n \in ToPropose(p) |-> Wanted(p, n)],
                         !.ends = {n \in ToPropose(p) : HasReturned(p, n)}]]
    /\ UNCHANGED <<worldVars, storeVars, edits>>

(* The planner seals its plan.                                             *)
SealPlan(p) ==
    LET own  == planners[p]
        plan == [planner |-> p, origin |-> own.origin, contents |-> own.contents,
                 ends |-> own.ends]
    IN  /\ own.contents # <<>> /\ ~alarm
        /\ plans' = CleanedUp((own.open :> plan) @@ plans, live)
        /\ planners' = [planners EXCEPT ![p] = [Closed(p) EXCEPT
              !.proposed = IF StoreIsCompared THEN <<>> ELSE own.contents @@ @]]
        /\ UNCHANGED <<worldVars, generation, live, edits>>

(* The store refuses a proposal because of an alarm.                       *)
BeRefused(p) ==
    /\ alarm
    /\ planners[p].contents # <<>> \/ (planners[p].open = 0 /\ HasWork(p))
    /\ planners' = [planners EXCEPT ![p] = [Closed(p) EXCEPT !.refused = TRUE]]
    /\ UNCHANGED <<worldVars, storeVars, edits>>

Delete(g) ==
    /\ plans' = Restrict(plans, DOMAIN plans \ {g})
    /\ edits' = Noted
    /\ UNCHANGED <<generation, live, planners>>

(* A planner withdraws a plan that waits at a name which has left its      *)
(* files.                                                                  *)
Withdraw(p) ==
    /\ planners[p].open = 0
    /\ \E g \in ToWithdraw(p) : Delete(g)
    /\ UNCHANGED worldVars

-----------------------------------------------------------------------------
(* Enactors make the newest waiting plan live.  A slow one may come with   *)
(* an older plan, which only the fence can stop.                           *)

Enact(g, n) ==
    /\ n \notin frozen
    /\ live' = [live EXCEPT ![n] = AfterPlan(g, n)]
    /\ plans' = CleanedUp(plans, live')
    /\ edits' = Noted
    /\ UNCHANGED <<worldVars, generation, planners>>

(* An enactor makes the newest waiting plan live at a name.                *)
EnactNewest(n) == Waits(n) /\ Enact(Max(Waiting(n)), n)

(* A slow enactor makes an older waiting plan live at a name.              *)
EnactOlder(n)  == \E g \in Waiting(n) : g # Max(Waiting(n)) /\ Enact(g, n)

-----------------------------------------------------------------------------
(* Disturbances.  Freezes and alarms may end, but need not.                *)

Disturb(kind) ==
    /\ kind \in Disturbances /\ disturbed < MaxDisturbances
    /\ disturbed' = disturbed + 1

(* An operator edits the entry of a name in the files, or removes it.      *)
EditFiles(n, entry) ==
    /\ Disturb(IF entry = Absent THEN "remove" ELSE "edit")
    /\ files[n] # entry
    /\ files' = [files EXCEPT ![n] = entry]
    /\ UNCHANGED <<frozen, alarm, storeVars, planners, edits>>

ByHand(n, types, contents) ==
    /\ n \notin frozen /\ contents # live[n].contents
    /\ generation' = generation + 1
    /\ live' = [live EXCEPT ![n] = AfterHandEdit(n, types, contents)]
    /\ plans' = CleanedUp(plans, live')
    /\ Edited(n, types, contents)
    /\ UNCHANGED <<files, frozen, alarm, planners>>

(* An operator changes one record type manually.                           *)
Put(n, type, value) ==
    /\ Disturb("put")
    /\ ByHand(n, {type}, [live[n].contents EXCEPT ![type] = value])

(* An operator rolls a name back.                                          *)
RollBack(n) == Disturb("roll back") /\ ByHand(n, Types, First)

(* An operator abandons the newest waiting plan, or an older one.          *)
Abandon(isNewest) ==
    /\ Disturb("abandon")
    /\ \E g \in DOMAIN plans : (g = Max(DOMAIN plans)) = isNewest /\ Delete(g)
    /\ UNCHANGED <<files, frozen, alarm>>

(* An operator freezes a name.                                             *)
Freeze(n) ==
    /\ Disturb("freeze") /\ n \notin frozen
    /\ frozen' = frozen \cup {n}
    /\ UNCHANGED <<files, alarm, storeVars, planners, edits>>

(* An operator ends a freeze.                                              *)
Unfreeze(n) ==
    /\ n \in frozen
    /\ frozen' = frozen \ {n}
    /\ UNCHANGED <<files, alarm, disturbed, storeVars, planners, edits>>

(* The store raises an alarm, and refuses proposals from now on.           *)
RaiseAlarm ==
    /\ Disturb("alarm") /\ ~alarm
    /\ alarm' = TRUE
    /\ UNCHANGED <<files, frozen, storeVars, planners, edits>>

(* The alarm ends.                                                         *)
EndAlarm ==
    /\ alarm
    /\ alarm' = FALSE
    /\ UNCHANGED <<files, frozen, disturbed, storeVars, planners, edits>>

(* A planner with a state file restarts with unchanged files.              *)
Resume(p) ==
    /\ Disturb("restart with state")
    /\ IF VersionSurvivesRestart
       THEN /\ planners' = [planners EXCEPT ![p] = Started(Version(p), Since(p), {}, NoneEntered)]
            /\ UNCHANGED <<storeVars, edits>>
       ELSE TakeIn(p, Version(p), {}, NoneEntered)

(* A planner restarts.  Without a state file, it keeps only its name.  Its *)
(* directory may still have old files.                                     *)
Restart(p, isCurrent) ==
    /\ \/ ~isCurrent /\ Resume(p)
       \/ Disturb("restart") /\ TakeIn(p, IF isCurrent THEN files ELSE Version(p), {}, NoneEntered)
    /\ UNCHANGED <<files, frozen, alarm>>

-----------------------------------------------------------------------------
(* All planners begin with the same files, and these are live.             *)
Init ==
    /\ files = [n \in Names |-> 1]
    /\ frozen = {} /\ alarm = FALSE /\ disturbed = 0
    /\ generation = 1
    /\ plans = <<>>
    /\ planners = [p \in Planners |-> Started(files, 1, {}, NoneEntered)]
    /\ live = [n \in Names |->
          [generation |-> 1, contents |-> First, planned |-> First, types |-> {},
           origin |-> [version |-> files, since |-> 1]]]
    /\ edits = [n \in Names |-> Unedited(First)]

Next ==
    \/ \E p \in Planners : ReadFiles(p)
    \/ \E p \in Planners : OpenPlan(p)
    \/ \E p \in Planners : Compare(p)
    \/ \E p \in Planners : SealPlan(p)
    \/ \E p \in Planners : BeRefused(p)
    \/ \E p \in Planners : Withdraw(p)
    \/ \E n \in Names : EnactNewest(n)
    \/ \E n \in Names : EnactOlder(n)
    \/ \E n \in Names, entry \in {Absent, 1, 2} : EditFiles(n, entry)
    \/ \E n \in Names, type \in Types, value \in {1, 2} : Put(n, type, value)
    \/ \E n \in Names : RollBack(n)
    \/ \E isNewest \in BOOLEAN : Abandon(isNewest)
    \/ \E n \in Names : Freeze(n)
    \/ \E n \in Names : Unfreeze(n)
    \/ RaiseAlarm
    \/ EndAlarm
    \/ \E p \in Planners, isCurrent \in BOOLEAN : Restart(p, isCurrent)

Spec == Init /\ [][Next]_vars

(* Planners and enactors go on.  One condition is enough for all of them,  *)
(* because none has steps without end.  A planner may never get new files. *)
Work ==
    \/ \E p \in Planners : OpenPlan(p) \/ Compare(p) \/ SealPlan(p) \/ BeRefused(p) \/ Withdraw(p)
    \/ \E n \in Names : EnactNewest(n)

FairSpec == Spec /\ WF_vars(Work)

-----------------------------------------------------------------------------
(* The live contents equal the desired state, except for manual changes    *)
(* that may stay.                                                          *)
OnlyHandEditsDiffer(p, n) ==
    \A type \in Types :
        \/ live[n].contents[type] = Wanted(p, n)[type]
        \/ type \in Noted[n].may /\ live[n].contents[type] = edits[n].values[type]

(* Whether a reason is true.  This does not use the marks and origins.     *)
IsTrue(reason, p, n) ==
    CASE reason = "frozen"          -> n \in frozen /\ Waits(n)
      [] reason = "refused"         -> alarm
      [] reason = "changed by hand" -> p = Latest => OnlyHandEditsDiffer(p, n)
      [] reason = "newer files"     -> \E q \in Planners : Since(q) > Since(p)
      [] OTHER                      -> FALSE

(* In the end, every name must be in its desired state, or be listed as    *)
(* drift with a true reason.  "waiting" is not such a reason, because      *)
(* enactors continue.  So without a freeze or an alarm, the names of the   *)
(* planner with the newest files differ only by manual changes from after  *)
(* the last change of the desired state.                                   *)
AsWantedOrListed ==
    <>[](\A p \in Planners : \A n \in Named(Version(p)) :
            live[n].contents = Wanted(p, n) \/ IsTrue(Drift(p, n), p, n))

(* A manual change must not be undone before the desired state changes.    *)
HandEditsAreKept ==
    \A n \in Names : \A type \in edits[n].must :
        live[n].contents[type] = edits[n].values[type]

(* When all planners have the same files and are at rest, no waiting plan  *)
(* may bring other contents, neither at a name that has left the files nor *)
(* from a desired state that was taken back.                               *)
NothingUnwantedWaits ==
    AllAtRest /\ (\A p \in Planners : Version(p) = files) =>
        \A n \in {n \in Names : Waits(n)} :
            IF n \in Named(files) THEN Newest(n).contents[n] = Wish(files, n) ELSE ~ChangeWaits(n)

(* A planner must not leave a name to a planner with the same files,       *)
(* because that planner may have stopped.                                  *)
SameFilesAreNotNewer ==
    \A p \in Planners : \A n \in Named(Version(p)) :
        Drift(p, n) = "newer files" =>
            \/ live[n].origin.version # Version(p)
            \/ Waits(n) /\ Newest(n).origin.version # Version(p)

(* The planner with the newest files must not leave a name to another      *)
(* planner, which may have stopped.                                        *)
NewestFilesCount == \A n \in Named(Version(Latest)) : Drift(Latest, n) # "newer files"

PlansReturnedNames(p) ==
    \A n \in Names \ Named(Version(p)) : (n \in Named(Version(p)) => ~KeepsHandEdit(p, n))'

(* A name that returns to the files of a running planner must be planned   *)
(* again, even with its old entry.                                         *)
ReturnEndsHandEdit == [][\A p \in Planners : PlansReturnedNames(p) \/ Restart(p, TRUE)]_vars

(* A name that returns to the files must be planned again, even if the     *)
(* planner restarts at that moment.  This is not true, because the store   *)
(* has no record of the time in which the files lacked the name.           *)
ReturnEndsHandEditInRestart == [][\A p \in Planners : PlansReturnedNames(p)]_vars

(* A restart with a state file must not make a planner propose old files   *)
(* again.                                                                  *)
RestartPlansNothing ==
    [][\A p \in Planners : Resume(p) => ToPropose(p)' \subseteq ToPropose(p)]_vars

(* Planners must come to rest, even while they have different files: each  *)
(* disturbance may lead to only a few generations.                         *)
ComesToRest == generation <= 1 + 5 * Cardinality(Planners) * disturbed

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

IsListed(reason) == \E p \in Planners : \E n \in Named(Version(p)) : Drift(p, n) = reason

(* A planner lists a name as frozen.                                       *)
NoneIsFrozen   == ~IsListed("frozen")

(* A planner lists a name because the store has refused its proposal.      *)
NoneIsRefused  == ~IsListed("refused")

(* A planner leaves a name to a planner with newer files.                  *)
NoneIsLeft     == ~IsListed("newer files")

(* A plan completes a change of the files that a put has overtaken.        *)
NoneCompletes == \A n \in Names : Waits(n) => NewWishWaits(n)

(* One planner finds a name in its desired state while another writes a    *)
(* plan with other contents, which will go live late.                      *)
NoneIsLate ==
    ~\E p, q \in Planners, n \in Names :
        /\ IsAtRest(p) /\ ~Waits(n)
        /\ n \in DOMAIN planners[q].contents /\ planners[q].open > live[n].generation
        /\ planners[q].contents[n] # live[n].contents

-----------------------------------------------------------------------------
(* The comparison with the code, for one planner: the store, and the       *)
(* decisions of the class Reconciler.                                      *)

Decision(p, n) ==
    IF n \in ToPropose(p) THEN "propose"
    ELSE IF n \notin Named(Version(p)) /\ Waits(n) /\ Max(Waiting(n)) \in ToWithdraw(p) THEN "withdraw"
    ELSE IF Waits(n) THEN "await"
    ELSE IF n \in Named(Version(p)) THEN Drift(p, n)
    ELSE "none"

Compared ==
    [n \in Names |->
        [contents |-> live[n].contents,
         types    |-> live[n].types,
         planned  |-> live[n].planned,
         waiting  |-> {[contents |-> plans[g].contents[n], ends |-> n \in plans[g].ends,
                        isNewest |-> g = Max(Waiting(n))] : g \in Waiting(n)},
         decision |-> Decision(Latest, n)]]

SendsEnactNewest(n)      == Waits(n)
SendsPut(n, type, value) == "put" \in Disturbances /\ n \in frozen
=============================================================================
