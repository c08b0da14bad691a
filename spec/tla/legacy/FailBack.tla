------------------------------ MODULE FailBack -------------------------------
(***************************************************************************)
(* The guard velocity for the failovers that planners of earlier releases  *)
(* plan, at a name with pools or at a CNAME to that name.  Selection.tla   *)
(* has the rule for names with routing policies.  A name fails over from   *)
(* its primary addresses to backup addresses, and returns later.  The      *)
(* guard must not hold up that return, and must not count the first        *)
(* failure against a second one.  So in a failover, giving up a backup for *)
(* a primary is no removal, and each primary that returns takes back one   *)
(* of the latest removals.                                                 *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, Rules

CONSTANTS
    Primaries,
    Spares,
    GuardAt,      \* "name" or "alias"
    Window,       \* for how many ticks a removal counts
    Percent,
    MaxRemoved    \* the bound of the model on the removals within a window

VARIABLES
    addresses,    \* what the name answers with
    removals,     \* what the store remembers for each tick of the window, newest first
    lost,         \* the same for all removals since an address was last added: a witness
    onlyFailures  \* whether the name has only lost and regained primaries, by failovers:
                  \* a witness

vars == <<addresses, removals, lost, onlyFailures>>

RECURSIVE Sum(_)
Sum(numbers) == IF numbers = <<>> THEN 0 ELSE Head(numbers) + Sum(Tail(numbers))

Nothing     == [tick \in 1..Window |-> 0]
Aged(ticks) == SubSeq(<<0>> \o ticks, 1, Window)

(* The removals without the latest `count` of them.                        *)
RECURSIVE TakenBack(_, _)
TakenBack(ticks, count) ==
    IF ticks = <<>> THEN <<>>
    ELSE LET here == IF Head(ticks) < count THEN Head(ticks) ELSE count
         IN  <<Head(ticks) - here>> \o TakenBack(Tail(ticks), count - here)

SparesGivenUp(next) ==
    IF next \cap Primaries = {} THEN {} ELSE (addresses \ next) \cap Spares

(* The addresses that return to the best pool in use, or to a better one.  *)
Returned(next) ==
    (next \ addresses) \cap IF addresses \cap Primaries = {} THEN Primaries \cup Spares
                            ELSE Primaries

Back(next, isFailOver) == IF isFailOver /\ ReturnsTakeBack THEN Returned(next) ELSE {}
Free(next, isFailOver) == IF isFailOver /\ SparesGoFreely THEN SparesGivenUp(next) ELSE {}

(* The replacement of an only address is no removal.                       *)
Removed(next, isFailOver) ==
    IF Cardinality(addresses) = 1 THEN 0
    ELSE Cardinality((addresses \ next) \ Free(next, isFailOver))

(* The guard judges what is left of a change once the addresses have       *)
(* returned and the backups are gone.                                      *)
IsAllowed(next, isFailOver) ==
    LET back    == Back(next, isFailOver)
        earlier == Sum(TakenBack(removals, Cardinality(back)))
        has     == Cardinality((addresses \ Free(next, isFailOver)) \cup back)
        removed == Removed(next, isFailOver)
    IN  \/ removed = 0
        \/ 100 * (earlier + removed) <= Percent * (earlier + has)

-----------------------------------------------------------------------------
IsWithinBounds(next, isFailOver) ==
    next # addresses /\ Sum(removals) + Removed(next, isFailOver) <= MaxRemoved

Write(next, isFailOver) ==
    /\ IsAllowed(next, isFailOver)
    /\ addresses' = next
    /\ LET back == Cardinality(Back(next, isFailOver))
       IN  removals' = IF GuardAt = "alias" /\ ~AliasRemembers THEN removals
                       ELSE [TakenBack(removals, back) EXCEPT ![1] = @ + Removed(next, isFailOver)]
    /\ lost' = IF next \subseteq addresses /\ SparesGivenUp(next) = {}
               THEN [lost EXCEPT ![1] = @ + Cardinality(addresses \ next)] ELSE Nothing
    /\ onlyFailures' = (onlyFailures /\ isFailOver /\ next \subseteq Primaries
                        /\ (next \subseteq addresses \/ addresses \subseteq next))

(* A planner moves the name among the addresses of its pools.              *)
FailOver(next) == IsWithinBounds(next, TRUE) /\ Write(next, TRUE)

(* A client puts other addresses.  This is no failover, so every removal   *)
(* counts.                                                                 *)
Put(next) == IsWithinBounds(next, FALSE) /\ Write(next, FALSE)

(* One tick passes.                                                        *)
TimePasses ==
    /\ removals # Nothing \/ lost # Nothing
    /\ removals' = Aged(removals)
    /\ lost' = Aged(lost)
    /\ UNCHANGED <<addresses, onlyFailures>>

Init ==
    /\ addresses = Primaries
    /\ removals = Nothing
    /\ lost = Nothing
    /\ onlyFailures = TRUE

Choices == SUBSET (Primaries \cup Spares) \ {{}}

Next ==
    \/ \E next \in Choices : FailOver(next)
    \/ \E next \in Choices : Put(next)
    \/ TimePasses

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* A name that gains no address within a window must keep the required     *)
(* share of its addresses, apart from the backups that it gives up.        *)
KeepsItsShare == 100 * Sum(lost) <= Percent * (Sum(lost) + Cardinality(addresses))

(* The return to all primaries must be possible at any time.               *)
CanReturn == IsAllowed(Primaries, TRUE)

(* Once all failed primaries have returned, the guard must allow as much   *)
(* as it did at first.                                                     *)
SecondFailurePasses ==
    onlyFailures /\ addresses = Primaries =>
        \A next \in Choices :
            100 * Cardinality(Primaries \ next) <= Percent * Cardinality(Primaries)
            => IsAllowed(next, TRUE)

-----------------------------------------------------------------------------
(* The following property is not a promise.  It is false on purpose, so    *)
(* that its counterexample shows that the model reaches the state which    *)
(* its comment describes.                                                  *)

(* The name answers only with backups, and a put could not return it to    *)
(* the primaries.                                                          *)
NeverNeedsTheExemption == addresses \subseteq Spares => IsAllowed(Primaries, FALSE)

-----------------------------------------------------------------------------
(* For the comparison with the code.  `Compared` is what both must agree   *)
(* on, and the operators that begin with `Sends` hold when the command is  *)
(* within the bounds of the model.                                         *)

Compared == [addresses |-> addresses, removed |-> Sum(removals)]

SendsFailOver(next) == IsWithinBounds(next, TRUE)
SendsPut(next)      == IsWithinBounds(next, FALSE)
=============================================================================
