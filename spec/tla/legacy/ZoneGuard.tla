------------------------------ MODULE ZoneGuard ------------------------------
(***************************************************************************)
(* The guard max-endpoints-changed, which limits the share of a zone's     *)
(* names that one plan may change, and the budget, which limits all        *)
(* changes within a window of time.                                        *)
(*                                                                         *)
(* Enactors write a plan in slices, so the guard does not judge a slice.   *)
(* It adds the names that the plan has changed to those that the plan      *)
(* would still change.                                                     *)
(*                                                                         *)
(* The names here have no routing policies, as with planners of earlier    *)
(* releases, for which a failover is a plan.  Such a plan is exempt, but   *)
(* the store does not trust it: it stores the pool of each name, and       *)
(* checks that the name stays within that pool.  A plan that adds to a     *)
(* pool therefore changes the name.  Wanted.tla has the guard for names    *)
(* with routing policies.  A name has a single address here, and a plan    *)
(* brings the same desired state to all its names.                         *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC, Rules

CONSTANTS
    Existing,        \* the names of the guarded zone that answer at first
    New,             \* its other names
    Elsewhere,       \* the names of a zone without guards
    Covers,          \* the sets of names that a plan may have
    Wishes,          \* what plans may bring; see Wish
    Puts,            \* the sets of names that a put or a rollback may have
    Freezable,       \* the names that an operator may freeze
    Overrides,       \* whether an enactment may bring an override
    MaxGeneration,
    Percent,
    Floor,           \* how many names may change even if that exceeds Percent
    Window           \* for how many ticks a change counts; 0 without a budget

VARIABLES
    lastGeneration,
    live,            \* name -> [generation, address, before, pool, tick, planned, rejected]
    plans,           \* generation -> [wish, names, changed, overtaken, added]
    frozen,
    spent,           \* the names changed in each tick of the window, newest first
    recent,          \* the same, whatever the store has counted: a witness
    verdict          \* generation -> "broad", "fits" or "unknown": a witness

vars == <<lastGeneration, live, plans, frozen, spent, recent, verdict>>

Guarded     == Existing \cup New
Names       == Guarded \cup Elsewhere
Generations == 1..MaxGeneration
CanDraw     == lastGeneration < MaxGeneration
Drawn       == lastGeneration + 1

None    == 0
Primary == 1
Spare   == 2
Wrong   == 3

(* What a plan brings to its names.  A plan from the files also brings a   *)
(* pool, and a plan that follows health checks leaves the pool as it is.   *)
Wish(wish) ==
    CASE wish = "wrong"   -> [from |-> "files",  address |-> Wrong,   pool |-> {Wrong}]
      [] wish = "right"   -> [from |-> "files",  address |-> Primary, pool |-> {Primary, Spare}]
      [] wish = "widen"   -> [from |-> "files",  address |-> Primary,
                              pool |-> {Primary, Spare, Wrong}]
      [] wish = "delete"  -> [from |-> "files",  address |-> None,    pool |-> {}]
      [] wish = "spare"   -> [from |-> "health", address |-> Spare,   pool |-> {}]
      [] wish = "stray"   -> [from |-> "health", address |-> Wrong,   pool |-> {}]

RECURSIVE Sum(_)
Sum(numbers) == IF numbers = <<>> THEN 0 ELSE Head(numbers) + Sum(Tail(numbers))

Now                == IF Window = 0 THEN 0 ELSE 1
Plus(ticks, names) == IF Window = 0 THEN ticks ELSE [ticks EXCEPT ![1] = @ + names]
Aged(ticks)        == SubSeq(<<0>> \o ticks, 1, Window)

-----------------------------------------------------------------------------
(* What counts *)

Answers(n) == live[n].address # None

(* The apex of the zone answers too.                                       *)
Answering == 1 + Cardinality({n \in Guarded : Answers(n)})

(* The number of names that may change in a zone of this size.  It is at   *)
(* least the floor, which is 1 unless the zone sets another.               *)
Share(whole) ==
    LET least == IF ShareHasFloor THEN Floor ELSE 1
    IN  IF Percent * whole < 100 * least THEN least ELSE (Percent * whole) \div 100

LargestShare == Share(1 + Cardinality(Guarded))

StaysInPool(w, n) == w.from = "health" /\ w.address \in live[n].pool
Widens(w, n)      == ~(w.pool \subseteq live[n].pool)

IsFailOver(w, n) ==
    FailOverIsFree /\ IF PoolsVerified THEN StaysInPool(w, n) ELSE w.from = "health"

Restates(w, n) == w.address = live[n].address /\ (WideningCounts => ~Widens(w, n))

(* Whether the guard can refuse the desired state w at n.                  *)
IsJudged(w, n) == n \in Guarded /\ ~Restates(w, n) /\ ~IsFailOver(w, n)

(* Whether the desired state w at n counts as a changed name.  A new name  *)
(* does not.                                                               *)
Counts(w, n) == IsJudged(w, n) /\ Answers(n)

(* The names at which plan g is newer than what is live.                   *)
Ahead(g) == {n \in plans[g].names : g > live[n].generation}

(* The names that plan g would still change.  The slice matters only if    *)
(* the rule "whole effect" is switched off.                                *)
Waiting(g, slice) ==
    {n \in Ahead(g) :
        /\ Counts(Wish(plans[g].wish), n)
        /\ WholeEffect \/ n \in slice
        /\ FrozenCount \/ n \notin frozen}

(* The names that count for plan g although it cannot change them any      *)
(* more.                                                                   *)
Settled(g) ==
    IF ~WholeEffect THEN {}
    ELSE plans[g].changed \cup IF OvertakenCount THEN plans[g].overtaken ELSE {}

(* The share of plan g refers to the zone without the names that the plan  *)
(* itself has added or deleted.                                            *)
ShareOf(g) == Share(Answering - IF SteadyWhole THEN plans[g].added ELSE 0)

IsTooBroad(g, slice) ==
    /\ Waiting(g, slice) # {}
    /\ Cardinality(Settled(g) \cup Waiting(g, slice)) > ShareOf(g)

Fits(names, share) == (IF BudgetAddsUp THEN Sum(spent) ELSE 0) + names <= share

IsOverBudget(g, slice) ==
    Waiting(g, slice) # {} /\ ~Fits(Cardinality(Waiting(g, slice)), ShareOf(g))

IsHeld(g, slice) == IsTooBroad(g, slice) \/ IsOverBudget(g, slice)

(* The names at which a rollback has rejected the address of plan g.       *)
(* Undo.tla has the reasons.                                               *)
Rejecting(g) ==
    LET w == Wish(plans[g].wish) IN {n \in Names : w.from = "files" /\ w.address \in live[n].rejected}

(* The names of a slice at which plan g goes live in an independent        *)
(* enactment.                                                              *)
Accepted(g, slice, override) ==
    LET open   == (slice \cap Ahead(g)) \ (frozen \cup Rejecting(g))
        judged == {n \in open : IsJudged(Wish(plans[g].wish), n)}
    IN  IF override \/ judged = {} \/ ~IsHeld(g, slice) THEN open
        ELSE IF RefusalIsLocal THEN open \ judged
        ELSE {}

-----------------------------------------------------------------------------
(* The commands *)

(* `tick` is the place in `spent` of the name's last change, or 0 if a     *)
(* rollback refunds nothing for it.  `planned` is whether the files have   *)
(* brought the address.                                                    *)
Written(n, g, address, pool, tick, from) ==
    [generation |-> g,
     address    |-> address,
     before     |-> IF address = live[n].address THEN live[n].before ELSE live[n].address,
     pool       |-> pool,
     tick       |-> IF address = live[n].address THEN live[n].tick ELSE tick,
     planned    |-> IF address = live[n].address THEN live[n].planned ELSE from = "files",
     rejected   |-> CASE from = "files" -> {}
                      [] from = "rollback" /\ live[n].planned ->
                             (live[n].rejected \cup {live[n].address}) \ {address}
                      [] OTHER -> live[n].rejected \ {address}]

(* The true effect of a desired state, for the witnesses.  No switch       *)
(* applies to it.                                                          *)
Alters(w, n) ==
    /\ n \in Guarded
    /\ Answers(n)
    /\ ~StaysInPool(w, n)
    /\ w.address # live[n].address \/ Widens(w, n)

(* A verdict describes the zone as it was when the plan was sealed.  It    *)
(* lasts until another writer changes the zone, except by a failover.      *)
VerdictsExcept(g) == [h \in DOMAIN verdict |-> IF h = g THEN verdict[h] ELSE "unknown"]

(* A planner seals a plan.                                                 *)
Propose(wish, names) ==
    /\ CanDraw
    /\ lastGeneration' = Drawn
    /\ plans' = plans @@ (Drawn :> [wish |-> wish, names |-> names, changed |-> {},
                                    overtaken |-> {}, added |-> 0])
    /\ verdict' = verdict @@ (Drawn :>
          IF Cardinality({n \in names : Alters(Wish(wish), n)}) > Share(Answering)
          THEN "broad" ELSE "fits")
    /\ UNCHANGED <<live, frozen, spent, recent>>

(* An enactor writes a slice of a plan.  If a health plan overtakes a name *)
(* at which an older plan waits, the name goes on counting for that plan.  *)
(* The quantifier binds w and names only for speed.                        *)
Enact(g, slice, mode, override) ==
    /\ g \in DOMAIN plans
    /\ slice \subseteq plans[g].names
    /\ \E w \in {Wish(plans[g].wish)}, names \in {Accepted(g, slice, override)} :
       LET counted == {n \in names : Counts(w, n)}
           moved   == IF w.from = "health" THEN names ELSE {}
           added   == Cardinality({n \in names \cap Guarded : ~Answers(n) /\ w.address # None})
                      - Cardinality({n \in names \cap Guarded : Answers(n) /\ w.address = None})
           lifted  == override /\ IsHeld(g, slice)
       IN  /\ names # {}
           /\ mode = "atomic" => \A n \in slice \ names : live[n].generation = g
           /\ live' = [n \in Names |->
                 IF n \notin names THEN live[n]
                 ELSE Written(n, g, w.address, IF w.from = "files" THEN w.pool ELSE live[n].pool,
                              Now, w.from)]
           /\ plans' = [h \in DOMAIN plans |->
                 IF h = g THEN [plans[h] EXCEPT !.changed = @ \cup counted, !.added = @ + added]
                 ELSE IF h < g
                 THEN [plans[h] EXCEPT !.overtaken = @ \cup (moved \cap Waiting(h, Names))]
                 ELSE plans[h]]
           /\ spent'  = IF lifted THEN spent ELSE Plus(spent, Cardinality(counted))
           /\ recent' = IF lifted THEN recent
                        ELSE Plus(recent, Cardinality({n \in names : Alters(w, n)}))
           /\ verdict' = IF lifted THEN VerdictsExcept(0)
                         ELSE IF \A n \in names \cap Guarded : StaysInPool(w, n)
                         THEN [h \in DOMAIN verdict |->
                                  IF h = g \/ (verdict[h] = "broad" /\ h < g)
                                  THEN verdict[h] ELSE "unknown"]
                         ELSE VerdictsExcept(g)
    /\ UNCHANGED <<lastGeneration, frozen>>

WriteDirectly(names, AddressAt(_), tick, from) ==
    /\ CanDraw
    /\ names \cap frozen = {}
    /\ lastGeneration' = Drawn
    /\ live' = [n \in Names |->
          IF n \in names THEN Written(n, Drawn, AddressAt(n), live[n].pool, tick, from) ELSE live[n]]
    /\ verdict' = VerdictsExcept(0)
    /\ UNCHANGED <<plans, frozen>>

(* A script puts a wrong address at some names.  The guard judges the put  *)
(* by its own count.                                                       *)
Put(names) ==
    LET counted == Cardinality({n \in names \cap Guarded : live[n].address \notin {None, Wrong}})
    IN  /\ \A n \in names : live[n].address # Wrong
        /\ counted = 0 \/ Fits(counted, Share(Answering))
        /\ WriteDirectly(names, LAMBDA n : Wrong, Now, "put")
        /\ spent'  = IF PutsSpend THEN Plus(spent, counted) ELSE spent
        /\ recent' = Plus(recent, counted)

HaveAPast(names) == \A n \in names : live[n].before # None

Refunded(ticks, names) ==
    [tick \in DOMAIN ticks |->
        LET undone == Cardinality({n \in names \cap Guarded : live[n].tick = tick})
        IN  IF undone < ticks[tick] THEN ticks[tick] - undone ELSE 0]

(* An operator rolls some names back.  The guard does not judge a          *)
(* rollback, and the budget gets the undone changes back.                  *)
RollBack(names) ==
    /\ HaveAPast(names)
    /\ RollBackIsFree \/ Fits(Cardinality(names \cap Guarded), Share(Answering))
    /\ WriteDirectly(names, LAMBDA n : live[n].before, 0, "rollback")
    /\ spent'  = Refunded(spent, names)
    /\ recent' = Refunded(recent, names)

(* An operator freezes a name.                                             *)
Freeze(n) ==
    /\ n \notin frozen
    /\ frozen' = frozen \cup {n}
    /\ UNCHANGED <<lastGeneration, live, plans, spent, recent, verdict>>

(* An operator ends a freeze.                                              *)
Unfreeze(n) ==
    /\ n \in frozen
    /\ frozen' = frozen \ {n}
    /\ UNCHANGED <<lastGeneration, live, plans, spent, recent, verdict>>

(* One tick passes.                                                        *)
TimePasses ==
    /\ Sum(recent) > 0
    /\ spent'  = Aged(spent)
    /\ recent' = Aged(recent)
    /\ live'   = [n \in Names |-> [live[n] EXCEPT !.tick = IF @ \in {0, Window} THEN 0 ELSE @ + 1]]
    /\ UNCHANGED <<lastGeneration, plans, frozen, verdict>>

Init ==
    /\ lastGeneration = 0
    /\ live = [n \in Names |->
          [generation |-> 0,
           address    |-> IF n \in New THEN None ELSE Primary,
           before     |-> None,
           tick       |-> 0,
           planned    |-> FALSE,
           rejected   |-> {},
           pool       |-> IF n \in New THEN {} ELSE {Primary, Spare}]]
    /\ plans = <<>>
    /\ frozen = {}
    /\ spent  = [tick \in 1..Window |-> 0]
    /\ recent = [tick \in 1..Window |-> 0]
    /\ verdict = <<>>

(* An enactor writes one name at a time, or all names of a plan at once.   *)
Slices == {{n} : n \in UNION Covers} \cup Covers

Next ==
    \/ \E wish \in Wishes, names \in Covers : Propose(wish, names)
    \/ \E g \in Generations, slice \in Slices, override \in {FALSE, Overrides} :
          Enact(g, slice, "independent", override)
    \/ \E g \in Generations, slice \in Covers : Enact(g, slice, "atomic", FALSE)
    \/ \E names \in Puts : Put(names)
    \/ \E names \in Puts : RollBack(names)
    \/ \E n \in Freezable : Freeze(n)
    \/ \E n \in Freezable : Unfreeze(n)
    \/ TimePasses

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* A plan that was too broad when it was sealed must change no name,       *)
(* however it is sliced, and whichever of its names are frozen or fail     *)
(* over.                                                                   *)
BroadPlanChangesNothing ==
    \A g \in DOMAIN plans : verdict[g] = "broad" => plans[g].changed = {} /\ plans[g].added = 0

(* The guard must not stop a plan halfway that was within its share when   *)
(* it was sealed.                                                          *)
FittingPlanFinishes == \A g \in DOMAIN plans : verdict[g] = "fits" => ~IsTooBroad(g, Names)

(* A plan must not change more than its share of the names that the zone   *)
(* has without that plan's own additions.                                  *)
PlanKeepsItsShare ==
    [][\A g \in DOMAIN plans :
          plans'[g].changed # plans[g].changed /\ ~Overrides
          => Cardinality(plans'[g].changed) <= Share(Answering - plans[g].added)]_vars

(* Each plan or put may bring the wrong address to one share of the        *)
(* existing names at most, even if a plan claims to be a failover.         *)
WrongAddressSpreadsSlowly ==
    Cardinality({n \in Existing : live[n].address = Wrong})
        <= lastGeneration * LargestShare

(* All counted changes within a window must stay within the share of the   *)
(* zone.                                                                   *)
WithinBudget == Sum(recent) <= LargestShare

(* However small the zone is, the guard must not hold a plan that fits     *)
(* into the floor together with the other changes of the window.           *)
SmallEditPasses ==
    \A g \in DOMAIN plans : Sum(recent) + Cardinality(plans[g].names) <= Floor => ~IsHeld(g, Names)

(* A plan must be able to go live in a zone without guards, whatever       *)
(* another zone refuses.                                                   *)
OtherZonesGoOn ==
    \A g \in DOMAIN plans :
        (Ahead(g) \cap Elsewhere) \ frozen \subseteq Accepted(g, plans[g].names, FALSE)

(* Neither the share nor the budget may refuse a move within the stored    *)
(* pool.                                                                   *)
FailOverPasses ==
    \A g \in DOMAIN plans :
        {n \in Ahead(g) \ frozen : StaysInPool(Wish(plans[g].wish), n)}
            \subseteq Accepted(g, plans[g].names, FALSE)

(* It must always be possible to roll back names that are not frozen.      *)
RollBackPasses ==
    \A names \in Puts :
        CanDraw /\ HaveAPast(names) /\ names \cap frozen = {} => ENABLED RollBack(names)

(* This property is not promised.  A name that was rolled back must not    *)
(* get the wrong address again from a failover.                            *)
RolledBackStays ==
    [][\A n \in Names :
          /\ live[n].before = Wrong
          /\ live'[n].address = Wrong
          /\ live'[n].generation \in DOMAIN plans
          => spent' # spent]_vars

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* A failover has overtaken a refused plan, and the rest of that plan      *)
(* alone would be within the share.                                        *)
NoneCutByFailOver ==
    \A g \in DOMAIN plans :
        verdict[g] = "broad" => Cardinality(Waiting(g, Names)) \notin 1..ShareOf(g)

(* A plan is within its share, but waits for the budget.                   *)
NoneWaitsForBudget == \A g \in DOMAIN plans : IsOverBudget(g, Names) => IsTooBroad(g, Names)

(* Over several windows, more names have changed than one window allows.   *)
NoneChangesInTime ==
    Cardinality({n \in Existing : live[n].address = Wrong}) <= LargestShare

-----------------------------------------------------------------------------
(* For the comparison with the code.  `Compared` is what both must agree   *)
(* on, and the operators that begin with `Sends` hold when the command is  *)
(* within the bounds of the model.                                         *)

Compared ==
    [live  |-> [n \in Names |-> [generation |-> live[n].generation,
                                 address    |-> live[n].address,
                                 pool       |-> live[n].pool]],
     spent |-> Sum(spent)]

SendsEnact(g, slice, mode, override) == g \in DOMAIN plans /\ slice \subseteq plans[g].names
SendsPut(names)      == CanDraw /\ \A n \in names : live[n].address # Wrong
SendsRollBack(names) == CanDraw /\ HaveAPast(names)
=============================================================================
