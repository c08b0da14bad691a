/// Micro-benchmarks of the state machine: the time and allocation of each command in small and
/// large stores, and the heap for an endpoint.
///
/// [ApplyRates] and [HeapPerEndpoint] are the programs; `docs/reference/benchmarks.md` has their
/// results and the commands to run them. They are test code, so that their benchmark library is not
/// distributed.
///
/// Invariants: every command has passed through the log's codec, so it shares no object with the
/// store; a command with an unexpected outcome ends the run without a figure.
package dev.holdfast.chaos.bench.apply;
