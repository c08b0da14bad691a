------------------------------ MODULE Policies ------------------------------
(***************************************************************************)
(* One name under each failure policy, with the rules that Wanted.tla      *)
(* leaves out: every step of the selection, min-addresses and weights,     *)
(* edits to dead backends, the permission to fail closed, and the history. *)
(*                                                                         *)
(* Backends fail, recover and are drained any number of times.  A wildcard *)
(* with a static address answers while the name does not exist.            *)
(***************************************************************************)
EXTENDS Selection

CONSTANTS
    Starts,        \* the routing policies that the name may have at first; {} if it does not exist
    Edits,         \* the routing policies that a plan may give it; "none" empties it
    Backends,      \* the addresses that may fail, and whose reports may expire
    Drainable,     \* the addresses that may be drained
    Least,         \* the limit of min-addresses; 0 for none
    Overrides,     \* the overrides for enactors that are granted at first
    Disturbances   \* what else can happen

\* The permission to fail closed is at the name, at its apex, or at the apex of the zone above.
Permissions == {"fail-closed", "fail-closed at apex", "fail-closed above"}

ASSUME Overrides \subseteq Permissions \cup {"never-empty", "dead-answer"}
ASSUME Disturbances \subseteq {"delay", "forced drain", "expiry", "no verdicts", "restore"}

\* AnyCaller.tla has the edits that min-addresses refuses.
ASSUME Least > 0 => Edits = {}

VARIABLES
    facts,
    overrides,
    wanted,        \* the name's routing policy
    answer,
    weights,       \* of the addresses in the answer
    keptOut,       \* the addresses that only a drain keeps out
    versions,      \* "edit" or "failover" for the live version and those of the history
    isDue          \* whether a refresh would change the name

nameVars == <<wanted, answer, weights, keptOut, versions>>
vars     == <<facts, overrides, nameVars, isDue>>

Dead     == With(facts, "down")
Trusted  == AllIn(answer) \cup keptOut
IsClosed == wanted # "none" /\ AllIn(answer) = {}

Count(kind) == Len(SelectSeq(versions, LAMBDA version : version = kind))

(* A name that has failed closed has a TXT record, so that it exists.      *)
Exists == AllIn(answer) # {} \/ (IsClosed /\ ClosedNameStays)
Served == IF Exists THEN answer ELSE Whole("static")

-----------------------------------------------------------------------------
(* Refreshes *)

Lasting == {"fail-closed"} \cup If(PermissionCoversZone, {"fail-closed at apex"})
                           \cup If(~PermissionEndsAtZone, {"fail-closed above"})

MayClose == ClosingNeedsPermission => overrides \cap (Lasting \cup If(OldPermissionServes, {"never-empty"})) # {}

Selected == TLCEval(Select(wanted, facts, answer, Trusted))

(* The answer and its weights once the guards have judged the `selected`   *)
(* addresses.                                                              *)
Guarded(selected) ==
    LET next == IF Least > 0 /\ MinimumIsKept THEN AtLeast(Least, answer, selected, wanted, facts) ELSE selected
    IN  IF AllIn(next) = {} /\ ~MayClose THEN <<answer, weights>>
        ELSE <<next, Weights(wanted, facts, AllIn(selected), AllIn(next), weights)>>

NeedsRefresh ==
    /\ HasChecks(wanted) /\ ~HasNoVerdict(wanted, facts, answer, keptOut)
    /\ \E selected \in {Selected} : Guarded(selected) # <<answer, weights>>

(* The versions with all edits, and only the newest failover.              *)
Trimmed ==
    LET newest == Min({i \in DOMAIN versions : versions[i] = "failover"} \cup {Len(versions)})
    IN  SubSeq(versions, 1, newest)
        \o SelectSeq(SubSeq(versions, newest + 1, Len(versions)), LAMBDA version : version = "edit")

(* The leader lets the answer follow the facts.                            *)
Refresh ==
    /\ isDue
    /\ \E next \in {Guarded(Selected)} : answer' = next[1] /\ weights' = next[2]
    /\ keptOut' = KeptOut(wanted, facts, Trusted, answer')
    /\ versions' = <<"failover">> \o IF OneFailOverStays THEN Trimmed ELSE versions
    /\ overrides' = overrides \ If(~PermissionLasts /\ AllIn(answer') = {}, Permissions)
    /\ UNCHANGED <<facts, wanted>>
    /\ isDue' = NeedsRefresh'

-----------------------------------------------------------------------------
(* Edits *)

(* To keep them small, most models let each refresh come at once.          *)
MayDisturb == (Starts = {} \/ versions # <<>>) /\ ("delay" \in Disturbances \/ ~isDue)

(* Only a refresh withdraws the addresses of a routing policy.             *)
Edited(definition) ==
    LET selected == Select(definition, facts, answer, Trusted) IN
    IF ~HasChecks(definition) THEN Whole(definition)
    ELSE IF AllIn(selected) # {} \/ IsClosed \/ ~EditWithdrawsNothing THEN selected
    ELSE IF AllIn(Served) \subseteq Values(definition) /\ ~HasRules(wanted) THEN Served
    ELSE Whole(definition)

Write(definition) ==
    /\ wanted' = definition
    /\ answer' = Edited(definition)
    /\ weights' = [a \in AllIn(answer') |-> Weight(definition, a)]
    /\ keptOut' = KeptOut(definition, facts, Trusted, answer')
    /\ versions' = <<"edit">> \o versions
    /\ UNCHANGED <<facts, overrides>>
    /\ isDue' = NeedsRefresh'

(* The name gets its first routing policy, while all backends are healthy. *)
Define(definition) == versions = <<>> /\ Write(definition)

IsDead(definition) ==
    /\ DeadEditWaits /\ "dead-answer" \notin overrides
    /\ TurnsDead(facts, IF WildcardCounts THEN Served ELSE answer, Select(definition, facts, answer, Addresses))

MayEmpty ==
    \/ IsClosed
    \/ ~OnlyRefreshCloses /\ overrides \cap Lasting # {}
    \/ /\ "never-empty" \in overrides
       /\ HealthyNameStays /\ Policy(wanted) = "fail-closed" => Members(wanted) \subseteq Dead

MayEdit(definition) == MayDisturb /\ definition # wanted /\ Count("edit") < 2

(* A planner's plan goes live at the name.                                 *)
EnactPlan(definition) ==
    /\ MayEdit(definition)
    /\ IF definition = "none" THEN MayEmpty
       ELSE ~AwaitsChecks(wanted, definition, facts, answer, Edited(definition)) /\ ~IsDead(definition)
    /\ Write(definition)

-----------------------------------------------------------------------------
(* Disturbances *)

Learn(next, left) ==
    /\ MayDisturb /\ next # facts
    /\ facts' = next /\ overrides' = left
    /\ UNCHANGED nameVars
    /\ isDue' = NeedsRefresh'

(* The planners agree that a backend is up or down.                        *)
SetVerdict(a, health) == a \in Backends /\ Learn([facts EXCEPT !.health[a] = health, !.old = @ \ {a}], overrides)

(* The last report on a backend expires, so its health state becomes       *)
(* stale.                                                                  *)
ReportExpires(a) == a \notin Unchecked(facts) /\ Learn([facts EXCEPT !.old = @ \cup {a}], overrides)

(* An operator begins or ends a drain.                                     *)
SetDrain(a, strength) ==
    /\ (strength = NoDrain) # (facts.drain[a] = NoDrain)
    /\ Learn([facts EXCEPT !.drain[a] = strength], overrides)

Everywhere(health) == [a \in Addresses |-> IF a \in Members("static") THEN "no check" ELSE health]

(* The store has no health states any more, as after an upgrade during     *)
(* which no planner ran.                                                   *)
LoseVerdicts ==
    /\ "no verdicts" \in Disturbances
    /\ Learn([facts EXCEPT !.health = Everywhere("unchecked"), !.old = {}], overrides)

(* The store is restored from a backup, which has no reports.              *)
Restore ==
    /\ "restore" \in Disturbances
    /\ Learn([facts EXCEPT !.old = With(facts, "up") \cup Dead], If(PermissionIsRestored, overrides \cap Permissions))

-----------------------------------------------------------------------------
Init ==
    /\ facts = [health |-> Everywhere("up"), old |-> {}, drain |-> [a \in Addresses |-> NoDrain]]
    /\ overrides = Overrides
    /\ wanted = "none" /\ answer = Whole("none") /\ weights = <<>> /\ keptOut = {} /\ versions = <<>>
    /\ isDue = FALSE

Next ==
    \/ \E definition \in Starts : Define(definition)
    \/ \E definition \in Edits : EnactPlan(definition)
    \/ \E a \in Backends, health \in {"up", "down"} : SetVerdict(a, health)
    \/ \E a \in If("expiry" \in Disturbances, Backends) : ReportExpires(a)
    \/ \E a \in Drainable, strength \in {NoDrain, Gentle} \cup If("forced drain" \in Disturbances, {Forced}) :
          SetDrain(a, strength)
    \/ Refresh \/ LoseVerdicts \/ Restore

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* What the policies promise *)

Up          == With(facts, "up")
IsUndrained == Drained(facts, Gentle) = {}
IsAtRest    == ~isDue /\ HasChecks(wanted) /\ Members(wanted) \subseteq Up \cup Dead
IsRefresh   == answer' # answer /\ wanted' = wanted
Entering    == AllIn(answer') \ AllIn(answer)

PoolsOf(client) == {Pools(wanted, client)[i] : i \in DOMAIN Pools(wanted, client)}
IsHalfUp(pool)  == 2 * Cardinality(pool \cap Up) >= Cardinality(pool)

(* When all backends are healthy and none is drained, the answer must be   *)
(* that of a new name, whatever has happened before.                       *)
EndsAsNew ==
    IsAtRest /\ IsUndrained /\ Members(wanted) \subseteq Up =>
        answer = Whole(wanted) /\ \A a \in DOMAIN weights : weights[a] = Weight(wanted, a)

(* A client must get a healthy backend if half of one of its pools is      *)
(* healthy.  Otherwise the policy fallback must give it the default        *)
(* answer.  So must every policy while all pools are drained, if that      *)
(* answer has no check.                                                    *)
FollowsPolicy ==
    IsAtRest => \A c \in Clients :
        IF ~IsUndrained
        THEN Members(wanted) \subseteq Drained(facts, Gentle) /\ OwnValues(wanted) \subseteq With(facts, "no check")
                 => OwnValues(wanted) \subseteq answer[c]
        ELSE IF \E pool \in PoolsOf(c) : IsHalfUp(pool) THEN answer[c] \cap Up # {}
        ELSE Policy(wanted) = "fallback" => OwnValues(wanted) \subseteq answer[c]

(* While no pool is half healthy, the policy keep-last may only replace a  *)
(* dead answer by a healthy one.                                           *)
KeepsLast ==
    [][IsRefresh /\ Policy(wanted) = "keep-last" /\ IsUndrained /\ Members(wanted) \subseteq Up \cup Dead =>
          \A c \in Clients : \/ answer'[c] = answer[c]
                             \/ \E pool \in PoolsOf(c) : IsHalfUp(pool)
                             \/ answer[c] \subseteq Dead /\ answer'[c] \subseteq Up]_vars

(* No answer may change because health states have become old or are       *)
(* missing.  Under the policy fail-open, the first few health states of a  *)
(* pool must not draw clients away from a working answer.                  *)
IgnoranceMovesNobody ==
    [][/\ Unchecked(facts') \ Unchecked(facts) # {} /\ isDue' => isDue
       /\ IsRefresh /\ IsUndrained /\ Policy(wanted) = "fail-open" =>
             \A c \in Clients : \A pool \in PoolsOf(c) :
                 answer[c] \cap (pool \cup Dead) = {} /\ answer'[c] \subseteq pool => IsHalfUp(pool)]_vars

(* Neither an edit nor a gentle drain may move a client to a backend that  *)
(* only a stale health state calls healthy.                                *)
OldVerdictMovesNobody ==
    [][\A a \in (Entering \cap facts.old) \ Dead :
          /\ IsRefresh
          /\ \/ a \in keptOut \/ Drained(facts, Forced) # {}
             \/ a \in AllIn(Select(wanted, [facts EXCEPT !.drain = [b \in Addresses |-> NoDrain]], answer, Trusted))]_vars

(* The age of health states must not bring a dead backend into an answer.  *)
AgeRevivesNobody ==
    [][IsRefresh => \A a \in Entering \cap Dead :
          a \in AllIn(Select(wanted, [facts EXCEPT !.old = {}], answer, Trusted))]_vars

(* A failover must leave each client as many addresses as min-addresses    *)
(* demands, unless the usual answer has fewer.                             *)
KeepsMinimum ==
    [][IsRefresh => \A c \in Clients :
          Cardinality(answer'[c]) >= Min({Least, Cardinality(answer[c])}) \/ answer'[c] = Whole(wanted)[c]]_vars

(* A dead address that a guard keeps must not get more clients than a      *)
(* healthy one.                                                            *)
DeadWeighsLeast == ~isDue => \A a \in AllIn(answer) \cap Dead, b \in AllIn(answer) \cap Up : weights[a] <= weights[b]

(* Without an override, no new routing policy may take the last working    *)
(* address from a client.                                                  *)
EditKeepsWorking ==
    [][wanted' \notin {wanted, "none"} /\ "dead-answer" \notin overrides =>
          \A c \in Clients : Served[c] \ Dead # {} => Served'[c] \ Dead # {}]_vars

IsPermitted == Overrides \cap {"fail-closed", "fail-closed at apex"} # {} \/ "never-empty" \in overrides

(* A name with the policy fail-closed may lose its last address only if    *)
(* all its backends are dead, and only with a permission.  A plan needs an *)
(* override of never-empty for that.                                       *)
ClosesOnlyIfDead ==
    [][Policy(wanted) = "fail-closed" /\ AllIn(answer) # {} /\ AllIn(answer') = {} =>
          Members(wanted) \subseteq Dead /\ IF IsRefresh THEN IsPermitted ELSE "never-empty" \in overrides]_vars

(* Only a refresh may let a name fail closed, even if the name is new.     *)
NoEditCloses == [][IsClosed' /\ ~IsClosed => IsRefresh]_vars

(* A name with the permission must fail closed each time that all its      *)
(* backends are dead.                                                      *)
ClosesIfDead ==
    IsAtRest /\ IsUndrained /\ Least = 0 /\ IsPermitted /\ Policy(wanted) = "fail-closed" /\ ~HasRules(wanted) =>
        (Members(wanted) \subseteq Dead => IsClosed)

(* A client whose own pools are public must never get a private address.   *)
PrivateStaysInside ==
    \A c \in Clients : AllIn(Pools(wanted, c)) \cap Private(wanted) = {} => answer[c] \cap Private(wanted) = {}

(* The wildcard must not answer for a name that has failed closed.         *)
ClosedNameExists == IsClosed => AllIn(Served) = {}

(* However often a name fails over, it may keep only two of these          *)
(* versions, the live one included.                                        *)
HistoryIsBounded == Count("failover") <= 2

-----------------------------------------------------------------------------
(* For the comparison with the code. *)

ChosenSteps ==
    [c \in If(HasChecks(wanted), Clients) |->
        IF HasNoVerdict(wanted, facts, answer, keptOut) THEN "no-verdict"
        ELSE Choice(wanted, c, facts, answer, Trusted).step]

Compared == [wanted |-> wanted, answer |-> answer, weights |-> weights, exists |-> Exists,
             versions |-> versions, steps |-> ChosenSteps, isDue |-> isDue]

SendsEnactPlan(definition) == MayEdit(definition)
SendsRefresh               == TRUE

(* What DNS answers, for the picture of a counterexample.                  *)
DnsAnswers == [www |-> Served]
=============================================================================
