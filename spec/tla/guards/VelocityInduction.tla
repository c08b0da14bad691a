-------------------------- MODULE VelocityInduction --------------------------
(***************************************************************************)
(* This module shows that the store needs to remember only the removals    *)
(* within the current window.  TLC takes one step from every state that    *)
(* satisfies Inductive.                                                    *)
(***************************************************************************)
EXTENDS Velocity, TLC

SomeOf(entries, most) == UNION {[1..n -> entries] : n \in 0..most}

(* Now and at any later time, the removals that the store remembers add up *)
(* to those that happened within the window.                               *)
RemembersTheWindow ==
    /\ \A i \in 2..Len(removals) : removals[i - 1].at <= removals[i].at
    /\ \A time \in now..MaxTime + Window :
        RemovedWithin(removals, time) = RemovedWithin(NetPast(Len(past)), time)

PastFits ==
    /\ \A i \in DOMAIN past : past[i].at <= now
    /\ \A i \in DOMAIN past : i > 1 => past[i - 1].at <= past[i].at

(* The invariant must be true again after every step.                      *)
Inductive == PastFits /\ NoFasterThanAllowed /\ RemembersTheWindow

(* This is the invariant without RemembersTheWindow, and one step can      *)
(* break it.                                                               *)
WithoutMemory == PastFits /\ NoFasterThanAllowed

Start ==
    /\ now \in 1..MaxTime
    /\ count \in 1..MaxAddresses
    /\ past \in SomeOf([at : 1..MaxTime, before : 1..MaxAddresses,
                        removed : 0..MaxAddresses, added : {0},
                        undoes : {FALSE}], MaxChanges - 1)
    /\ WithoutMemory
    /\ removals \in SomeOf([at : 1..MaxTime, removed : 1..MaxAddresses], MaxChanges - 1)

StartInductive == Start /\ RemembersTheWindow

JustOneStep == TLCGet("level") <= 0
=============================================================================
