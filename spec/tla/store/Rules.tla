-------------------------------- MODULE Rules --------------------------------
(***************************************************************************)
(* The protective rules, each with a switch.                               *)
(*                                                                         *)
(* The store follows all of them.  A configuration with _bug_ in its name  *)
(* lists some of them in Without, and must then break a promise.  If       *)
(* nothing breaks without a rule, either the rule is not needed or the     *)
(* model does not check it.                                                *)
(***************************************************************************)
CONSTANT Without    \* the rules switched off; {} is the store as it is

ASSUME Without \subseteq
    { "fence", "one step", "sealed only", "seal is final", "draw first",
      "live by value", "never empty", "no predecessor", "whole plans",
      "rollback draws", "retired stay", "zone floor", "request table",
      "forgotten told",
      "retiring needs permission", "apex is kept", "target is kept",
      "retiring has budget", "retiring waits", "all planners agree",
      "whole list counts", "departure disputes", "restored is kept",
      "decide in store", "needed only", "spare wanted",
      "spare claimed", "spare held", "report forward", "only changes",
      "frozen in write", "frozen in deletion", "rollback freezes",
      "override consumed", "override uses", "override expires", "override scope",
      "only needed uses",
      "enactments bring", "only marked", "one use a plan", "only that plan",
      "repair starts again", "rejected is refused",
      "restated stay", "change outlives restating", "added names stay",
      "min addresses", "nearer wins", "history limit" }
    \cup
    { "marker orders", "whole marker", "target compares", "whole update",
      "claims outlive restarts", "claims expire", "most decide",
      "zone planners", "one vote", "done is reported" }
    \cup
    { "whole effect", "frozen count", "overtaken count", "steady whole",
      "refusal is local", "rollback is free", "budget adds up", "puts spend",
      "failover is free", "pools verified", "widening counts", "share has floor",
      "alias remembers", "spares go freely", "returns take back" }
    \cup
    { "challenges are free", "challenges are texts", "leases are free",
      "leases are born", "return is no birth", "replaced by family",
      "retiring pays once", "returns refund", "returns pass",
      "other values count", "pools return whole", "overdraft stops" }
    \cup
    { "writes select", "previews select", "refresh is free",
      "refresh keeps fence", "fresh generation", "definitions count",
      "unchecked waits", "waiting plans checked", "undo by record set",
      "rollback outlives refresh", "kept in write", "version is one plan",
      "overtaken names replanned", "return is free", "undo refunds",
      "second pool leaves", "departure keeps delay",
      "give-back ends mark", "replacement is free", "drain spares working",
      "drain leaves one", "drain is no failure", "regions borrow", "private pools stay",
      "new names count", "apex goes last", "empty stage waits",
      "alias follows at once", "alias has variants", "alias refuses nothing",
      "drift has conditions" }
    \cup
    { "undo never waits", "verdicts stay", "verdict outlives votes",
      "weight stays", "tentative waits", "stale result waits",
      "weights disagree", "lost vote is news", "newer vote stays",
      "refused result is repeated", "restart keeps votes",
      "silence ends vote", "only voters outlast", "gap is capped",
      "long gap is void", "removal ends vote", "unconfirmed vote ends",
      "role ends vote", "ballot needs caller", "grant brings no news",
      "sibling is inherited", "unused verdicts go", "used verdicts stay",
      "verdicts are restored", "upgrade makes verdicts",
      "first verdicts wait", "drain doubts old", "old beats dead", "edit doubts old",
      "minimum is kept", "usual answer suffices", "kept weighs least",
      "rejected address holds",
      "dead edit waits", "wildcard counts", "closing needs permission",
      "permission lasts", "permission covers zone", "permission ends at zone",
      "permission is restored", "only refresh closes",
      "edit withdraws nothing", "old permission serves", "healthy name stays",
      "closed name stays", "one failover stays", "aliases in slices",
      "index finds aliases", "new leader goes on", "live is defined",
      "undefined is listed", "values are stored", "defining keeps fence",
      "check is tried" }
    \cup
    { "no-verdict", "fallback-pool", "last-working-answer", "few-healthy",
      "pools-out-of-use", "awaiting-checks", "keep-last", "fail-closed",
      "own-values" }
    \cup
    { "drain needs role", "undrain needs role", "drain scope heeded",
      "at once leaves one", "at once spares plans" }
    \cup
    { "stage limits", "others start again", "count is kept",
      "pass names step", "pass after wait", "failure names stage",
      "abort holds", "failovers stay in pools", "failovers skip stages",
      "first copy stays", "hand edits drop copies", "abort draws",
      "abort leaves others", "mixed stage repeats" }
    \cup
    { "sealed plans remember", "open plans remember", "targets remember" }
    \cup
    { "late plans count", "open plans count", "sealed plans count" }
    \cup
    { "store is compared", "waiting plans count", "refusals retried",
      "plans withdrawn", "only older withdrawn", "hand edits stay",
      "hand edits end", "equal plan ends mark",
      "overtaken plan counts", "mark starts again", "types apart",
      "types add up", "newer files win", "version survives restart",
      "same files share", "files ordered by intake", "mark keeps origin",
      "return ends mark" }
    \cup
    { "permitted in write", "scope heeded", "deny by default",
      "last admin stays", "enabler is admin", "override needs operator" }
    \cup
    { "all servers first", "this version", "signatures first", "past TTLs count",
      "key first", "old signatures end", "TTLs capped", "parent asked",
      "every parent server", "old DS ends", "longest DS TTL", "parent stays",
      "DS gone first", "steady time counts", "unknown TTL is long", "DS fits", "trust ends",
      "cancel goes back", "confirmation ends", "later TTLs count",
      "algorithm signs first", "algorithm signs last", "past validity counts", "former keys count" }
    \cup
    { "plan decides mode", "part is refused", "import only",
      "overtaken is abandoned", "pending is unclaimed", "parent first",
      "any plan brings parent", "delegation first", "held keeps wildcard",
      "stage takes subtree" }

\* A name takes a generation only if it is newer than the live one.
Fence == "fence" \notin Without

\* That comparison and the write are one step.
OneStep == "one step" \notin Without

\* Only a sealed plan is enacted.
SealedOnly == "sealed only" \notin Without

\* A sealed plan takes no more record sets.
SealIsFinal == "seal is final" \notin Without

\* A planner gets its generation before it reads its sources.
DrawFirst == "draw first" \notin Without

\* Live and earlier contents are stored by value, and do not point to a plan.
LiveByValue == "live by value" \notin Without

\* The guard: a name that answers keeps an address.
NeverEmptyGuard == "never empty" \notin Without

\* Enacting a plan does not ask for the plan that was live before it.
NoPredecessor == "no predecessor" \notin Without

\* An atomic plan goes live at all the names asked for, or at none.
WholePlans == "whole plans" \notin Without

\* A rollback makes old content live under a new generation.
RollBackDraws == "rollback draws" \notin Without

\* A retired name keeps its generation.
RetiredStay == "retired stay" \notin Without

\* A zone made again starts above every generation drawn before its deletion,
\* and so do its names where a zone around it has them from then on.
ZoneFloor == "zone floor" \notin Without

\* A request the store has answered before is not carried out again.
RequestTable == "request table" \notin Without

\* The store refuses a request that it may have answered and forgotten.
ForgottenTold == "forgotten told" \notin Without

\* Cleanup gets a policy, and chooses the plans in the step that deletes them.
DecideInStore == "decide in store" \notin Without

\* Cleanup spares plans that are wanted, and plans that an external provider
\* claims, or is known to hold.
SpareWanted  == "spare wanted"  \notin Without
SpareClaimed == "spare claimed" \notin Without
SpareHeld    == "spare held"    \notin Without

\* It spares no others. What is live or was live is held by value and needs no
\* plan.
NeededOnly == "needed only" \notin Without

\* A name's history has one entry for each change of its record sets, and none
\* for a plan that left them as they were.
OnlyChanges == "only changes" \notin Without

\* A report counts only if it is newer than what was reported before.
ReportForward == "report forward" \notin Without

\* Each write checks for a freeze, and so does the deletion of a zone.
FrozenInWrite    == "frozen in write"    \notin Without
FrozenInDeletion == "frozen in deletion" \notin Without

\* A rollback that is to freeze what it touched does so in the same step.
RollBackFreezes == "rollback freezes" \notin Without

\* A plan that follows no files is refused where it has a rejected content.
RejectedIsRefused == "rejected is refused" \notin Without

\* The rollback of a plan leaves alone what the plan only restated, and restores
\* what it changed even if a later plan has restated that.
RestatedStay            == "restated stay"             \notin Without
ChangeOutlivesRestating == "change outlives restating" \notin Without

\* It leaves the names that the plan has added.
AddedNamesStay == "added names stay" \notin Without

\* An override loses a use in the step that needs it, lifts nothing without one
\* or once it has run out, and only at the names that it lists.
OverrideConsumed == "override consumed" \notin Without
OverrideUses     == "override uses"     \notin Without
OverrideExpires  == "override expires"  \notin Without
OverrideScope    == "override scope"    \notin Without

\* A change takes a use of an override only if a guard would have refused it.
OnlyNeededUses == "only needed uses" \notin Without

\* Every enactment brings the overrides that are marked for enactors, and no
\* others. A plan takes one use of such an override, for all its slices.
EnactmentsBring == "enactments bring" \notin Without
OnlyMarked      == "only marked"      \notin Without
OneUseAPlan     == "one use a plan"   \notin Without

\* An override that is granted for one plan has no use left for any other.
OnlyThatPlan == "only that plan" \notin Without

\* The guard: a name holds at least as many addresses as set for it.
MinAddressesGuard == "min addresses" \notin Without

\* A setting at a name counts for more than its zone's.
NearerWins == "nearer wins" \notin Without

\* A name forgets what its zone's limit does not let it keep.
HistoryLimited == "history limit" \notin Without

\* The store keeps a deleted name while an older sealed plan names it, and while
\* an older plan is open, because that plan may still add the name.
SealedPlansRemember == "sealed plans remember" \notin Without
OpenPlansRemember   == "open plans remember"   \notin Without

\* The store keeps a deleted name while an external provider holds an older generation of it.
TargetsRemember == "targets remember" \notin Without

-----------------------------------------------------------------------------
(* Plans of differences *)

\* A name is left out only if no older plan of a planner that is still being
\* written could go live there.
OpenPlansCount == "open plans count" \notin Without

\* What a sealed plan brings counts, and not only what is live.
SealedPlansCount == "sealed plans count" \notin Without

\* A name is compared again when a plan that no planner made goes live there
\* after a newer comparison.
LatePlansCount == "late plans count" \notin Without

-----------------------------------------------------------------------------
(* The planner *)

\* A planner compares with the store. What it has proposed does not count as
\* live.
StoreIsCompared == "store is compared" \notin Without

\* What a waiting plan brings counts, and not only what is live.
WaitingPlansCount == "waiting plans count" \notin Without

\* A proposal that the store has refused is made again.
RefusalsRetried == "refusals retried" \notin Without

\* A plan that waits at a name which has left the files is withdrawn.
PlansWithdrawn == "plans withdrawn" \notin Without

\* A planner withdraws only plans from before it took in its files.
OnlyOlderWithdrawn == "only older withdrawn" \notin Without

\* A manual change stays while the desired state is what planners last asked
\* for.
HandEditsStay == "hand edits stay" \notin Without

\* A manual change ends when the desired state changes.
HandEditsEnd == "hand edits end" \notin Without

\* A new desired state is planned even if a manual change has already made it
\* live.
EqualPlanEndsMark == "equal plan ends mark" \notin Without

\* A plan that a manual change overtakes is what planners last asked for.
OvertakenPlanCounts == "overtaken plan counts" \notin Without

\* A manual change that overtakes a new desired state does not keep earlier
\* manual changes.
MarkStartsAgain == "mark starts again" \notin Without

\* A put of one record type does not cancel a planned change of another.
TypesApart == "types apart" \notin Without

\* A second manual change keeps the record types of the first.
TypesAddUp == "types add up" \notin Without

\* A planner leaves a name to a planner with newer files.
\* This rule is only for planners of release 0.3.0.
NewerFilesWin == "newer files win" \notin Without

\* A planner with a state file keeps the version of unchanged files.
\* This rule is only for planners of release 0.3.0.
VersionSurvivesRestart == "version survives restart" \notin Without

\* Files of the same version are not newer.
\* This rule is only for planners of release 0.3.0.
SameFilesShare == "same files share" \notin Without

\* Files are newer if their planner took them in later, and not if it made a
\* plan later.
\* This rule is only for planners of release 0.3.0.
FilesOrderedByIntake == "files ordered by intake" \notin Without

\* A name that is changed manually keeps the origin of what was planned.
MarkKeepsOrigin == "mark keeps origin" \notin Without

\* A name that enters the files is planned, whatever was done to it manually.
ReturnEndsMark == "return ends mark" \notin Without

-----------------------------------------------------------------------------
(* External providers *)

\* The marker at a target records which generation the target holds.
MarkerOrders == "marker orders" \notin Without

\* The target compares the marker in the update itself.
TargetCompares == "target compares" \notin Without

\* It compares the generations of all names that share the marker.
WholeMarker == "whole marker" \notin Without

\* Record sets and marker change in one update, whole or not at all.
WholeUpdate == "whole update" \notin Without

\* An enactor that finds its plan at the target reports that to the store.
DoneIsReported == "done is reported" \notin Without

\* A claim is part of the store's state: no restart forgets it.
ClaimsOutliveRestarts == "claims outlive restarts" \notin Without

\* A claim expires, because its enactor may have crashed.
ClaimsExpire == "claims expire" \notin Without

-----------------------------------------------------------------------------
(* Guards *)

\* The guard velocity remembers earlier removals at an alias too.
AliasRemembers == "alias remembers" \notin Without

\* In a failover, giving up a backup for a better address is no removal.
SparesGoFreely == "spares go freely" \notin Without

\* An address that returns in a failover takes back one of the latest removals.
ReturnsTakeBack == "returns take back" \notin Without

-----------------------------------------------------------------------------
(* The guard of a whole zone *)

\* The guard judges all that a plan has changed and would change, and not a slice.
WholeEffect == "whole effect" \notin Without

\* That includes frozen names, and names at which a failover overtook the plan.
FrozenCount    == "frozen count"    \notin Without
OvertakenCount == "overtaken count" \notin Without

\* The names that a plan adds or deletes do not change its own share.
SteadyWhole == "steady whole" \notin Without

\* A refusal stops only the names that the guard judges, and no other zone.
RefusalIsLocal == "refusal is local" \notin Without

\* Neither a rollback nor a failover counts.
RollBackIsFree == "rollback is free" \notin Without
FailOverIsFree == "failover is free" \notin Without

\* The store checks that a failover stays within the stored pools.
PoolsVerified == "pools verified" \notin Without

\* A plan that adds to the pools of a name changes that name.
WideningCounts == "widening counts" \notin Without

\* The budget adds up all changes within its window, including puts.
BudgetAddsUp == "budget adds up" \notin Without
PutsSpend    == "puts spend"     \notin Without

\* The share of a zone is at least the floor that the zone sets.
ShareHasFloor == "share has floor" \notin Without

-----------------------------------------------------------------------------
(* Routing policies, facts and answers *)

\* An edit and an undo select the answer from the present facts.
WritesSelect == "writes select" \notin Without

\* A preview runs the same selection as a refresh.
PreviewsSelect == "previews select" \notin Without

\* Neither the budget nor a stage holds up a refresh.
RefreshIsFree == "refresh is free" \notin Without

\* A refresh raises the generation of a name, but not its fence.
RefreshKeepsFence == "refresh keeps fence" \notin Without

\* A plan that is older than a refresh gives the answer a fresh generation.
FreshGeneration == "fresh generation" \notin Without

\* A changed routing policy counts as a change, even if the answer stays.
DefinitionsCount == "definitions count" \notin Without

\* A plan waits at a name until its new checks have results.
UncheckedWaits == "unchecked waits" \notin Without

\* Planners also check the backends of plans that wait.
WaitingPlansChecked == "waiting plans checked" \notin Without

\* A manual change keeps only its own record sets from an abort.
UndoByRecordSet == "undo by record set" \notin Without

\* The rollback of a plan includes the names that have failed over since.
RollBackOutlivesRefresh == "rollback outlives refresh" \notin Without

\* The store fills in the types that a plan keeps, in the step that writes.
KeptInWrite == "kept in write" \notin Without

\* Each plan has all names that differ from the files.
VersionIsOnePlan == "version is one plan" \notin Without

\* A planner repeats a change that a put or an abort has overtaken.
OvertakenNamesReplanned == "overtaken names replanned" \notin Without

\* No guard or stage holds up files that take the last edit back.
ReturnIsFree == "return is free" \notin Without

\* An undo returns what the edit took from the budget and from velocity.
UndoRefunds == "undo refunds" \notin Without

\* A name that is given back is no longer marked as changed manually.
GiveBackEndsMark == "give-back ends mark" \notin Without

\* A dead address that has a healthy replacement is no removal.
ReplacementIsFree == "replacement is free" \notin Without

\* Nor is a dead address of a pool that the answer no longer uses.
SecondPoolLeaves == "second pool leaves" \notin Without

\* A drain keeps the last working address, unless it is forced.
DrainSparesWorking == "drain spares working" \notin Without

\* No drain removes the last address.
DrainLeavesOne == "drain leaves one" \notin Without

\* A drain is not a failed check, so fail-open does not publish its addresses.
DrainIsNoFailure == "drain is no failure" \notin Without

\* The clients of a dead region get a healthy one.
RegionsBorrow == "regions borrow" \notin Without

\* Clients whose own pools are public borrow no pool with a private address.
PrivatePoolsStay == "private pools stay" \notin Without

\* A new name counts as a change if a wildcard has answered for it.
NewNamesCount == "new names count" \notin Without

\* A rollout changes the apex after the other names.
ApexGoesLast == "apex goes last" \notin Without

\* A stage that has changed nothing does not pass while its plan waits.
EmptyStageWaits == "empty stage waits" \notin Without

\* An ALIAS follows a target in the store in the same step.
AliasFollowsAtOnce == "alias follows at once" \notin Without

\* An ALIAS gives each client what its target gives that client.
AliasHasVariants == "alias has variants" \notin Without

\* The guards of an alias do not hold up the failover of its target.
AliasRefusesNothing == "alias refuses nothing" \notin Without

\* A name that answers with dead or drained addresses is listed as drift.
DriftHasConditions == "drift has conditions" \notin Without

\* The selection takes this step.
IsTaken(step) == step \notin Without

\* An operator's undo passes even if its backends are dead.
UndoNeverWaits == "undo never waits" \notin Without

-----------------------------------------------------------------------------
(* Health states *)

\* The store keeps votes and health states when reports expire.
VerdictsStay == "verdicts stay" \notin Without

\* A ballot without votes keeps its health state.
VerdictOutlivesVotes == "verdict outlives votes" \notin Without

\* A health state keeps the last weight that was known.
WeightStays == "weight stays" \notin Without

\* A result of fewer checks than `rise` does not count against the health state.
TentativeWaits == "tentative waits" \notin Without

\* A planner without a vote contradicts the health state only with checks that began
\* later.
StaleResultWaits == "stale result waits" \notin Without

\* Another weight contradicts the health state too.
WeightsDisagree == "weights disagree" \notin Without

\* Those checks must also be later than the last loss of a vote.
LostVoteIsNews == "lost vote is news" \notin Without

\* A result does not count against a newer vote of its planner.
NewerVoteStays == "newer vote stays" \notin Without

\* A planner repeats the checks of a result that has not counted.
RefusedResultIsRepeated == "refused result is repeated" \notin Without

\* A planner that starts leaves its earlier results in its report.
RestartKeepsVotes == "restart keeps votes" \notin Without

\* A planner loses its vote when another voter's reports span a minute without it.
SilenceEndsVote == "silence ends vote" \notin Without

\* The reports of a planner without a vote in that ballot do not count for this.
OnlyVotersOutlast == "only voters outlast" \notin Without

\* A gap between two reports counts for at most 20 seconds.
GapIsCapped == "gap is capped" \notin Without

\* A gap of a minute or more does not count.
LongGapIsVoid == "long gap is void" \notin Without

\* A planner loses its vote when it removes the check from its report.
RemovalEndsVote == "removal ends vote" \notin Without

\* So it does when it has reported again for a minute without the check.
UnconfirmedVoteEnds == "unconfirmed vote ends" \notin Without

\* A planner loses its votes with its role.
RoleEndsVote == "role ends vote" \notin Without

\* A ballot goes when all its principals have lost their roles.
BallotNeedsCaller == "ballot needs caller" \notin Without

\* When a planner gains a role, its stored results count only where they agree.
GrantBringsNoNews == "grant brings no news" \notin Without

\* A check whose schedule was edited begins with the votes that it had.
SiblingIsInherited == "sibling is inherited" \notin Without

\* The leader forgets a health state that no name uses and no planner reports.
UnusedVerdictsGo == "unused verdicts go" \notin Without

\* It keeps those that a name uses.
UsedVerdictsStay == "used verdicts stay" \notin Without

\* A restore keeps votes and health states.
VerdictsAreRestored == "verdicts are restored" \notin Without

\* The upgrade makes votes of the reports.
UpgradeMakesVerdicts == "upgrade makes verdicts" \notin Without

-----------------------------------------------------------------------------
(* Policies *)

\* Unchecked members count as dead for clients whose answer works without their pool.
FirstVerdictsWait == "first verdicts wait" \notin Without

\* A drain moves no client to a backend with a stale health state.
DrainDoubtsOld == "drain doubts old" \notin Without

\* It does if nothing else works, because the record would otherwise fail open.
OldBeatsDead == "old beats dead" \notin Without

\* A plan waits for such a backend.
EditDoubtsOld == "edit doubts old" \notin Without

\* A refresh keeps as many addresses as min-addresses demands.
MinimumIsKept == "minimum is kept" \notin Without

\* That guard keeps nothing beside the usual answer.
UsualAnswerSuffices == "usual answer suffices" \notin Without

\* An address that a guard keeps weighs no more than the lightest healthy one.
KeptWeighsLeast == "kept weighs least" \notin Without

\* A plan waits at a new name below a wildcard while its address is rejected.
RejectedAddressHolds == "rejected address holds" \notin Without

\* A plan waits while it would turn a working answer into a dead one.
DeadEditWaits == "dead edit waits" \notin Without

\* That includes the answer of a wildcard.
WildcardCounts == "wildcard counts" \notin Without

\* A name fails closed only with a permission.
ClosingNeedsPermission == "closing needs permission" \notin Without

\* That permission is never used up.
PermissionLasts == "permission lasts" \notin Without

\* It covers the names below its own.
PermissionCoversZone == "permission covers zone" \notin Without

\* It covers no name of another zone.
PermissionEndsAtZone == "permission ends at zone" \notin Without

\* It survives a restore.
PermissionIsRestored == "permission is restored" \notin Without

\* No plan can use it.
OnlyRefreshCloses == "only refresh closes" \notin Without

\* A plan leaves failing closed to the next refresh.
EditWithdrawsNothing == "edit withdraws nothing" \notin Without

\* An override of never-empty for enactors also lets a name fail closed.
OldPermissionServes == "old permission serves" \notin Without

\* It lets no plan empty such a name while that has a healthy backend.
HealthyNameStays == "healthy name stays" \notin Without

\* A name that has failed closed still exists.
ClosedNameStays == "closed name stays" \notin Without

\* A refresh leaves at most one earlier failover in the history.
OneFailOverStays == "one failover stays" \notin Without

-----------------------------------------------------------------------------
(* Many ALIASes *)

\* Only the first ALIASes follow their target in its own step.
AliasesInSlices == "aliases in slices" \notin Without

\* The leader's index finds the others.
IndexFindsAliases == "index finds aliases" \notin Without

\* A new leader finds the unfinished refreshes in the state.
NewLeaderGoesOn == "new leader goes on" \notin Without

-----------------------------------------------------------------------------
(* Stored pools *)

\* While a plan waits at a name with stored pools, a refresh defines what is live.
LiveIsDefined == "live is defined" \notin Without

\* Until the name has a check, its condition is "unchecked".
UndefinedIsListed == "undefined is listed" \notin Without

\* That routing policy has the stored values, and none of the plan.
ValuesAreStored == "values are stored" \notin Without

\* The refresh that defines a name leaves its fence.
DefiningKeepsFence == "defining keeps fence" \notin Without

\* The name takes the check of the plan only after one of its own backends has passed it.
CheckIsTried == "check is tried" \notin Without

-----------------------------------------------------------------------------
(* Drains *)

\* Only an operator of all names in its scope can begin or end a drain.
DrainNeedsRole   == "drain needs role"   \notin Without
UndrainNeedsRole == "undrain needs role" \notin Without

\* When a drain begins, the store removes its addresses only from names that
\* keep an address, and for which no sealed plan waits.
AtOnceLeavesOne   == "at once leaves one"   \notin Without
AtOnceSparesPlans == "at once spares plans" \notin Without

\* A drain applies only within its scope.
DrainScopeHeeded == "drain scope heeded" \notin Without

-----------------------------------------------------------------------------
(* Rollouts  *)

\* The store refuses a change for which the stage has no capacity left.
StageLimits == "stage limits" \notin Without

\* A change from other files starts at the first stage.
OthersStartAgain == "others start again" \notin Without

\* It keeps the count of the changes since the last gate.
CountIsKept == "count is kept" \notin Without

\* A pass counts only for the step that the enactor read before it asked the gate.
PassNamesStep == "pass names step" \notin Without

\* A pass counts only if the gate was asked after the waiting time.
PassAfterWait == "pass after wait" \notin Without

\* A failure counts only in the stage in which the gate was asked.
FailureNamesStage == "failure names stage" \notin Without

\* After an abort, the zone refuses plans until an operator resumes.
AbortHolds == "abort holds" \notin Without

\* Only a change within the stored pools is a failover.
FailOversStayInPools == "failovers stay in pools" \notin Without

\* A failover does not count against a stage, and no abort holds it.
FailOversSkipStages == "failovers skip stages" \notin Without

\* A second change of a name keeps the copy from before the rollout.
FirstCopyStays == "first copy stays" \notin Without

\* A manual change deletes the copy of its name.
HandEditsDropCopies == "hand edits drop copies" \notin Without

\* A manual repair sends a rollout back to its first stage.
RepairStartsAgain == "repair starts again" \notin Without

\* An abort restores the copies under a new generation.
AbortDraws == "abort draws" \notin Without

\* An abort writes only the names that have a copy.
AbortLeavesOthers == "abort leaves others" \notin Without

\* A stage that several versions have shared is followed by the first stage.
MixedStageRepeats == "mixed stage repeats" \notin Without

-----------------------------------------------------------------------------
(* Backends *)

\* A backend is down if most of the planners that check it report it down.
MostDecide == "most decide" \notin Without

\* Of these, only those count whose principals plan in the zone, and each
\* principal has one vote, however many planners it runs.
ZonePlanners == "zone planners" \notin Without
OneVote      == "one vote"      \notin Without

-----------------------------------------------------------------------------
(* Access *)

\* The store checks the rights of a principal in the write itself.
PermittedInWrite == "permitted in write" \notin Without

\* A role counts over its scope only.
ScopeHeeded == "scope heeded" \notin Without

\* A principal without a role may do nothing.
DenyByDefault == "deny by default" \notin Without

\* The last admin of the store is not revoked while access is enabled.
LastAdminStays == "last admin stays" \notin Without

\* Only an operator may bring an override that has an end.
OverrideNeedsOperator == "override needs operator" \notin Without

\* Only an admin of the whole store can enable access control.
EnablerIsAdmin == "enabler is admin" \notin Without

\* A change of an ACME challenge takes no budget.
ChallengesAreFree == "challenges are free" \notin Without

\* A name is a challenge only while it has nothing but TXT records.
ChallengesAreTexts == "challenges are texts" \notin Without

\* A permitted lease takes no budget, and passes the guards on removals.
LeasesAreFree == "leases are free" \notin Without

\* A name is a lease only if it was created with its DHCID.
LeasesAreBorn == "leases are born" \notin Without

\* A name does not become a lease by returning with a DHCID.
ReturnIsNoBirth == "return is no birth" \notin Without

\* The only address of each family may be replaced.
ReplacedByFamily == "replaced by family" \notin Without

\* A retirement takes nothing from the zone's budget.
RetiringPaysOnce == "retiring pays once" \notin Without

\* A deletion is refunded when all its record sets are back.
ReturnsRefund == "returns refund" \notin Without

\* No budget refuses the return of a deleted record set.
ReturnsPass == "returns pass" \notin Without

\* A return with other values takes from the zone's budget.
OtherValuesCount == "other values count" \notin Without

\* Several addresses refund their deletion only if the same ones return.
PoolsReturnWhole == "pools return whole" \notin Without

\* No client retires a name while the zone's budget is overdrawn.
OverdraftStops == "overdraft stops" \notin Without

\* A wait begins when all nodes and secondaries have its step.
AllServersFirst == "all servers first" \notin Without

\* A report that all servers have a step counts for that step only.
ThisVersion == "this version" \notin Without

\* The parent gets no DS while caches can hold answers without signatures.
SignaturesFirst == "signatures first" \notin Without

\* That wait is as long as the longest TTL that the zone has or had.
PastTtlsCount == "past TTLs count" \notin Without

\* A new key is used when all caches have it.
KeyFirst == "key first" \notin Without

\* An old key stays until no cache has its signatures.
OldSignaturesEnd == "old signatures end" \notin Without

\* Signed records have no longer TTL than that wait.
TtlsCapped == "TTLs capped" \notin Without

\* An old key stays until the parent has the DS of the new one.
ParentAsked == "parent asked" \notin Without

\* All servers of the parent must have it.
EveryParentServer == "every parent server" \notin Without

\* Keys stay until no cache has an earlier DS.
OldDsEnds == "old DS ends" \notin Without

\* That wait is as long as the longest TTL that the DS has had.
LongestDsTtl == "longest DS TTL" \notin Without

\* That wait begins again if the parent falls back.
ParentStays == "parent stays" \notin Without

\* A zone stays signed until the parent has no DS.
DsGoneFirst == "DS gone first" \notin Without

\* Signing goes on until no resolver has keys that it validated with that DS.
TrustEnds == "trust ends" \notin Without

\* If nobody has seen or stated the TTL of the DS, it counts as long.
UnknownTtlIsLong == "unknown TTL is long" \notin Without

\* No command removes the last key that fits a DS which the store knows of.
DsFits == "DS fits" \notin Without

\* A cancelled rollover whose key was switched on rolls that key away again.
CancelGoesBack == "cancel goes back" \notin Without

\* A confirmation ends when the zone asks its parent for something else.
ConfirmationEnds == "confirmation ends" \notin Without

\* The wait for a compromised key's signatures covers TTLs that were raised meanwhile.
LaterTtlsCount == "later TTLs count" \notin Without

\* Waits cover the TTLs of the longest validity that the signatures have had.
PastValidityCounts == "past validity counts" \notin Without

\* The wait before the first CDS covers the TTL of the keys with which the zone was signed before.
FormerKeysCount == "former keys count" \notin Without

\* A key of a new algorithm is published when all cached records have its signatures.
AlgorithmSignsFirst == "algorithm signs first" \notin Without

\* The old algorithm signs the records until no cache has its keys.
AlgorithmSignsLast == "algorithm signs last" \notin Without

\* A wait counts only time that a leader has seen pass on its monotonic clock.
SteadyTimeCounts == "steady time counts" \notin Without

-----------------------------------------------------------------------------
(* Retiring names *)

\* A name is deleted without an override only under a standing permission.
RetiringNeedsPermission == "retiring needs permission" \notin Without

\* The permission to retire names does not cover the apex.
ApexIsKept == "apex is kept" \notin Without

\* The permission does not cover the target of a live alias.
TargetIsKept == "target is kept" \notin Without

\* Deletions under the permission are counted in a window.
RetiringHasBudget == "retiring has budget" \notin Without

\* An orphan is retired only after the delay.
RetiringWaits == "retiring waits" \notin Without

\* A name is an orphan only if all its planners report it.
\* This rule is only for planners of release 0.3.0.
AllPlannersAgree == "all planners agree" \notin Without

\* No name is retired while a planner lacks more names than the budget.
WholeListCounts == "whole list counts" \notin Without

\* A name that a departed planner still had is not retired.
\* This rule is only for planners of release 0.3.0.
DepartureDisputes == "departure disputes" \notin Without

\* The other planners wait as long as the departed one would have waited.
\* This rule is only for planners of release 0.3.0.
DepartureKeepsDelay == "departure keeps delay" \notin Without

\* A retired name that was brought back manually is no orphan.
RestoredIsKept == "restored is kept" \notin Without

\* Every enactment of an atomic plan is atomic.
PlanDecidesMode == "plan decides mode" \notin Without

\* An enactment that leaves out a name of an atomic plan is refused.
PartIsRefused == "part is refused" \notin Without

\* No enactment makes the plan of an import live.
ImportOnly == "import only" \notin Without

\* A write that overtakes a pending atomic plan abandons it.
OvertakenIsAbandoned == "overtaken is abandoned" \notin Without

\* An atomic plan cannot be claimed until it is live.
PendingIsUnclaimed == "pending is unclaimed" \notin Without

\* A new name waits for a new parent for which a wildcard answers.
ParentFirst == "parent first" \notin Without

\* That parent may be in any waiting plan.
AnyPlanBringsParent == "any plan brings parent" \notin Without

\* A new name waits for a parent that gets NS or DNAME records.
DelegationFirst == "delegation first" \notin Without

\* No new name hides a wildcard from a held name of the same enactment.
HeldKeepsWildcard == "held keeps wildcard" \notin Without

\* A full stage of a rollout holds no new name that has lost its wildcard.
StageTakesSubtree == "stage takes subtree" \notin Without
=============================================================================
