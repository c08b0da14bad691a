/// Input and output that all commands share: tables, JSON, error messages, exit codes and
/// durations.
///
/// Invariant: every command ends with one of the four exit codes of
/// [dev.holdfast.cli.console.ExitCode], and prints the reason if it is not 0.
package dev.holdfast.cli.console;
