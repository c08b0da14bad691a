----------------------------- MODULE Refinement -----------------------------
(***************************************************************************)
(* What it means that a detailed model refines Holdfast.  All the modules  *)
(* whose names end in Refinement use this one.                             *)
(*                                                                         *)
(* Such a module says what it shows of each of its states, in a record     *)
(* that has some fields of Unseen.  The variable `front` follows these     *)
(* records, and adds what Holdfast remembers of the past.  It copies every *)
(* step, right or wrong.  IsStep then demands that each step of `front`    *)
(* is an action of Holdfast.                                               *)
(***************************************************************************)
EXTENDS Integers, TLC

CONSTANTS Names, Addresses, MaxPlan, MaxCommit

VARIABLE front

Holdfast == INSTANCE Holdfast WITH
    newest <- front.newest, opened <- front.opened, late <- front.late, head <- front.head,
    plans <- DOMAIN front.sealed, atomic <- front.atomic, covers <- front.covers,
    contents <- front.contents, commitOf <- front.commitOf,
    fence <- front.fence, wanted <- front.wanted, asOf <- front.asOf, answer <- front.answer,
    down <- front.down, permitted <- front.permitted

Max(numbers) == CHOOSE x \in numbers : \A y \in numbers : y <= x

Plan(commit, change, isAtomic) == [commit |-> commit, change |-> change, isAtomic |-> isAtomic]

Unseen ==
    [opened  |-> {},
     sealed  |-> <<>>,                       \* generation -> Plan
     head    |-> Holdfast!NoCommit,
     written |-> [name \in Names |-> 0],     \* the fence of the detailed model
     wanted  |-> Holdfast!Nothing,
     answer  |-> Holdfast!Nothing,
     down    |-> {}]

(* The variables of Holdfast that describe the sealed plans.               *)
Described(sealed) ==
    LET all == sealed @@ [plan \in 1..MaxPlan |-> Plan(Holdfast!NoCommit, <<>>, FALSE)] IN
    [atomic   |-> {plan \in DOMAIN sealed : sealed[plan].isAtomic},
     covers   |-> [plan \in 1..MaxPlan |-> DOMAIN all[plan].change],
     contents |-> [plan \in 1..MaxPlan |-> all[plan].change @@ Holdfast!Nothing],
     commitOf |-> [plan \in 1..MaxPlan |-> all[plan].commit]]

Begin(shown, permitted) ==
    \E seen \in {shown @@ Unseen} :
        front = seen @@ Described(seen.sealed) @@
            [newest |-> 0, late |-> {}, fence |-> seen.written,
             asOf |-> [name \in Names |-> seen.head], permitted |-> permitted]

(* A plan may pass the fence of a name and leave some of its record sets   *)
(* as they are, as after a manual change.  Holdfast has no write there.    *)
IsLeftAlone(name, seen) ==
    /\ seen.written[name] \in DOMAIN front.sealed /\ seen.wanted[name] = front.wanted[name]
    /\ LET change == front.sealed[seen.written[name]].change
       IN  name \in DOMAIN change => change[name] # seen.wanted[name]

CommitOf(generation) == IF generation \in DOMAIN front.sealed THEN front.sealed[generation].commit ELSE 0

Follow(shown) ==
    \E seen \in {shown @@ Unseen} :
    \E names \in {{name \in Names : seen.written[name] # front.written[name] /\ ~IsLeftAlone(name, seen)}} :
        LET moves == \/ seen.head # front.head
                     \/ \E plan \in DOMAIN seen.sealed \ DOMAIN front.sealed : seen.sealed[plan].commit # 0
        IN  front' = seen @@ (IF seen.sealed = front.sealed THEN <<>> ELSE Described(seen.sealed)) @@
                [newest |-> Max({front.newest} \cup seen.opened \cup DOMAIN seen.sealed
                                \cup {seen.written[name] : name \in names}),
                 late   |-> IF moves THEN seen.opened ELSE front.late \cap seen.opened,
                 fence  |-> [name \in names |-> seen.written[name]] @@ front.fence,
                 asOf   |-> [name \in {it \in names : CommitOf(seen.written[it]) # 0} |->
                                CommitOf(seen.written[name])] @@ front.asOf]
                @@ front

Permit(names) == front.permitted # names /\ front' = [front EXCEPT !.permitted = names]

-----------------------------------------------------------------------------
Changing(field) == {name \in Names : front'[field][name] # front[field][name]}

IsChange(change) == change # <<>> /\ change \in [DOMAIN change \cap Names -> SUBSET Addresses]

(* This is Holdfast!Next with the arguments that the two states show,      *)
(* because TLC would take too long to search for them.  A direct write may *)
(* bring any contents.  So a step counts as one only if `isDirect`, and an *)
(* enactor cannot pass old contents off as a rollback.                     *)
IsStep(isDirect) ==
    \/ \E plan \in (front'.opened \ front.opened) \cap 1..MaxPlan : Holdfast!OpenPlan(plan)
    \/ \E plan \in (DOMAIN front'.sealed \ DOMAIN front.sealed) \cap 1..MaxPlan :
          LET it == front'.sealed[plan] IN
          /\ it.commit \in 0..MaxCommit /\ IsChange(it.change)
          /\ Holdfast!SealPlan(plan, it.commit, it.change, it.isAtomic)
    \/ \E names \in {Changing("fence")} \ {{}} :
       \E generation \in {front'.fence[name] : name \in names} \cap 1..MaxPlan :
          \/ Holdfast!EnactPlan(generation, names)
          \/ LET change == [name \in names |-> front'.wanted[name]]
             IN  IsChange(change) /\ Holdfast!WriteDirectly(generation, change) /\ isDirect
    \/ \E doomed \in {(front.opened \cup DOMAIN front.sealed) \ (front'.opened \cup DOMAIN front'.sealed)} \ {{}} :
          Holdfast!CleanUp(doomed)
    \/ Holdfast!Refresh
    \/ front'.down \subseteq Addresses /\ Holdfast!ReportHealth(front'.down)
    \/ front'.permitted \subseteq Names /\ Holdfast!Permit(front'.permitted)
    \/ front'.head \in 1..MaxCommit /\ Holdfast!OfferCommit(front'.head)

(* Most detailed models begin with records.  That is enough, because the   *)
(* promises are proved for all runs from a state that satisfies the        *)
(* invariant.                                                              *)
IsStart == Holdfast!Inductive

-----------------------------------------------------------------------------
(* A model that refuses every command would pass IsStep, so promise 4      *)
(* needs the other direction.  Where that promise says that Holdfast can   *)
(* take a step, the detailed model must have a command that shows as this  *)
(* step.                                                                   *)

DuePlans == {plan \in DOMAIN front.sealed : Holdfast!IsDue(plan)}

ShowsEnactment(plan) ==
    /\ Holdfast!EnactPlan(plan, front.covers[plan])
    /\ \A name \in front.covers[plan] : front'.answer[name] = front.contents[plan][name]

ShowsOpening == Holdfast!OpenPlan(front'.newest)

ShowsSealing(plan) == plan \in DOMAIN front'.sealed /\ IsStep(FALSE)

ShowsPut(name, addresses) ==
    Holdfast!WriteDirectly(front'.newest, name :> addresses) /\ front'.answer[name] = addresses
=============================================================================
