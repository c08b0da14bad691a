/// Checks whether the trace of a real node is a behaviour of the specification.
///
/// A trace is converted to a TLA+ module with its initial state and a row for each command, and TLC
/// checks it with `Trace.tla`, which has the actions and refusals of the store. [AnswerCheck] then
/// cuts the trace into a run for each name, head and health check, and TLC checks those with
/// `AnswerTrace.tla`, which has the actions of `Holdfast.tla` and the selection of answers.
///
/// Invariant: nothing is skipped silently. A command beyond the specification is taken from the
/// record, counted and reported.
package dev.holdfast.spec.trace;
