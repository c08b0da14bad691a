/// Checks the running node: whether its copy of the store equals the others', and whether there is
/// room for more.
///
/// Every applied entry updates a checksum of the whole state
/// ([dev.holdfast.replica.consistency.StateSums]), and members constantly compare theirs at the
/// same log index ([dev.holdfast.replica.consistency.Comparison]). A reason to refuse further
/// growth is an [dev.holdfast.replica.consistency.Alarm], of this node or of another.
///
/// Depends on codec, and on neither Raft nor the network. Invariant: nothing here changes a state.
package dev.holdfast.replica.consistency;
