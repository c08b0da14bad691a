package dev.holdfast.format;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a class that only earlier releases need: for their logs, their stored data, or their
/// agents during an upgrade. Skip such a class on a first reading.
///
/// An earlier rule builds on the same code as the rule that has replaced it, so both lie in one
/// package. Other classes use it only in the places that `ArchitectureTest` lists.
///
/// | earlier design | classes | today's design |
/// |---|---|---|
/// | Planners fail over with plans. | `OldPlanners`, `Pools` | `refresh`, `selection` |
/// | A drain rewrites names at once. | `DrainedNames` | `refresh` |
/// | Names have no definition. | `LiveDefinition`, `InheritedSets` | `Wanted` |
/// | Present reports decide on health. | `BackendHealth` | `verdicts` |
/// | Planners order their files. | `PlannersWithoutSource` | `HeadMoves` |
/// | Each zone has its own order. | `OldVersionOrder` | `BranchOrder` |
/// | Planners vote on orphans. | `OldOrphanReports`, `OldOrphanVotes` | `MarkedNames` |
/// | A rollback rejects nothing. | `OldRollBacks`, `OldPlanChanges` | `undo` |
/// | Manual changes have no marks. | `OldManualChanges` | `Provenances` |
/// | Guards count in simpler ways. | `OldWriteRules` | `WriteGuards` |
/// | Cleanup keeps live plans. | `OldCleanUp` | `KeepRuleList` |
/// | Refusals are stored as texts. | `OldRefusalTexts` | `Refusal` |
/// | The audit log counts endpoints. | `OldAuditTexts` | `Outcome`, `Subjects` |
///
/// A log of an earlier format must lead to the same state and checksum as in the release that wrote
/// it. So do not correct a rule of the state machine in such a class, even if it looks wrong.
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Legacy {}
