/// Zones and the changes that need no enactor: [ZoneTransitions] creates, imports and deletes
/// zones, [DirectRuleList] has the rules for puts and deletions, and [SigningTransitions] keeps the
/// keys of DNSSEC.
///
/// This package builds on `write`, `plans` and `controls`. Each command changes all of its names or
/// none.
package dev.holdfast.protocol.zones;
