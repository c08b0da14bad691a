/// Lets answers follow the facts, without a plan. Failover, drain, undrain and ALIAS are all this
/// one mechanism.
///
/// [AnswerIndex] finds the names whose answers are out of date, the leader proposes them in slices,
/// and [Refreshes] selects their answers anew. A refresh has no contents and reads the facts of the
/// step in which it is applied, so a late or repeated one is harmless.
package dev.holdfast.protocol.refresh;
