------------------------------ MODULE UndoRules -----------------------------
(***************************************************************************)
(* The rules of this directory's modules, each with a switch, as in Rules. *)
(***************************************************************************)
CONSTANT Without    \* the rules switched off; {} is the store as it is

ASSUME Without \subseteq
    { "unreached is rejected", "overtaken is rejected", "given back is rejected",
      "rollout is rejected", "rejected is left out", "copies are revised",
      "carried is revised", "repeat is rejected",
      "abort holds zone", "repeat stands for plan", "carried is restored",
      "overtaken is unfinished", "late is unfinished", "overtaken is carried",
      "given back is carried", "undo is no origin", "other sets pass",
      "correction is unmarked", "overtaken is unmarked",
      "marks are by set",
      "correction ends rejection", "only newer corrects",
      "give-back ends rejection", "freeze stops plans",
      "failover passes freeze", "repair passes freeze",
      "own freeze replaces", "no change no freeze", "ttl keeps pool",
      "whole pool is kept", "static pins", "static is listed",
      "revert takes back", "reverted is recent", "reverted is unchanged",
      "wildcard is older", "wildcard stays" }

\* The rollback of a plan also rejects its values where they still wait.
UnreachedIsRejected == "unreached is rejected" \notin Without

\* It also rejects them where a put has overtaken the plan, or an abort has
\* undone it.
OvertakenIsRejected == "overtaken is rejected" \notin Without

\* And it rejects them where a put has replaced them and was given back.
GivenBackIsRejected == "given back is rejected" \notin Without

\* During a rollout, any rollback rejects an undone value at the names that
\* wait for it.
RollOutIsRejected == "rollout is rejected" \notin Without

\* That includes the names at which the planner will repeat an overtaken plan.
RepeatIsRejected == "repeat is rejected" \notin Without

\* A plan leaves a rejected value out, even at a name without a mark.
RejectedIsLeftOut == "rejected is left out" \notin Without

\* The rollback of a plan takes its values out of what an abort would restore.
CopiesAreRevised == "copies are revised" \notin Without

\* That includes the values that a later plan has carried for it.
CarriedIsRevised == "carried is revised" \notin Without

\* Between an abort and the resume, no plan changes a name.
AbortHoldsZone == "abort holds zone" \notin Without

\* The rollback of a plan includes the plans that it repeats.
RepeatStandsForPlan == "repeat stands for plan" \notin Without

\* That also holds for a plan that a put of another record set has overtaken.
OvertakenIsUnfinished == "overtaken is unfinished" \notin Without

\* And it holds for a plan that has changed a name after its repeat was opened.
LateIsUnfinished == "late is unfinished" \notin Without

\* It includes the values that a later plan has carried for it.
CarriedIsRestored == "carried is restored" \notin Without

\* That also holds where the plan was overtaken or aborted first.
OvertakenIsCarried == "overtaken is carried" \notin Without

\* It includes the values that a later commit has brought after a give-back.
GivenBackIsCarried == "given back is carried" \notin Without

\* It includes the values that an undo has brought back.
UndoIsNoOrigin == "undo is no origin" \notin Without

\* A rejected value does not hold up the other record sets of its name.
OtherSetsPass == "other sets pass" \notin Without

\* The mark leaves out a correction that waits.
CorrectionIsUnmarked == "correction is unmarked" \notin Without

\* Neither does it mark a correction that a put of another record set has overtaken.
OvertakenIsUnmarked == "overtaken is unmarked" \notin Without

\* A mark ends only at the record sets that the files change.
MarksAreBySet == "marks are by set" \notin Without

\* A rejection ends when a plan writes another value.
CorrectionEndsRejection == "correction ends rejection" \notin Without

\* That plan must be newer than the rejected one.
OnlyNewerCorrects == "only newer corrects" \notin Without

\* A give-back ends the rejections of its name.
GiveBackEndsRejection == "give-back ends rejection" \notin Without

\* The freeze of a rollback stops plans.
FreezeStopsPlans == "freeze stops plans" \notin Without

\* It stops no failover.
FailOverPassesFreeze == "failover passes freeze" \notin Without

\* It stops no put and no further rollback.
RepairPassesFreeze == "repair passes freeze" \notin Without

\* An operator's own freeze replaces it.
OwnFreezeReplaces == "own freeze replaces" \notin Without

\* A rollback that changes nothing freezes nothing.
NoChangeNoFreeze == "no change no freeze" \notin Without

\* A put of the answered addresses with another TTL keeps the pool.
TtlKeepsPool == "ttl keeps pool" \notin Without

\* So does a put of all addresses of the pool, while one of them is out.
WholePoolIsKept == "whole pool is kept" \notin Without

\* A static put replaces the pool in any case.
StaticPins == "static pins" \notin Without

\* A name whose pool was replaced manually has the condition `static`.
StaticIsListed == "static is listed" \notin Without

\* A revert deletes a new name at once if a wildcard answers for it again.
RevertTakesBack == "revert takes back" \notin Without

\* That holds only within an hour of the creation.
RevertedIsRecent == "reverted is recent" \notin Without

\* A plan of the source has created the name, and nobody has changed it.
RevertedIsUnchanged == "reverted is unchanged" \notin Without

\* The wildcard answered before the name was created.
WildcardIsOlder == "wildcard is older" \notin Without

\* The wildcard has not left the files itself.
WildcardStays == "wildcard stays" \notin Without
=============================================================================
