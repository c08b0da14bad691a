----------------------------- MODULE SourceRules ----------------------------
(***************************************************************************)
(* The rules of Head, Versions, Branches, Returns, FileSoas and Pointers,  *)
(* each with a switch, as in Rules.                                        *)
(***************************************************************************)
CONSTANT Without    \* the rules switched off; {} is the product as it is

ASSUME Without \subseteq
    { "only newer plans", "repairs need head", "compare and set",
      "opening counts", "empty version moves", "plan marks", "mark waits",
      "waiting plan holds", "partly planned holds", "abandoning doubts",
      "overtaking doubts", "overtaken mark doubts", "overtaken open doubts",
      "doubt outlasts offer", "rollback holds", "giving back doubts",
      "rolled-back return stops",
      "return unmarks", "retirement moves", "host is kept",
      "revert spares host", "held edit keeps pointer",
      "leaving host keeps pointer", "newer host keeps pointer",
      "dropped pointer goes",
      "other source keeps", "first source decides", "files keep name",
      "other edit doubts", "late other edit doubts",
      "forgetting marks nothing", "forgetting moves",
      "way back exists", "way back needs all",
      "way back needs head", "restart forgets head", "rejected stays",
      "former digests count", "unknown is contested", "outvoted stays",
      "accepted once", "branch passes", "last reaches all zones",
      "last only advances", "going back resets last", "forward is no way back",
      "others must agree", "outvoted needs others", "outdated everywhere",
      "before last is outdated", "rejected everywhere", "plain job asks",
      "strict offers branch", "strict never goes back", "branch needs all",
      "silent planner keeps branch", "unreadable is refused",
      "former branch resumes", "rejected time counts", "head time counts",
      "give-back is no return", "undone is no return",
      "soa is in version", "former soas count", "lower serial is old",
      "serial only rises", "field raises serial", "only edits are taken",
      "freeze holds soa", "unfreeze frees soa", "plan holds soa",
      "later commit waits", "overtaken holds soa", "dirty holds soa",
      "one name frees soa", "soa edit passes plan" }

\* The store accepts only the head or a newer version.
OnlyNewerPlans == "only newer plans" \notin Without

\* That also holds for a plan which repairs a dirty head.
RepairsNeedHead == "repairs need head" \notin Without

\* A version is refused if the head has moved after its planner read it.
CompareAndSet == "compare and set" \notin Without

\* A plan is also refused if the head has moved after the plan was opened.
OpeningCounts == "opening counts" \notin Without

\* A version that needs no plan moves the head too.
EmptyVersionMoves == "empty version moves" \notin Without

\* The move of the head marks the names that have left the files.
PlanMarks == "plan marks" \notin Without

\* A marked name is retired only after the delay.
MarkWaits == "mark waits" \notin Without

\* A head is not fully applied while a plan waits at one of its names.
WaitingPlanHolds == "waiting plan holds" \notin Without

\* A head is not fully applied while a difference is in no plan.
PartlyPlannedHolds == "partly planned holds" \notin Without

\* Abandoning a waiting plan marks the head as dirty.
AbandoningDoubts == "abandoning doubts" \notin Without

\* A write that overtakes a waiting plan marks the head as dirty.
OvertakingDoubts == "overtaking doubts" \notin Without

\* That also holds at a name that has left the files.
OvertakenMarkDoubts == "overtaken mark doubts" \notin Without

\* A plan that was overtaken while it was open leaves the head dirty.
OvertakenOpenDoubts == "overtaken open doubts" \notin Without

\* Only a comparison from after the head became dirty makes it clean.
DoubtOutlastsOffer == "doubt outlasts offer" \notin Without

\* A head is not fully applied while one of its names is rolled back.
RollBackHolds == "rollback holds" \notin Without

\* The delay of retirements stops if such a name returns to the files.
RolledBackReturnStops == "rolled-back return stops" \notin Without

\* Giving a rolled-back name back marks the head as dirty.
GivingBackDoubts == "giving back doubts" \notin Without

\* A name that returns to the files loses its mark.
ReturnUnmarks == "return unmarks" \notin Without

\* A retirement counts as a move of the head.
RetirementMoves == "retirement moves" \notin Without

\* A name is not retired while a live record points to it.
HostIsKept == "host is kept" \notin Without

\* A revert does not delete such a name either.
RevertSparesHost == "revert spares host" \notin Without

\* The PTR record of a live address stays while its host's head is not fully
\* applied.
HeldEditKeepsPointer == "held edit keeps pointer" \notin Without

\* It also stays while its host waits for its own retirement.
LeavingHostKeepsPointer == "leaving host keeps pointer" \notin Without

\* It also stays while its host's head has a later commit or number than its own.
NewerHostKeepsPointer == "newer host keeps pointer" \notin Without

\* Otherwise a live address does not keep a PTR record that has left the files.
DroppedPointerGoes == "dropped pointer goes" \notin Without

\* A name is not retired while another source has it.
OtherSourceKeeps == "other source keeps" \notin Without

\* Of two sources with one name, only the first may plan it.
FirstSourceDecides == "first source decides" \notin Without

\* An edit by the first of them marks the head of the second as dirty.
OtherEditDoubts == "other edit doubts" \notin Without

\* That also holds if a stalled planner adds the name to that head afterwards.
LateOtherEditDoubts == "late other edit doubts" \notin Without

\* The permission to retire names lets nobody delete a name of a head.
FilesKeepName == "files keep name" \notin Without

\* The names of a forgotten source do not count as having left the files.
ForgettingMarksNothing == "forgetting marks nothing" \notin Without

\* The loss of a head refuses all that planners have computed against it.
ForgettingMoves == "forgetting moves" \notin Without

\* A version passes if all reporting planners have left the head for it.
WayBackExists == "way back exists" \notin Without

\* One planner that leaves the head is not enough while others report.
WayBackNeedsAll == "way back needs all" \notin Without

\* A planner that never had the head has not left it.
WayBackNeedsHead == "way back needs head" \notin Without

\* With git, a planner must have left the head while it was running.
RestartForgetsHead == "restart forgets head" \notin Without

\* A commit that people have gone back from does not count as newer.
RejectedStays == "rejected stays" \notin Without

\* Without an order, the files of an earlier head do not count as newer.
FormerDigestsCount == "former digests count" \notin Without

\* Without an order, unknown files of a planner that lacked the head wait
\* while another planner has had it.
UnknownIsContested == "unknown is contested" \notin Without

\* A version that was contested for two minutes does not pass by the silence
\* of the others.
OutvotedStays == "outvoted stays" \notin Without

\* An operator's acceptance ends with the next move of the head.
AcceptedOnce == "accepted once" \notin Without

\* A later clean commit of the source's branch passes, whatever the head is.
BranchPasses == "branch passes" \notin Without

\* The branch's last commit also passes in the zones that it has not reached.
LastReachesAllZones == "last reaches all zones" \notin Without

\* Only a later commit replaces the branch's last one, unless people go back.
LastOnlyAdvances == "last only advances" \notin Without

\* A commit of the branch that people go back to becomes its last one.
GoingBackResetsLast == "going back resets last" \notin Without

\* Planners that leave a head for a later but outdated commit do not go back.
ForwardIsNoWayBack == "forward is no way back" \notin Without

\* An edit or another branch needs all other reporting planners.
OthersMustAgree == "others must agree" \notin Without

\* Once outvoted, such a version does not pass by the silence of the others.
OutvotedNeedsOthers == "outvoted needs others" \notin Without

\* An ancestor of any head of the source is behind in every zone.
OutdatedEverywhere == "outdated everywhere" \notin Without

\* So is a commit that its clone or its time puts before the branch's last one.
BeforeLastIsOutdated == "before last is outdated" \notin Without

\* A rejected commit does not pass in a zone without a head either.
RejectedEverywhere == "rejected everywhere" \notin Without

\* `plan submit` without `--source` refuses a commit that is outdated.
PlainJobAsks == "plain job asks" \notin Without

\* A planner with `--branch` offers only clean commits of that branch.
StrictOffersBranch == "strict offers branch" \notin Without

\* A planner with `--branch` goes back only if an operator accepts that.
StrictNeverGoesBack == "strict never goes back" \notin Without

\* The source's branch changes only if all reporting planners name another.
BranchNeedsAll == "branch needs all" \notin Without

\* A silent planner that has named the source's branch prevents that change.
SilentPlannerKeepsBranch == "silent planner keeps branch" \notin Without

\* A branch that is the source's branch again continues from its last commit.
FormerBranchResumes == "former branch resumes" \notin Without

\* A shallow clone's commit must be later than all that people went back from.
RejectedTimeCounts == "rejected time counts" \notin Without

\* A shallow clone's commit does not replace a later head of the same branch.
HeadTimeCounts == "head time counts" \notin Without

\* Files whose repository cannot be read pass in no zone.
UnreadableIsRefused == "unreadable is refused" \notin Without

\* The plan after a give-back is no return.
GiveBackIsNoReturn == "give-back is no return" \notin Without

\* A plan that brings back what was undone is no return.
UndoneIsNoReturn == "undone is no return" \notin Without

\* Files that differ only in their SOA are different versions.
SoaIsInVersion == "soa is in version" \notin Without

\* Without an order, the SOA of an earlier head does not count as newer.
FormerSoasCount == "former soas count" \notin Without

\* Neither does an SOA with a lower serial than the head's.
LowerSerialIsOld == "lower serial is old" \notin Without

\* A zone takes the serial of its file only if that is ahead of its own.
SerialOnlyRises == "serial only rises" \notin Without

\* An edit of a field raises the zone's serial, even if the file's stays.
FieldRaisesSerial == "field raises serial" \notin Without

\* A zone takes only the fields that differ from the file's last SOA.
OnlyEditsAreTaken == "only edits are taken" \notin Without

\* The head's SOA waits while the zone is frozen.
FreezeHoldsSoa == "freeze holds soa" \notin Without

\* The end of the freeze makes it live.
UnfreezeFreesSoa == "unfreeze frees soa" \notin Without

\* The head's SOA waits until the plan of its version is live at a name.
PlanHoldsSoa == "plan holds soa" \notin Without

\* It still waits after a commit that leaves the zone's file as it is.
LaterCommitWaits == "later commit waits" \notin Without

\* A name at which a write has overtaken the plan does not count as live.
OvertakenHoldsSoa == "overtaken holds soa" \notin Without

\* After its plan was abandoned or overtaken, it waits for the next offer.
DirtyHoldsSoa == "dirty holds soa" \notin Without

\* One live name is enough, because a guard may refuse the others.
OneNameFreesSoa == "one name frees soa" \notin Without

\* An edit of only the SOA does not wait for the plan of an earlier version.
SoaEditPassesPlan == "soa edit passes plan" \notin Without
=============================================================================
