----------------------------- MODULE LateRequests -----------------------------
(***************************************************************************)
(* The store behind a network that delivers requests late, out of order,   *)
(* and more than once.  The sender of a request may have crashed long      *)
(* before it arrives, so this module has no enactors, only requests.       *)
(*                                                                         *)
(* A client that gets no reply cannot know whether its request was lost,   *)
(* is late, or was carried out and only the reply was lost.  It sends the  *)
(* request again under the same id, and every copy may still arrive.  So a *)
(* request stays in the network for ever once it is sent.  It may arrive   *)
(* never, late or many times, in any order with other requests.            *)
(*                                                                         *)
(* To recognise copies, the store keeps a table of the ids that it has     *)
(* answered.  The table is bounded, so the store forgets the oldest reply  *)
(* some day.  Each copy states when its request was first sent.  If the    *)
(* store has forgotten a reply from after that time, that reply may have   *)
(* belonged to this request, so the store refuses the copy.  The promises  *)
(* that no name goes back or empty must not depend on the table.           *)
(*                                                                         *)
(* The model leaves out refused copies.  For the store, a request that is  *)
(* refused today and accepted tomorrow is the same as one that arrives     *)
(* tomorrow.                                                               *)
(***************************************************************************)
EXTENDS Promises

CONSTANTS
    MaxRequests,    \* how many requests a run may send late
    Keeps           \* the cleanup policies in use: how many of the newest plans to keep

VARIABLES
    requests,       \* all requests ever sent this way; the index is the id
    answered,       \* the answers the store remembers, oldest first: [id, sent],
                    \* with how many requests had been sent by then
    forgotten,      \* the greatest such number of an answer it has forgotten
    applied         \* id -> how often it took effect: a witness, up to twice

networkVars == <<requests, answered, forgotten, applied>>

NetworkInit ==
    /\ requests = <<>>
    /\ answered = <<>>
    /\ forgotten = 0
    /\ applied = <<>>

AnsweredIds == {answered[i].id : i \in DOMAIN answered}

NetworkTypeOK ==
    /\ Len(requests) <= MaxRequests
    /\ AnsweredIds \subseteq DOMAIN requests
    /\ forgotten \in 0..Len(requests)
    /\ DOMAIN applied = DOMAIN requests

Send(request) ==
    /\ Len(requests) < MaxRequests
    /\ requests' = Append(requests, request)
    /\ applied' = Append(applied, 0)
    /\ UNCHANGED <<answered, forgotten>>

(* A copy of request `id` arrives and is carried out.                      *)
Arrives(id, does) ==
    /\ id \in DOMAIN requests
    /\ requests[id].does = does
    /\ RequestTable => id \notin AnsweredIds
    /\ ForgottenTold => id > forgotten
    /\ applied[id] < 2
    /\ answered' = Append(answered, [id |-> id, sent |-> Len(requests)])
    /\ applied' = [applied EXCEPT ![id] = @ + 1]
    /\ UNCHANGED <<requests, forgotten>>

Forgets ==
    /\ answered # <<>>
    /\ answered' = Tail(answered)
    /\ forgotten' = Head(answered).sent
    /\ UNCHANGED <<requests, applied>>

(* No request may take effect twice.                                       *)
AtMostOnce == \A id \in DOMAIN applied : applied[id] <= 1

-----------------------------------------------------------------------------
Store == INSTANCE Store

vars == <<storeVars, witnessVars, networkVars>>

Arrived == Witness({}) /\ UNCHANGED networkVars
Sent(request) == Send(request) /\ UNCHANGED <<storeVars, witnessVars>>

-----------------------------------------------------------------------------
(* Requests that arrive at once.                                           *)

OpenPlan              == Store!OpenPlan /\ Arrived
StageRecordSets(g, e) == Store!StageRecordSets(g, e :> g) /\ Arrived
SealPlan(g)           == Store!SealPlan(g) /\ Arrived
EnactPlan(g, es)      == Store!EnactPlan(g, es, "independent") /\ Arrived
PutRecordSets(e)      == Store!PutRecordSets(e) /\ Arrived
CleanUp(keep)         == Store!CleanUp(keep, 0) /\ Arrived

-----------------------------------------------------------------------------
(* Requests that are sent now and arrive at any later time.                *)

(* An enactor sends a request to enact a plan.                             *)
SendEnactPlan(g, es) ==
    /\ g \in Sealed /\ es \subseteq Covers(g)
    /\ Sent([does |-> "EnactPlan", plan |-> g, slice |-> es])

(* A client sends a put.  A conditional put names the generation that the  *)
(* client saw, and is accepted only while that generation is live.         *)
SendPutRecordSets(e, conditional) ==
    /\ e \in DOMAIN endpoints
    /\ Sent([does |-> "PutRecordSets", endpoint |-> e,
             onlyAt |-> IF conditional THEN {LiveGeneration(e)} ELSE Generations])

(* An operator sends a rollback.                                           *)
SendRollBack(e, to) ==
    /\ e \in DOMAIN endpoints
    /\ \E i \in DOMAIN endpoints[e].history : endpoints[e].history[i].generation = to
    /\ Sent([does |-> "RollBack", endpoint |-> e, to |-> to])

(* A copy of a request to enact a plan arrives, and is carried out.        *)
LateEnactPlan(id) ==
    /\ Arrives(id, "EnactPlan")
    /\ Store!EnactPlan(requests[id].plan, requests[id].slice, "independent")
    /\ Witness({})

(* A copy of a put arrives, and is carried out.                            *)
LatePutRecordSets(id) ==
    /\ Arrives(id, "PutRecordSets")
    /\ LiveGeneration(requests[id].endpoint) \in requests[id].onlyAt
    /\ Store!PutRecordSets(requests[id].endpoint)
    /\ Witness({})

(* A copy of a rollback arrives, and is carried out.                       *)
LateRollBack(id) ==
    /\ Arrives(id, "RollBack")
    /\ Store!RollBack(requests[id].endpoint, requests[id].to)
    /\ Witness({})

(* The store forgets its oldest reply.                                     *)
ForgetRequest == Forgets /\ UNCHANGED <<storeVars, witnessVars>>

-----------------------------------------------------------------------------
Ids == 1..MaxRequests

Init == StoreInit /\ WitnessInit /\ NetworkInit

Next ==
    \/ OpenPlan
    \/ \E g \in Generations, e \in Endpoints : StageRecordSets(g, e)
    \/ \E g \in Generations : SealPlan(g)
    \/ \E g \in Generations, es \in SUBSET Endpoints : EnactPlan(g, es)
    \/ \E e \in Endpoints : PutRecordSets(e)
    \/ \E keep \in Keeps : CleanUp(keep)
    \/ \E g \in Generations, es \in (SUBSET Endpoints) \ {{}} : SendEnactPlan(g, es)
    \/ \E e \in Endpoints, conditional \in BOOLEAN : SendPutRecordSets(e, conditional)
    \/ \E e \in Endpoints, to \in Generations : SendRollBack(e, to)
    \/ \E id \in Ids : LateEnactPlan(id)
    \/ \E id \in Ids : LatePutRecordSets(id)
    \/ \E id \in Ids : LateRollBack(id)

(* In this specification, the store remembers every id that it has         *)
(* answered.                                                               *)
Spec == Init /\ [][Next]_vars

(* In this one, it may forget its oldest reply at any time.                *)
ForgetfulSpec == Init /\ [][Next \/ ForgetRequest]_vars

Symmetry == Permutations(Endpoints)

-----------------------------------------------------------------------------
(* Even if copies do not state their age, an enactment and a conditional   *)
(* put must take effect only once.  A rollback and a put without a         *)
(* condition do not have this property, because they get a new generation  *)
(* each time.                                                              *)
OnceEvenIfForgotten ==
    \A id \in DOMAIN requests :
        (\/ requests[id].does = "EnactPlan"
         \/ requests[id].does = "PutRecordSets" /\ requests[id].onlyAt # Generations)
        => applied[id] <= 1

-----------------------------------------------------------------------------
(* The following properties are not promises.  Each one is false on        *)
(* purpose, so that its counterexample shows that the model reaches the    *)
(* state which its comment describes.                                      *)

(* A request is on its way to enact a plan that is deleted, or older than  *)
(* what is live.                                                           *)
NoneIsLate ==
    \A id \in DOMAIN requests :
        requests[id].does = "EnactPlan" /\ applied[id] = 0
        => /\ requests[id].plan \in Sealed
           /\ \A e \in requests[id].slice : requests[id].plan >= LiveGeneration(e)

(* The store has carried out a request and forgotten it, and copies of it  *)
(* can still arrive.                                                       *)
NoneIsForgotten == \A id \in DOMAIN requests : applied[id] > 0 => id \in AnsweredIds

=============================================================================
