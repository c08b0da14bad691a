/// The cluster that `holdfast up` has started: its data directory, and the file that lists its
/// processes.
///
/// Invariant: a process belongs to the cluster only if its id and its start time match the recorded
/// ones, since the system reuses ids.
package dev.holdfast.cli.running;
