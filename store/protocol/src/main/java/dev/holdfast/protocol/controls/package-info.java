/// What operators set to keep changes safe: freezes, guards, overrides, drains, roll-outs and
/// access.
///
/// The commands here store the settings, and `write` applies them to each change. A drain and an
/// abort change answers themselves, and do so through `write` like any other command.
package dev.holdfast.protocol.controls;
