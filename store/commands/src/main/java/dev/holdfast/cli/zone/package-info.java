/// The group `holdfast zone`, and its commands that create, list and delete zones and change their
/// settings.
///
/// The group's other commands are in [dev.holdfast.cli.importing], [dev.holdfast.cli.export],
/// [dev.holdfast.cli.follow] and [dev.holdfast.cli.signing], which do not use this package.
///
/// Invariant: a command that changes a zone's settings leaves the zone's names as they are.
package dev.holdfast.cli.zone;
