/// The planners of a chaos run that follow a git repository, each with a clone of its own.
///
/// Faults make these planners late. Each address identifies the commit that has brought it, so the
/// DNS answers alone show whether a name has moved to an older commit.
package dev.holdfast.chaos.commits;
