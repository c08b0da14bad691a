/// Benchmarks on a real cluster. Each step is timed and its result checked.
///
/// They are commands of `holdfast bench`; those that only developers need are among the tests.
/// `docs/reference/benchmarks.md` has the results, with the commands that produce them.
///
/// Invariant: a step with a wrong result gives no figure and ends the run.
package dev.holdfast.chaos.bench;
