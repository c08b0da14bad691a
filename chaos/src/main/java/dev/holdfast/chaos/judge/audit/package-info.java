/// Compares the audit log that a node serves with what the clients have recorded.
///
/// Nothing here reads the Raft log or calls the state machine, so a fault that all nodes share is
/// found too.
package dev.holdfast.chaos.judge.audit;
