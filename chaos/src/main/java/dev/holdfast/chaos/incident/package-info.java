/// Replays the outage of 19 October 2025 on Holdfast, and beside it on the protocol of that time:
/// `holdfast incident`.
///
/// [IncidentSchedule] does the same to both sides: it holds one enactor after that has read its
/// plan, lets the others apply newer plans, lets cleanup delete what the held enactor read, and
/// releases it. One [dev.holdfast.chaos.answer.Observer] queries the DNS servers of both sides
/// throughout.
///
/// Invariants: holding an enactor is the only interference; every figure of the report is counted
/// from DNS answers, enactor steps or the store; a run that does not finish reports nothing.
package dev.holdfast.chaos.incident;
