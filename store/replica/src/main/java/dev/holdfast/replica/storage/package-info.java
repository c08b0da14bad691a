/// The data directory of a node: the marker that names its owner, the snapshots, and the small
/// files for the vote, the members and the applied index.
///
/// This package detects a directory that has lost its data, and verifies snapshots before they are
/// used. The files of the log belong to Apache Ratis, and [dev.holdfast.replica.ratis] checks them.
///
/// Invariants: a file under its final name is complete and synced. A damaged file is kept under
/// another name and reported in a [dev.holdfast.replica.storage.StorageException]. It is never
/// skipped silently or repaired by guessing.
package dev.holdfast.replica.storage;
