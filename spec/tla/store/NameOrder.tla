------------------------------ MODULE NameOrder -----------------------------
(***************************************************************************)
(* Three new names in one subtree: the parent "shop", and below it "www"   *)
(* with an address and "challenge" without one. Two plans bring them. The  *)
(* first record in the subtree hides a wildcard above it from all three    *)
(* names. A freeze stands for every rule that holds a single name.         *)
(***************************************************************************)
EXTENDS Rules

CONSTANT Delegates    \* whether "shop" gets NS records and no wildcard exists

VARIABLES
    plans,      \* the names of each of the two plans
    frozen,
    isStaged,   \* whether the zone's first stage has room for only one name
    live

vars  == <<plans, frozen, isStaged, live>>
Names == {"shop", "www", "challenge"}

Planned == plans[1] \cup plans[2]

WildcardAnswers == ~Delegates /\ live = {}

HasAddress(n) == n \in live \/ WildcardAnswers

(* A planner seals a plan of these names.                                  *)
SealPlan(p, ns) ==
    /\ live = {} /\ plans[p] = {} /\ (p = 2 => plans[1] # {})
    /\ ns # {} /\ ns \cap Planned = {}
    /\ plans' = [plans EXCEPT ![p] = ns]
    /\ UNCHANGED <<frozen, isStaged, live>>

(* An operator freezes a name, or ends its freeze.                         *)
Freeze(n) ==
    /\ frozen' = IF n \in frozen THEN frozen \ {n} ELSE frozen \cup {n}
    /\ UNCHANGED <<plans, isStaged, live>>

(* An operator gives the zone canary stages. Nobody approves the first.    *)
SetRollOutPolicy ==
    /\ ~Delegates /\ ~isStaged /\ Planned = {} /\ isStaged' = TRUE
    /\ UNCHANGED <<plans, frozen, live>>

(* Whether the children in plan p wait for their parent.                   *)
ParentGoesFirst(p) ==
    /\ "shop" \in (IF AnyPlanBringsParent THEN Planned ELSE plans[p]) \ live
    /\ IF Delegates THEN DelegationFirst ELSE ParentFirst /\ WildcardAnswers

(* The names of ns that the stage admits.                                  *)
InStage(ns) ==
    IF ~isStaged \/ StageTakesSubtree \/ ns = {} THEN ns
    ELSE IF live # {} THEN {}
    ELSE {IF "shop" \in ns THEN "shop" ELSE CHOOSE n \in ns : TRUE}

(* The names of ns that go live in one independent enactment.              *)
Passing(p, ns) ==
    LET free == ns \ (live \cup frozen) IN
    IF ParentGoesFirst(p) /\ "shop" \notin free THEN {}
    ELSE IF HeldKeepsWildcard /\ WildcardAnswers /\ "www" \in ns \cap frozen THEN {}
    ELSE InStage(free)

(* An enactor sends a slice of plan p.                                     *)
EnactPlan(p, ns) ==
    /\ ns \subseteq plans[p] /\ Passing(p, ns) # {}
    /\ live' = live \cup Passing(p, ns)
    /\ UNCHANGED <<plans, frozen, isStaged>>

Init == plans = <<{}, {}>> /\ frozen = {} /\ isStaged = FALSE /\ live = {}

Next ==
    \/ \E p \in {1, 2}, ns \in SUBSET Names : SealPlan(p, ns) \/ EnactPlan(p, ns)
    \/ \E n \in {"shop", "www"} : Freeze(n)
    \/ SetRollOutPolicy

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* A new parent has an address at every step, by the wildcard or of its    *)
(* own, whatever the plans and slices are.                                 *)
ParentKeepsAddress == ~Delegates /\ "shop" \in Planned => HasAddress("shop")

(* The zone does not answer below a name that it is about to delegate.     *)
NothingBeforeDelegation == Delegates /\ "shop" \in Planned /\ live # {} => "shop" \in live

(* No slice takes the wildcard's address from one of its own names, unless *)
(* it gives that name another.                                             *)
SliceKeepsAddresses ==
    [][\A p \in {1, 2} :
         "www" \in plans[p] /\ WildcardAnswers /\ EnactPlan(p, plans[p])
         => HasAddress("www")']_vars

-----------------------------------------------------------------------------
(* For the comparison with the code, as in Drains.tla.                     *)

Compared == live

SendsEnactPlan(p, ns) == ns # {} /\ ns \subseteq plans[p]
=============================================================================
