/// Checks a recorded run against the promises of the store, and reports what breaks them.
///
/// | judge | relies on | checks |
/// |---|---|---|
/// | [LogJudge] | the committed log, which must be equal on all nodes | responses are those of the protocol at that position in the log; the log agrees with real time; reads match the revision they name and are recent enough |
/// | [dev.holdfast.chaos.judge.order.LinearizabilityJudge] | only the clients' clocks | some order of the operations at each name explains all responses |
/// | [dev.holdfast.chaos.judge.watch.WatchJudge] | the committed log | watches are ordered, unique, reliable, atomic, resumable, bookmarkable |
/// | [SessionJudge] | nothing | a session never reads older data than it has seen |
/// | [dev.holdfast.chaos.judge.audit.AuditJudge] | nothing | the audit log has every change with its principal, reason and records, and marks its gaps |
/// | [SumJudge] | the committed log | all nodes have the same state at the same index, and it is the one the log gives |
///
/// Their input is a [dev.holdfast.chaos.history.History] and the
/// [dev.holdfast.chaos.judge.log.CommittedLog] of nodes that have stopped:
///
/// ```java
/// CommittedLog log = CommittedLog.of(dataDirectoriesByNode, LogArchive.NONE);
/// JudgeResult result = LogJudge.judge(history, log);
/// ```
///
/// Of the product they use the code that decodes, prints and applies commands. Faults in that code
/// are left to the codec's tests, the conformance tests and the linearizability judge.
///
/// Invariant: what could not be checked counts as a failure, or has a count that says so.
package dev.holdfast.chaos.judge;
