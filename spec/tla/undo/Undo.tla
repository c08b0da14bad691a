-------------------------------- MODULE Undo --------------------------------
(***************************************************************************)
(* Rollbacks and aborts, while a planner goes on reading the wrong files.  *)
(*                                                                         *)
(* An undo has three parts.  It restores earlier values.  It keeps the     *)
(* undone values out: a rollback rejects them, and an abort holds the      *)
(* zone.  And a rollback marks the record sets as changed manually, so     *)
(* that plans leave them alone and go on with the others.                  *)
(*                                                                         *)
(* The properties read none of this.  They compare what the names have     *)
(* with the repository, and with what people have asked for.               *)
(*                                                                         *)
(* Enactors write any plan at any name at any time, which includes every   *)
(* order of stages.  Repairs.tla has the freeze of a rollback, which       *)
(* could only delay a plan here.                                           *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, UndoRules

CONSTANTS
    Names,
    Story,      \* which commits people push; see Repo
    Staged,     \* whether plans go live in rollouts
    Acts,       \* what operators may do in this model
    MaxActs

ASSUME Acts \subseteq
    {"roll back plan", "roll back name", "roll back type", "abort", "put A", "put TXT",
     "give back", "submit", "freeze"}

\* A revert passes a rollout by the rules of Returns.tla, which this model lacks.
ASSUME Story = "retried" => ~Staged

VARIABLES
    commit,     \* the newest one that the planner has read
    plans,      \* the sequence of all plans: [commit, names]
    live,       \* name -> what the store has; see Init
    rejected,   \* the rejections: [name, type, value, plan]
    frozen,     \* the names that an operator has frozen
    rollOut,    \* [phase, copies]; a copy is what a name had before the rollout
    acts,       \* what operators have done so far
    asked       \* what they have meant by it: a witness; see Init

vars == <<commit, plans, live, rejected, frozen, rollOut, acts, asked>>

Types == {"A", "TXT"}
Entry(a, txt) == [A |-> a, TXT |-> txt]

(* The entry that each commit gives to all names.  The second one is       *)
(* wrong.                                                                  *)
Repo ==
    <<Entry("old", "old"), Entry("wrong", "old")>> \o
    CASE Story = "wrong"     -> <<>>
      [] Story = "corrected" -> <<Entry("new", "old")>>
      [] Story = "other set" -> <<Entry("wrong", "new")>>
      [] Story = "retried"   -> <<Entry("new", "old"), Entry("wrong", "old")>>

If(condition, set)        == IF condition THEN set ELSE {}
Max(numbers)              == CHOOSE x \in numbers : \A y \in numbers : x >= y
Min(numbers)              == CHOOSE x \in numbers : \A y \in numbers : x <= y
Range(sequence)           == {sequence[i] : i \in DOMAIN sequence}
Differing(one, other)     == {t \in Types : one[t] # other[t]}
Taking(own, types, other) == [t \in Types |-> IF t \in types THEN other[t] ELSE own[t]]

Has(n)     == live[n].wanted
Stated(p)  == Repo[plans[p].commit]
Waiting(n) == {p \in DOMAIN plans : n \in plans[p].names /\ p > live[n].fence}
Newest(n)  == LET all == {p \in DOMAIN plans : n \in plans[p].names} IN If(all # {}, {Max(all)})

-----------------------------------------------------------------------------
(* Marks and rejections.  A mark has the types that people have changed,   *)
(* and what the files wanted at that time.                                 *)

NoMark == [planned |-> Entry("none", "none"), types |-> {}]
Mark(planned, types, wanted) == IF planned = wanted THEN NoMark ELSE [planned |-> planned, types |-> types]

(* What the files wanted at n when it was last written, and what they want *)
(* as far as the store can tell.                                           *)
Planned(n) == IF live[n].mark = NoMark THEN Has(n) ELSE live[n].mark.planned
Coming(n)  == IF Waiting(n) = {} THEN Planned(n) ELSE Stated(Max(Waiting(n)))

(* The types at which `entry` has a value that is rejected at n.           *)
Against(rejections, n, entry) == {r.type : r \in {r \in rejections : r.name = n /\ r.value = entry[r.type]}}

(* The marked record sets of n that this entry has not changed.            *)
Kept(entry, n) ==
    If(MarksAreBySet \/ entry = Planned(n), live[n].mark.types \ Differing(entry, Planned(n)))

Merged(entry, n) == Taking(entry, Kept(entry, n), Has(n))

-----------------------------------------------------------------------------
(* Writes.  The author of an edit is a plan, or one of these.              *)

ByPut  == 0
ByUndo == -1

Repeats(p) == p > 1 /\ plans[p].commit = plans[p - 1].commit /\ plans[p].names \subseteq plans[p - 1].names

(* The plans whose work an edit does: its author, and the repeats of that  *)
(* plan that exist already.                                                *)
Serving(author) ==
    {author} \cup If(LateIsUnfinished /\ author \in DOMAIN plans,
                     {q \in (author + 1)..Len(plans) : \A r \in (author + 1)..q : Repeats(r)})

(* The name n after a write.  Its fence is the newest plan that can no     *)
(* longer go live there.                                                   *)
Written(n, author, wanted, mark) ==
    LET fence == IF author \in DOMAIN plans THEN author ELSE Len(plans)
        edit  == [by |-> author, serves |-> Serving(author), was |-> Has(n), is |-> wanted,
                  from |-> live[n].fence, to |-> fence]
    IN  [wanted  |-> wanted, mark |-> mark, fence |-> fence,
         history |-> IF wanted = Has(n) THEN live[n].history ELSE <<edit>> \o live[n].history]

(* A write without a plan ends the rejections of the values that it        *)
(* brings.                                                                 *)
WriteDirectly(written, rejections) ==
    /\ live' = written @@ live
    /\ rejected' = {r \in rejections : r.value # live'[r.name].wanted[r.type]}

(* What a person writes also enters the copies, so that no abort undoes    *)
(* it.                                                                     *)
WriteByHand(written, rejections, copies) ==
    /\ DOMAIN written \cap frozen = {}
    /\ WriteDirectly(written, rejections)
    /\ LET Copy(n) == Taking(copies[n], Differing(Has(n), Has(n)'), Has(n)')
       IN  rollOut' = [rollOut EXCEPT !.copies = [n \in {n \in DOMAIN @ : Copy(n) # Has(n)'} |-> Copy(n)]]

-----------------------------------------------------------------------------
(* The planner, the enactors and the gate                                  *)

Differs(entry, n) == Merged(entry, n) # Has(n) \/ Kept(entry, n) # live[n].mark.types
NeedsPlan(entry, n) == IF Waiting(n) = {} THEN Differs(entry, n) ELSE Coming(n) # entry

Seal(c, names) ==
    /\ commit' = c
    /\ plans' = Append(plans, [commit |-> c, names |-> names])
    /\ UNCHANGED <<live, rejected, frozen, rollOut>>

(* The types that commit c changes.  The first commit is live from the     *)
(* start.                                                                  *)
Edited(c) == If(c > 1, Differing(Repo[c - 1], Repo[c]))

(* Somebody pushes the next commit, and the planner seals its plan.  By    *)
(* committing a value anew after a plan has made its correction live, a    *)
(* person lets that value go live.                                         *)
\* Step: Commit {c} has {entry}, and the planner seals its plan
Commit(c, entry) ==
    /\ c = commit + 1 /\ entry = Repo[c]
    /\ entry \in Range(SubSeq(Repo, 1, commit)) =>
          \A n \in Names : Has(n) = Repo[commit] /\ ({n} \X Edited(c)) \cap asked.overruled = {}
    /\ Seal(c, Names)
    /\ LET anew == {<<n, t, entry[t]>> : n \in Names, t \in Edited(c)}
       IN  asked' = [asked EXCEPT !.undone = @ \ anew, !.outdated = @ \ anew, !.overruled = @ \ (Names \X Edited(c))]
    /\ UNCHANGED acts

(* The planner plans the names again that differ from its files.           *)
\* Step: The planner seals a plan for {names}
Plan(names) ==
    /\ \E n \in names : NeedsPlan(Repo[commit], n)
    /\ names = {n \in Names : NeedsPlan(Repo[commit], n) \/ Differs(Repo[commit], n)}
    /\ Seal(commit, names)
    /\ UNCHANGED <<acts, asked>>

(* The record sets that plan p leaves alone at n: the marked ones, and     *)
(* those for which it has a rejected value.                                *)
LeftOut(p, n) == Kept(Stated(p), n) \cup If(RejectedIsLeftOut, Against(rejected, n, Stated(p)))
Allowed(p, n) == Taking(Stated(p), LeftOut(p, n), Has(n))

Accepts(p, n) ==
    /\ p \in Waiting(n) /\ n \notin frozen
    /\ OtherSetsPass \/ LeftOut(p, n) = Kept(Stated(p), n)
    /\ AbortHoldsZone /\ rollOut.phase = "aborted" => Allowed(p, n) = Has(n)

(* An enactor makes a plan live at one name.  Another value from a newer   *)
(* plan ends a rejection.                                                  *)
\* Step: An enactor enacts plan {p} at {n}
EnactPlan(p, n) ==
    /\ Accepts(p, n) = TRUE
    /\ \E wanted \in {Allowed(p, n)} :
        /\ live' = [live EXCEPT ![n] = Written(n, p, wanted, Mark(Stated(p), LeftOut(p, n), wanted))]
        /\ rollOut' = IF Staged /\ wanted # Has(n)
                      THEN [phase |-> "running", copies |-> rollOut.copies @@ (n :> Has(n))] ELSE rollOut
    /\ rejected' = rejected \ If(CorrectionEndsRejection,
          {r \in rejected : r.name = n /\ (OnlyNewerCorrects => p > r.plan) /\ r.type \notin live'[n].mark.types})
    /\ UNCHANGED <<commit, plans, frozen, acts, asked>>

NoRollOut == [phase |-> "idle", copies |-> <<>>]

(* The last gate passes, which ends the rollout.                           *)
PassGate ==
    /\ rollOut.phase = "running" /\ rollOut' = NoRollOut
    /\ UNCHANGED <<commit, plans, live, rejected, frozen, acts, asked>>

-----------------------------------------------------------------------------
(* What a plan has changed.  One commit can reach the names through        *)
(* several plans, and the operator gives only one of them.                 *)

EditsOf(n, types) == SelectSeq(live[n].history, LAMBDA edit : Differing(edit.was, edit.is) \cap types # {})

(* The edit that has brought a value, if any.  An undo has only returned   *)
(* to it.                                                                  *)
Origin(n, t, value) ==
    LET edits == SelectSeq(EditsOf(n, {t}), LAMBDA edit :
                     edit.is[t] = value /\ (UndoIsNoOrigin => edit.by # ByUndo))
    IN  If(edits # <<>>, {edits[1]})

Awaited(p, n) == If(n \in plans[p].names, Differing(Merged(Stated(p), n), Has(n)))

(* The fence before the puts of other record sets than t, if those are the *)
(* newest of `edits`.  Such a put stops a plan, but does not finish it.    *)
RECURSIVE FenceOfSet(_, _, _)
FenceOfSet(t, fence, edits) ==
    IF /\ OvertakenIsUnfinished /\ edits # <<>>
       /\ edits[1].by = ByPut /\ edits[1].to = fence /\ edits[1].was[t] = edits[1].is[t]
    THEN FenceOfSet(t, edits[1].from, Tail(edits)) ELSE fence

(* How far earlier plans had got at the record sets of n that were changed *)
(* for q.                                                                  *)
FencesBefore(q, n) ==
    LET edits == live[n].history IN
    UNION {{FenceOfSet(t, edits[i].from, SubSeq(edits, i + 1, Len(edits))) : t \in Differing(edits[i].was, edits[i].is)} :
              i \in {i \in DOMAIN edits : q \in edits[i].serves}}

(* The oldest plan for which p stands.  It stands for the plans that it    *)
(* repeats, unless these had finished wherever the repeat has work to do.  *)
First(p) ==
    LET Ahead(n)  == {FenceOfSet(t, live[n].fence, live[n].history) : t \in If(p \in Waiting(n), Awaited(p, n))}
        Fences(q) == UNION {FencesBefore(q, n) \cup If(q = p, Ahead(n)) : n \in Names}
        RECURSIVE Back(_, _)
        Back(q, known) ==
            LET finished == IF Fences(q) = {} THEN known ELSE Min(Fences(q))
            IN  IF RepeatStandsForPlan /\ Repeats(q) /\ q - 1 > finished THEN Back(q - 1, finished) ELSE q
    IN  Back(p, 0)

(* Whether the last plan that has reached n before the edit had its value  *)
(* too, or none has come after the last put.  The files have then not      *)
(* taken over the value of a put.                                          *)
StayedInFiles(n, t, edit) ==
    \/ \E other \in Range(live[n].history) : other.by \notin DOMAIN plans /\ other.to = edit.from
    \/ Stated(edit.from)[t] = edit.is[t]

(* Whether a later plan has brought the value for plan p: while p waited,  *)
(* from the same commit, or with no other value of the files in between.   *)
IsCarried(p, n, t, edit) ==
    /\ CarriedIsRestored /\ edit.by > p /\ edit.is[t] = Stated(p)[t]
    /\ \/ edit.from < p \/ plans[edit.by].commit = plans[p].commit
       \/ OvertakenIsCarried /\ \A other \in Range(EditsOf(n, {t})) :
             other.to \in p..(edit.by - 1) =>
                 \/ other.by = ByUndo \/ other.is[t] = edit.is[t]
                 \/ GivenBackIsCarried /\ other.by = ByPut /\ StayedInFiles(n, t, edit)

(* What n has without the values of the plans from `first` to p.  Their    *)
(* record sets return to the version before the oldest of these edits.     *)
Restored(first, p, n) ==
    LET Own(t) == {edit \in If(n \in plans[first].names, Origin(n, t, Has(n)[t])) :
                      edit.by \in first..p \/ IsCarried(p, n, t, edit)}
        own    == TLCEval([t \in Types |-> Own(t)])
        oldest == CHOOSE edit \in UNION Range(own) : \A other \in UNION Range(own) : edit.by <= other.by
    IN  [t \in Types |-> IF own[t] = {} THEN Has(n)[t] ELSE oldest.was[t]]

(* The copies without those of their values that a correction has replaced *)
(* already.                                                                *)
RevisedCopies(first, p) ==
    [n \in DOMAIN rollOut.copies |-> [t \in Types |->
        LET copy == rollOut.copies[n][t]
            own  == {edit \in If(CopiesAreRevised /\ copy # Has(n)[t], Origin(n, t, copy)) :
                        \/ edit.by \in first..p
                        \/ CarriedIsRevised /\ n \in plans[first].names /\ IsCarried(p, n, t, edit)}
        IN  IF own = {} THEN copy ELSE (CHOOSE edit \in own : TRUE).was[t]]]

(* Whether the edit is a put that no longer keeps the files out of the     *)
(* record set t.                                                           *)
IsGivenBack(n, t, edit) == GivenBackIsRejected /\ edit.by = ByPut /\ t \notin live[n].mark.types

(* Whether a later plan is live at n as it is, so that no planner still    *)
(* wants plan p there.                                                     *)
FollowsLaterFiles(p, n) == live[n].fence > p /\ live[n].mark = NoMark /\ Has(n) = Stated(live[n].fence)

(* The types at which the values of the plans from `first` to p have not   *)
(* reached n.  The planner repeats a value that was overtaken or aborted,  *)
(* and one that a put had replaced before a give-back.                     *)
Unreached(first, p, n) ==
    {t \in If(~FollowsLaterFiles(p, n), Awaited(first, n)) :
        \/ p > live[n].fence
        \/ OvertakenIsRejected /\ \A edit \in Origin(n, t, Has(n)[t]) : edit.to < first \/ IsGivenBack(n, t, edit)}

-----------------------------------------------------------------------------
(* The rollback                                                            *)

Rejections(n, types, entry, p) == {[name |-> n, type |-> t, value |-> entry[t], plan |-> p] : t \in types}

IsSame(r, s) == r.name = s.name /\ r.type = s.type /\ r.value = s.value

(* Each value is rejected only once at a name.                             *)
Adding(rejections, more) ==
    rejections \cup {r \in more : /\ \A s \in rejections : ~IsSame(r, s)
                                  /\ \A s \in more : IsSame(r, s) => s.plan <= r.plan}

(* Where the plans of a running rollout would bring an undone value, or    *)
(* any value of the commits `whole`.  The planner repeats the newest plan  *)
(* of a name if another write has overtaken it.                            *)
InRollOut(undone, whole) ==
    LET Pending(n) == Waiting(n) \cup If(RepeatIsRejected, Newest(n))
        waiting    == UNION {UNION {Rejections(n, Unreached(q, q, n), Stated(q), q) : q \in Pending(n)} : n \in Names}
    IN  If(RollOutIsRejected /\ rollOut.phase = "running",
           {r \in waiting : \E s \in undone : (r.type = s.type /\ r.value = s.value) \/ plans[r.plan].commit \in whole})

(* The mark takes only rejected values from a waiting plan, so that a      *)
(* correction in it still counts as a change of the files.  So does one    *)
(* that a put of another record set has overtaken.                         *)
MarkAfterRollBack(n, wanted, rejections) ==
    LET wrong   == Against(rejections, n, Coming(n))
        stale   == If(OvertakenIsUnmarked, Differing(Has(n), wanted) \ live[n].mark.types)
        planned == Taking(Taking(Planned(n), stale, Has(n)), IF CorrectionIsUnmarked THEN wrong ELSE Types, Coming(n))
        types   == Differing(Has(n), wanted) \cup live[n].mark.types \cup wrong
    IN  Mark(planned, types \cap Differing(planned, wanted), wanted)

Restoring(earlier) == {n \in Names : earlier[n] # Has(n)}

(* Gives the names the values `earlier`, and rejects the values `undone`   *)
(* and `unreached`.  A name that a rejected value was about to reach is    *)
(* written too, so that it gets the mark.                                  *)
RollBack(earlier, copies, undone, unreached, whole) ==
    \E others \in {InRollOut(undone, whole)} :
    \E all \in {Adding(Adding(rejected, undone \cup unreached), others)} :
        LET restored == Restoring(earlier)
            restated == {n \in {r.name : r \in unreached \cup others} \ frozen : Against(all, n, Coming(n)) # {}}
        IN  /\ (restored # {} \/ all # rejected \/ copies # rollOut.copies) = TRUE
            /\ WriteByHand([n \in restored \cup restated |->
                               Written(n, ByUndo, earlier[n], MarkAfterRollBack(n, earlier[n], all))],
                           all, copies)
            /\ UNCHANGED <<commit, plans, frozen>>

-----------------------------------------------------------------------------
(* Operators                                                               *)

MayAct(kind) == kind \in Acts /\ Len(acts) < MaxActs
Act(kind)    == MayAct(kind) /\ acts' = Append(acts, kind)

(* The triples <<name, type, value>> that this step removes and brings.    *)
Removed == UNION {{<<n, t, Has(n)[t]>> : t \in Differing(Has(n), Has(n)')} : n \in Names}
Brought == UNION {{<<n, t, Has(n)'[t]>> : t \in Differing(Has(n), Has(n)')} : n \in Names}

(* What the commit of plan p has changed, unless a later commit has asked  *)
(* for the same again.                                                     *)
ValuesOf(p) ==
    LET c == plans[p].commit IN
    {<<n, t, Repo[c][t]>> : n \in plans[p].names,
                            t \in {t \in Edited(c) : \A d \in c + 1..commit : t \in Edited(d) => Repo[d][t] # Repo[c][t]}}

(* The record sets at which the files want one of these values.            *)
InFiles(values) == {set \in Names \X Types : <<set[1], set[2], Repo[commit][set[2]]>> \in values}

(* An operator rolls a plan back.  That may also overrule the earlier      *)
(* commits whose values the plan carries.                                  *)
\* Step: An operator rolls plan {p} back
RollBackPlan(p) ==
    /\ Act("roll back plan") /\ p \in DOMAIN plans
    /\ \E first \in {First(p)} : \E earlier \in {TLCEval([n \in Names |-> Restored(first, p, n)])} :
          RollBack(earlier, RevisedCopies(first, p),
                   UNION {Rejections(n, Differing(Has(n), earlier[n]), Has(n), p) : n \in Names},
                   If(UnreachedIsRejected, UNION {Rejections(n, Unreached(first, p, n), Stated(p), p) : n \in Names}),
                   {plans[p].commit})
    /\ asked' = [asked EXCEPT !.undone    = (@ \ Brought) \cup ValuesOf(p) \cup Removed,
                              !.overruled = @ \cup InFiles({<<n, t, Stated(p)[t]>> : n \in Names, t \in Types})]

KindOf(types) == IF types = Types THEN "roll back name" ELSE "roll back type"

(* The names are alike until a put has set the first one apart.            *)
MaySingleOut(n) == n = "a" \/ acts = <<"put TXT">>

(* An operator undoes the last edit of a name, or of one of its record     *)
(* sets.  During a rollout, that also means the names that wait for the    *)
(* same value.                                                             *)
\* Step: An operator rolls back {types} at {n}
RollBackName(n, types) ==
    /\ Act(KindOf(types)) /\ MaySingleOut(n) /\ EditsOf(n, types) # <<>>
    /\ LET edit    == EditsOf(n, types)[1]
           changed == Differing(edit.was, edit.is) \cap types
           Awaits(m, t) == /\ rollOut.phase = "running" /\ Has(m)[t] # edit.is[t]
                           /\ \/ \E p \in Waiting(m) : Stated(p)[t] = edit.is[t]
                              \/ Repo[commit][t] = edit.is[t] /\ <<m, t>> \notin asked.overruled
           meant   == If(edit.by \in DOMAIN plans,
                         UNION {{<<m, t, edit.is[t]>> : m \in {m \in Names : m = n \/ Awaits(m, t)}} : t \in changed})
       IN  /\ RollBack([m \in Names |-> Taking(Has(m), If(m = n, changed), edit.was)], rollOut.copies,
                       If(edit.by \in DOMAIN plans, Rejections(n, changed, Has(n), edit.by)), {}, {})
           /\ asked' = [asked EXCEPT !.undone    = (@ \ Brought) \cup meant,
                                     !.overruled = @ \cup InFiles(meant \cup Removed)]

(* The gate fails, or an operator aborts the rollout.                      *)
AbortRollOut ==
    /\ Act("abort") /\ rollOut.phase = "running"
    /\ WriteDirectly([n \in DOMAIN rollOut.copies \ frozen |-> Written(n, ByUndo, rollOut.copies[n], live[n].mark)],
                     rejected)
    /\ rollOut' = [phase |-> "aborted", copies |-> [n \in DOMAIN rollOut.copies \cap frozen |-> rollOut.copies[n]]]
    /\ asked' = [asked EXCEPT !.aborted = {<<n, value[2], value[3]>> : n \in Names, value \in Removed}]
    /\ UNCHANGED <<commit, plans, frozen>>

(* An operator lets plans go on after an abort.                            *)
ResumeRollOut ==
    /\ rollOut.phase = "aborted" /\ rollOut' = NoRollOut
    /\ asked' = [asked EXCEPT !.aborted = {}]
    /\ UNCHANGED <<commit, plans, live, rejected, frozen, acts>>

(* An operator gives a name back to the files.                             *)
\* Step: An operator gives {n} back to the files
GiveBack(n) ==
    /\ Act("give back") /\ \E t \in Types : <<n, t>> \in asked.overruled
    /\ live' = [live EXCEPT ![n].mark = NoMark]
    /\ rejected' = {r \in rejected : GiveBackEndsRejection => r.name # n}
    /\ asked' = [asked EXCEPT !.undone    = {value \in @ : value[1] # n},
                              !.outdated  = {value \in @ : value[1] # n},
                              !.overruled = @ \ ({n} \X Types)]
    /\ UNCHANGED <<commit, plans, frozen, rollOut>>

(* An operator takes back the only rollback so far, at all its names.      *)
GiveBackPlan(p) ==
    /\ Act("give back") /\ Len(acts) = 1 /\ p \in {r.plan : r \in rejected}
    /\ live' = [n \in Names |-> [live[n] EXCEPT !.mark = NoMark]] /\ rejected' = {}
    /\ asked' = [asked EXCEPT !.undone = {}, !.overruled = {}]
    /\ UNCHANGED <<commit, plans, frozen, rollOut>>

(* An operator puts a record set.  Reconcile.tla has the puts that come    *)
(* before the planner has planned its files.                               *)
\* Step: An operator puts the {t} record of {n}
Put(n, t) ==
    /\ Act(IF t = "A" THEN "put A" ELSE "put TXT") /\ Has(n)[t] # "put" /\ ~NeedsPlan(Repo[commit], n)
    /\ LET wanted == [Has(n) EXCEPT ![t] = "put"]
       IN  WriteByHand(n :> Written(n, ByPut, wanted, Mark(Coming(n), Kept(Coming(n), n) \cup {t}, wanted)),
                       rejected, rollOut.copies)
    /\ asked' = [asked EXCEPT !.outdated  = @ \cup {<<n, t, Repo[c][t]>> : c \in 1..commit},
                              !.overruled = @ \cup {<<n, t>>}]
    /\ UNCHANGED <<commit, plans, frozen>>

(* A deployment submits the same files once more.                          *)
Submit == Act("submit") /\ commit > 1 /\ Seal(commit, Names) /\ UNCHANGED asked

(* An operator freezes a name, or ends its freeze.                         *)
SwitchFreeze(n) ==
    /\ IF n \in frozen THEN frozen' = frozen \ {n} /\ UNCHANGED acts
       ELSE frozen' = frozen \cup {n} /\ Act("freeze")
    /\ UNCHANGED <<commit, plans, live, rejected, rollOut, asked>>

-----------------------------------------------------------------------------
Init ==
    /\ live = [n \in Names |-> [wanted |-> Repo[1], mark |-> NoMark, fence |-> 0, history |-> <<>>]]
    /\ asked = [undone    |-> {},    \* the triples <<name, type, value>> that were rolled back
                aborted   |-> {},    \* those that an abort has undone
                outdated  |-> {},    \* those that the files had before a put
                overruled |-> {}]    \* the pairs <<name, type>> where a person is later than the files
    /\ commit = 1 /\ plans = <<>> /\ rejected = {} /\ frozen = {} /\ rollOut = NoRollOut /\ acts = <<>>

PlanNumbers == 1..(Len(Repo) - 1 + MaxActs)

(* The names are alike, so operators mostly single out the first.          *)
Next ==
    \/ \E c \in 2..Len(Repo) : Commit(c, Repo[c])
    \/ \E names \in SUBSET Names : Plan(names)
    \/ \E p \in PlanNumbers, n \in Names : EnactPlan(p, n)
    \/ \E p \in PlanNumbers : RollBackPlan(p) \/ GiveBackPlan(p)
    \/ \E n \in Names, types \in {Types, {"A"}} : RollBackName(n, types)
    \/ \E t \in Types : Put("a", t)
    \/ GiveBack("a") \/ SwitchFreeze("a")
    \/ PassGate \/ AbortRollOut \/ ResumeRollOut \/ Submit

Spec == Init /\ [][Next]_vars

(* Only a rollback reads the histories, so TLC ignores them once operators *)
(* have used up their actions.                                             *)
View ==
    IF Len(acts) < MaxActs THEN vars
    ELSE <<commit, plans, [n \in Names |-> [live[n] EXCEPT !.history = <<>>]], rejected, frozen, rollOut, asked>>

(* Each commit and each action leads to one plan at most, so the programs  *)
(* come to rest.                                                           *)
TypeOK == Len(plans) <= commit - 1 + Len(acts)

-----------------------------------------------------------------------------
(* The promises                                                            *)

(* No plan may bring an undone value to a name until a person lets it: by  *)
(* a give-back, by resuming the rollout, or by committing the value anew.  *)
UndoneStaysOut == [][acts' = acts => Brought \cap (asked.undone \cup asked.aborted) = {}]_vars

(* The triples <<name, type, value>> that an operator expects the rollback *)
(* of plan p to remove.  The first plan of a commit stands for that commit *)
(* at all names.  So does a deployment that has merely run twice, and the  *)
(* rest of a plan that a put of another record set has overtaken.  The     *)
(* planner's repeat after an abort stands for it at its own names.         *)
Expected(p) ==
    IF acts \in {<<"submit">>, <<"put TXT">>} \/ \A q \in 1..(p - 1) : Stated(q) # Stated(p)
    THEN {<<n, value[2], value[3]>> : n \in Names, value \in ValuesOf(p)}
    ELSE If(acts = <<"abort">>, ValuesOf(p))

AreGone(values) == \A value \in values : Has(value[1])[value[2]] # value[3]

(* After the rollback of a plan, no name may have a value of its commit,   *)
(* whichever plan has brought it.  Only a freeze may make the store refuse *)
(* the rollback while such a value is live.                                *)
UndoIsComplete ==
    \A p \in If(MayAct("roll back plan"), DOMAIN plans) : \A values \in {Expected(p)} \ {{}} :
        \/ ENABLED (RollBackPlan(p) /\ AreGone(values)')
        \/ (AreGone(values) \/ frozen # {}) /\ ~ENABLED RollBackPlan(p)

IsAtRest(n) ==
    /\ rollOut.phase # "aborted" /\ n \notin frozen
    /\ ~NeedsPlan(Repo[commit], n) /\ \A p \in Waiting(n) : ~Accepts(p, n)

(* At rest, each record set must be as in the newest commit, unless a      *)
(* person has overruled that very value.  So the corrected commit and the  *)
(* other record sets go on.                                                *)
OthersGoOn ==
    \A n \in Names : \A t \in Differing(Has(n), Repo[commit]) : <<n, t>> \in asked.overruled \/ ~IsAtRest(n)

(* A plan may replace a put only with a value that was committed after the *)
(* put.                                                                    *)
PutsStay ==
    [][acts' = acts => \A value \in Brought \cap asked.outdated : Has(value[1])[value[2]] # "put"]_vars

(* An abort must not return to a value that was rolled back, because a     *)
(* failing gate is no person.                                              *)
AbortBringsNothingUndone ==
    [][rollOut.phase = "running" /\ rollOut'.phase = "aborted" => Brought \cap asked.undone = {}]_vars

-----------------------------------------------------------------------------
(* A flawed operator, which a `_bug_` configuration puts in the place of   *)
(* Restoring.                                                              *)

RestoringUnfrozen(earlier) == {n \in Names \ frozen : earlier[n] # Has(n)}

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared ==
    [live     |-> [n \in Names |-> [wanted |-> Has(n), mark |-> live[n].mark, fence |-> live[n].fence]],
     rejected |-> rejected,
     rollOut  |-> rollOut]

SendsEnactPlan(p, n)        == p \in Waiting(n)
SendsRollBackPlan(p)        == MayAct("roll back plan") /\ p \in DOMAIN plans
SendsRollBackName(n, types) == MayAct(KindOf(types)) /\ MaySingleOut(n)

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers == [n \in Names |-> live[n].wanted]
=============================================================================
