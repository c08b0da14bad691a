/// Writes what is live in the store to DNS servers that are not Holdfast.
///
/// A [dev.holdfast.agents.outside.Target] holds [dev.holdfast.agents.outside.Markers]: TXT records
/// with the generation that was written to each endpoint. Each write compares the marker and
/// replaces it, in one atomic step of the target. [dev.holdfast.agents.outside.TargetPass] compares
/// the target with the store and writes what differs.
///
/// Invariant: the generation at a target never decreases, however late a writer is.
package dev.holdfast.agents.outside;
