/// What only earlier releases need: their logs, their stored data, and their planners during an
/// upgrade. Skip this package on a first reading.
///
/// | earlier design | here | today's design |
/// |---|---|---|
/// | Planners fail over with plans. | [OldPlanners], [Pools] | `refresh`, `selection` |
/// | A drain rewrites names at once. | [DrainedNames] | `refresh` |
/// | Names have no definition. | [LiveDefinition], [InheritedSets] | `Wanted` |
/// | Present reports decide on health. | [BackendHealth] | `verdicts` |
/// | Planners order their files. | [PlannersWithoutSource] | `HeadMoves` |
/// | Each zone has its own order. | [OldVersionOrder] | `BranchOrder` |
/// | Planners vote on orphans. | [OldOrphanReports], [OldOrphanVotes] | `MarkedNames` |
/// | A rollback rejects nothing. | [OldRollBacks] | `undo` |
/// | Manual changes have no marks. | [OldManualChanges] | `Provenances` |
/// | Guards count in simpler ways. | [OldWriteRules] | `WriteGuards` |
/// | Cleanup keeps live plans. | [OldCleanUp] | `CleanUpTransitions` |
/// | Refusals are stored as texts. | [OldRefusalTexts] | `Refusal` |
/// | The audit log counts endpoints. | [OldAuditTexts] | `Outcome`, `Subjects` |
///
/// [Upgrade] converts the state when a newer format begins.
///
/// This package may use all others. They use it only in the places that `LegacyEntriesTest` lists.
///
/// Invariant: a log of an earlier format leads to the same state and checksum as in the release
/// that wrote it. So do not correct a rule here, even if it looks wrong.
package dev.holdfast.protocol.legacy;
