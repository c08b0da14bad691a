------------------------------- MODULE Velocity -------------------------------
(***************************************************************************)
(* The guard that limits how fast an endpoint may lose its addresses.      *)
(*                                                                         *)
(* The other guards judge one change at a time.  But many small changes    *)
(* can remove more than any one of them may, so this guard adds up all     *)
(* removals within a window of the store's time, whoever made them.        *)
(*                                                                         *)
(* A roll-back is exempt, because an operator must be able to remove a     *)
(* wrong address at once.  Each address that it restores takes back one of *)
(* the latest removals.  The replacement of an endpoint's only address is  *)
(* exempt too, because a single address is not a pool of which a part      *)
(* could stay.                                                             *)
(***************************************************************************)
EXTENDS Integers, Sequences, Rules

CONSTANTS
    MaxAddresses,
    MaxTime,
    MaxChanges,
    Window,       \* how long a removal counts
    Percent       \* how much may go within it

VARIABLES
    now,          \* the greatest stamp so far
    count,        \* how many addresses the endpoint answers with
    removals,     \* what the store remembers: [at, removed], oldest first
    past          \* every change, [at, before, removed, added, undoes]: a witness

vars == <<now, count, removals, past>>

RECURSIVE Sum(_)
Sum(numbers) == IF numbers = <<>> THEN 0 ELSE Head(numbers) + Sum(Tail(numbers))

(* The number of addresses that these entries removed within the window    *)
(* that ends at `time`.                                                    *)
RemovedWithin(entries, time) ==
    Sum([i \in DOMAIN entries |->
            IF entries[i].at > time - Window THEN entries[i].removed ELSE 0])

(* Whether all removals within the window stay within the allowed share of *)
(* all addresses that could have been removed.                             *)
Allowed(before, removed, has) ==
    removed = 0 \/ 100 * (before + removed) <= Percent * (before + has)

ReplacesOnlyAddress(before, added) == before = 1 /\ added > 0

Counted(before, removed, added) == IF ReplacesOnlyAddress(before, added) THEN 0 ELSE removed

(* The entries without the latest `number` removals.                       *)
TakenBack(entries, number) ==
    [i \in DOMAIN entries |->
        LET left == RemovedWithin(SubSeq(entries, i, Len(entries)), 0) - number
        IN  [entries[i] EXCEPT !.removed = IF left < 0 THEN 0 ELSE IF left < @ THEN left ELSE @]]

(* The first i changes of the past, without what roll-backs have taken     *)
(* back.                                                                   *)
RECURSIVE NetPast(_)
NetPast(i) ==
    IF i = 0 THEN <<>>
    ELSE LET c == past[i] IN
         IF c.undoes
         THEN TakenBack(NetPast(i - 1), Counted(c.before - c.removed + c.added, c.added, c.removed))
         ELSE Append(NetPast(i - 1), [c EXCEPT !.removed = Counted(c.before, @, c.added)])

StillCount(entry) == entry.at > now - Window

-----------------------------------------------------------------------------
(* The replacement of an only address is no removal, so its undo has       *)
(* nothing to take back.                                                   *)
Write(removed, added, undoes) ==
    /\ Len(past) < MaxChanges
    /\ removed <= count
    /\ count - removed + added \in 1..MaxAddresses
    /\ \/ undoes /\ UndoPasses
       \/ ReplacesOnlyAddress(count, added) /\ SingleChanges
       \/ Allowed(IF WindowAddsUp THEN RemovedWithin(removals, now) ELSE 0, removed, count)
    /\ count' = count - removed + added
    /\ removals' = LET known == SelectSeq(removals, StillCount) IN
          IF undoes THEN TakenBack(known, Counted(count - removed + added, added, removed))
          ELSE IF Counted(count, removed, added) = 0 THEN known
          ELSE Append(known, [at |-> now, removed |-> removed])
    /\ past' = Append(past,
          [at |-> now, before |-> count, removed |-> removed, added |-> added,
           undoes |-> undoes])
    /\ UNCHANGED now

(* A change removes and adds some addresses.                               *)
Change(removed, added) ==
    /\ removed + added > 0
    /\ Write(removed, added, FALSE)

(* An operator undoes the last change.                                     *)
RollBack ==
    /\ past # <<>>
    /\ Write(past[Len(past)].added, past[Len(past)].removed, TRUE)

(* One tick passes.                                                        *)
TimePasses ==
    /\ now < MaxTime
    /\ now' = now + 1
    /\ UNCHANGED <<count, removals, past>>

(* A node restarts from its snapshot and log.                              *)
Restart ==
    /\ removals' = IF WindowIsKept THEN removals ELSE <<>>
    /\ UNCHANGED <<now, count, past>>

Init ==
    /\ now = 1
    /\ count = MaxAddresses
    /\ removals = <<>>
    /\ past = <<>>

Next ==
    \/ \E removed, added \in 0..MaxAddresses : Change(removed, added)
    \/ RollBack
    \/ TimePasses
    \/ Restart

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
TypeOK ==
    /\ now \in 1..MaxTime
    /\ count \in 1..MaxAddresses
    /\ Len(past) <= MaxChanges
    /\ Len(removals) <= Len(past)

(* Every change that is not exempt must be within the limit, judged by the *)
(* whole past and not only by the removals that the store remembers.       *)
NoFasterThanAllowed ==
    \A i \in DOMAIN past :
        ~past[i].undoes /\ ~ReplacesOnlyAddress(past[i].before, past[i].added) =>
        Allowed(RemovedWithin(NetPast(i - 1), past[i].at), past[i].removed, past[i].before)

(* An endpoint that gains no address within a window must keep the         *)
(* required share of its addresses throughout that window.                 *)
KeepsItsShare ==
    \A i, j \in DOMAIN past :
        (/\ i <= j
         /\ past[i].at > past[j].at - Window
         /\ \A k \in i..j : past[k].added = 0 /\ ~past[k].undoes)
        => 100 * (past[j].before - past[j].removed) >= (100 - Percent) * past[i].before

(* It must be possible to undo each change at once.                        *)
EachCanBeUndone == past # <<>> /\ Len(past) < MaxChanges => ENABLED RollBack

(* It must always be possible to replace an endpoint's only address.       *)
SingleCanMove == count = 1 /\ Len(past) < MaxChanges => ENABLED Change(1, 1)

-----------------------------------------------------------------------------
(* The following property is not a promise.  It is false on purpose, so    *)
(* that its counterexample shows that the model reaches the state which    *)
(* its comment describes.                                                  *)

(* Over several windows, an endpoint has lost more than one window allows. *)
NothingGoesInTime == 100 * count >= (100 - Percent) * MaxAddresses
=============================================================================
