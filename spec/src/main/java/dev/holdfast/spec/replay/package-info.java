/// Finds out what TLC does not print about a counterexample: the arguments of each action, and the
/// values for which the property fails.
///
/// [Replay] runs in TLC's JVM after the search, and evaluates the specification's own formulas in
/// the states of the counterexample. It therefore needs no knowledge of a particular module. It
/// prints each result as an [Explanation], which the parent process reads back.
///
/// Invariant: a replay never changes the result of a check. If TLC cannot evaluate a formula, the
/// explanation of that step or property is missing.
package dev.holdfast.spec.replay;
