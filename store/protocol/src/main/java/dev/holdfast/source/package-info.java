/// The values that order plan files. A **source** is one team's files. For each zone and source,
/// the store keeps the **head**, which is the version that it has accepted last, and the names of
/// that version.
///
/// The fence orders plans, and the head orders what goes into them. The rules are in
/// [dev.holdfast.protocol.sources].
package dev.holdfast.source;
