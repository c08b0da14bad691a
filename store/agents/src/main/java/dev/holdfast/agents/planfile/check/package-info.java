/// Finds the mistakes in plan files that `holdfast plan check` reports.
///
/// [dev.holdfast.agents.planfile.check.PlanCheck] reads the files with
/// [dev.holdfast.agents.planfile.PlanDirectory]. `ZoneCheck` then finds valid records that cannot
/// work, and `UnreadFiles` finds files that seem to have records but are not read.
///
/// Invariant: the check needs no store and no network. Planners do not run it, so its warnings stop
/// nothing.
package dev.holdfast.agents.planfile.check;
