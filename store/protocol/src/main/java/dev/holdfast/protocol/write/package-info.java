/// The rules for writes. The core's `LiveWriter` holds the fence, and asks [WriteRuleList] for all
/// else. [Writer] has the table of which rules hold for whom, and [NextEndpoint] computes what a
/// write would store. Most other classes are single rules.
///
/// Plans, imports, direct writes, rollbacks and aborts all pass these rules, and [AnswerWriter]
/// applies some of them to failovers. Only the delegation that comes and goes with a zone is
/// written by that zone's command itself.
package dev.holdfast.protocol.write;
