-------------------------------- MODULE Target --------------------------------
(***************************************************************************)
(* An external provider is a DNS server or service other than the store, to *)
(* which enactors push plans.  This module defines what a target holds,    *)
(* the messages to it and about it, and the promises that apply to it.     *)
(*                                                                         *)
(* One target is enough for a model, because no step involves two targets. *)
(***************************************************************************)
EXTENDS State

CONSTANTS
    Enactors,
    MaxMail       \* how many messages are under way at once

TheTarget == "outside"

VARIABLES
    target,       \* endpoint -> what the target holds: [generation, content, token]
    mail,         \* the messages under way
    enactors,     \* enactor -> what it is doing, all of it lost in a crash
    mostHeld      \* endpoint -> the greatest generation ever held: a witness

targetVars == <<target, mail, enactors, mostHeld>>

(* At the start, the target holds nothing that Holdfast has written.       *)
Bare == [generation |-> 0, content |-> NoAddress, token |-> 0]

TargetInit ==
    /\ target = [e \in Endpoints |-> Bare]
    /\ mail = {}
    /\ enactors = [n \in Enactors |-> [doing |-> "idle"]]
    /\ mostHeld = [e \in Endpoints |-> 0]

-----------------------------------------------------------------------------
(* One marker holds the generations of many names, and here of all of      *)
(* them.  An update replaces the marker in the same step as the record     *)
(* sets of its name.  Without the rule "marker orders", the marker is a    *)
(* lock that records who wrote and when.  That distinguishes two writes,   *)
(* but does not show which one is older.                                   *)
Marker ==
    [e \in Endpoints |-> IF MarkerOrders THEN target[e].generation ELSE target[e].token]

(* An update carries the marker that the enactor read before it sent the   *)
(* update.                                                                 *)
Update(g, e, expects) == [to |-> "target", plan |-> g, endpoint |-> e, expects |-> expects]
Report(g, e)          == [to |-> "store", plan |-> g, endpoint |-> e]

(* All possible messages.                                                  *)
Messages ==
    {Update(g, e, x) : g \in Generations, e \in Endpoints, x \in [Endpoints -> 0..MaxGeneration]}
    \cup {Report(g, e) : g \in Generations, e \in Endpoints}

Updates == {m \in mail : m.to = "target"}
Reports == {m \in mail : m.to = "store"}

Idle == [doing |-> "idle"]
Down == [doing |-> "down"]
Walking(g, left)        == [doing |-> "walking", plan |-> g, left |-> left]
Waiting(g, left, e, ex) == [doing |-> "waiting", plan |-> g, left |-> left,
                            endpoint |-> e, expects |-> ex]
Telling(g, left, e)     == [doing |-> "telling", plan |-> g, left |-> left, endpoint |-> e]

Works(n) == enactors[n].doing \in {"walking", "waiting", "telling"}

(* Whether g is the newest sealed plan that covers e.                      *)
IsNewestAt(g, e) ==
    /\ g \in Sealed /\ e \in Covers(g)
    /\ \A h \in Sealed : h > g => e \notin Covers(h)

(* The generation that the target holds according to the store, which may  *)
(* be behind.                                                              *)
Reported(e) == HeldBy(TheTarget, e)

(* The names of plan g that the target still lacks according to the store. *)
Lacking(g) == {e \in Covers(g) : g > Reported(e)}
IsDue(g)   == g \in Sealed /\ \E e \in Lacking(g) : IsNewestAt(g, e)

-----------------------------------------------------------------------------
TargetTypeOK ==
    /\ StoreTypeOK
    /\ \A e \in Endpoints :
        /\ target[e].generation \in 0..MaxGeneration
        /\ target[e].content \in Contents
        /\ MarkerOrders => target[e].token = 0
    /\ mostHeld \in [Endpoints -> 0..MaxGeneration]
    /\ mail \subseteq Messages /\ Cardinality(mail) <= MaxMail
    /\ \A n \in Enactors : Works(n) \/ enactors[n] \in {Idle, Down}

(* Promise 1 at a target is that it never goes back to an older            *)
(* generation.                                                             *)
TargetForwardOnly == \A e \in Endpoints : target[e].generation >= mostHeld[e]

(* Promise 2 at a target is that a name with an address keeps at least     *)
(* one.                                                                    *)
TargetNeverEmpty == \A e \in Endpoints : mostHeld[e] > 0 => target[e].content # NoAddress

(* The content at the target must be exactly that of its generation.       *)
TargetIsWhole == \A e \in Endpoints : target[e].content = target[e].generation

(* The store must not record a generation that the target has never held.  *)
(* The target may already hold a newer one.                                *)
StoreBelievesNoMore == \A e \in Endpoints : Reported(e) <= mostHeld[e]

(* The target as DNS clients see it.                                       *)
SeenAtTarget ==
    [e \in Endpoints |->
        [generation |-> target[e].generation,
         content    |-> target[e].content,
         owed       |-> mostHeld[e] > 0]]

TargetWorld == INSTANCE Answers WITH answers <- SeenAtTarget

(* Every change that DNS clients see at the target must be a step of       *)
(* Answers.  Unlike in the store, nobody has the permission to empty a     *)
(* name there.                                                             *)
TargetRefinesAnswers == TargetWorld!Spec

(* What the external provider answers, for the picture of a                *)
(* counterexample.                                                         *)
DnsAnswers ==
    [e \in Endpoints |->
        IF target[e].content = NoAddress THEN {} ELSE <<"provider's records of plan", target[e].content>>]
=============================================================================
