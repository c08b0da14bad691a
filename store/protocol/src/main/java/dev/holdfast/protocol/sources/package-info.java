/// The order of plan files, as in `Head.tla`. A planner can be as late as an enactor, so the store
/// checks its files in the step that accepts them.
///
/// - [dev.holdfast.protocol.sources.SourceTransitions] finds the source of some files.
/// - [dev.holdfast.protocol.sources.VersionOrder] decides whether a version may become the head.
/// - [dev.holdfast.protocol.sources.SourceBranches] decides which branch is the production branch,
///   and [dev.holdfast.protocol.sources.BranchOrder] compares a commit with it.
/// - [dev.holdfast.protocol.sources.HeadMoves] moves heads, and marks the names that have left the
///   files.
/// - [dev.holdfast.protocol.sources.HeadLiveness] finds out whether a head is fully applied.
/// - [dev.holdfast.protocol.sources.OrphanScan] decides what becomes of each marked name.
/// - [dev.holdfast.protocol.sources.RevertedNames] finds the marked names that need no delay.
///
/// Invariant: of two plans of one source and zone, the one that was sealed later has the greater
/// generation, and was computed after the other was sealed.
package dev.holdfast.protocol.sources;
