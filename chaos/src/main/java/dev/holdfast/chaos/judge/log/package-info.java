/// Reads the Raft log files of stopped nodes without the product's reader, finds the entries that a
/// majority holds, and applies them again.
///
/// Invariant: a file that cannot be read in full is a violation, never a shorter log.
package dev.holdfast.chaos.judge.log;
