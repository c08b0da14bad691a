/// Turns requests into commands, and the state into responses, with one package for each subject.
/// The conversions that agents and commands need too are in [dev.holdfast.mapping].
///
/// `...Requests` read every field before anything happens: an error names the field's path
/// (`record_sets[3].values[0]`) and the reason, and nothing has changed. `...Messages` write
/// responses.
///
/// Invariant: a command made here is valid for the state machine.
package dev.holdfast.server.translation;
