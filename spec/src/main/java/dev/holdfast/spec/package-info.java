/// Runs TLC on the TLA+ modules in `spec/tla`, and compares its results with the expected ones.
///
/// [Checks] selects from the tables of checks; [Checker] runs the checks; [CheckTable] prints the
/// results. Most configurations have no file: a row of a table describes them as a [Derivation].
/// Modules, configurations and tables are in the jar, so that a distribution can check itself. The
/// package `replay` finds the arguments of a counterexample's steps, and `story` shows them.
///
/// Invariant: a check passes only if TLC finished with the expected exit code and property and,
/// where the model must hold, took every action. Anything else is a failure with a sentence that
/// names the reason.
package dev.holdfast.spec;
