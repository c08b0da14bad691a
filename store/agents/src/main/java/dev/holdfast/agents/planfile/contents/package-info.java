/// The result of reading plan files, which planners and commands work with.
///
/// [dev.holdfast.agents.planfile.contents.PlannedContents] has the record sets of all names. A
/// [dev.holdfast.agents.planfile.contents.DynamicRecord] is a record whose values the store
/// selects, and [dev.holdfast.agents.planfile.contents.Delegation] finds the names that the file of
/// one zone has within another zone.
///
/// Invariant: contents are immutable. This package reads no files, and does not depend on their
/// syntax or layout.
package dev.holdfast.agents.planfile.contents;
