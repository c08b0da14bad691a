/// What operators set to keep changes safe: freezes, guards, overrides, drains, rollouts and
/// access.
///
/// The commands here store the settings, and `write` applies them to each change. Answers follow a
/// drain through `refresh`. An abort changes answers itself, through `write` like any command.
package dev.holdfast.protocol.controls;
