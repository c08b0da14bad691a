/// Compares the specification with the code: the state graph of `Commands.tla` with that of
/// `dev.holdfast.protocol`, edge by edge in both directions.
///
/// [Comparison] walks both graphs from their initial states, with all commands in all reachable
/// states. [Specification] evaluates the specification with TLC inside this JVM; a [Machine] is the
/// other side. The package `machine` converts between their states.
///
/// [ModuleComparison] compares each module that has a small store of its own with a [Counterpart].
///
/// Invariant: a command within the bounds is compared in every state, or counted as left out
/// because it would draw a generation beyond them.
package dev.holdfast.spec.conformance;
