/// `holdfast zone import`, which makes zones live from zone files or from another DNS server.
///
/// `ZoneImports` takes the zones through these steps:
///
/// 1. `ZoneFiles` finds the files, and `ZoneReading` parses them with [dev.holdfast.dns.zonefile].
///    For a `named.conf`, `NamedConfOptions` selects the files instead.
/// 2. `ZoneQueue` starts several imports at a time, each zone after its parent.
/// 3. `ZoneUpdate` computes the `Difference` to the live zone. If there is one, `ZoneImport` sends
///    the zone.
/// 4. `ImportReport` prints each `ZoneResult`, with `ImportText` or `ImportJson`.
///
/// [dev.holdfast.cli.follow] repeats the third step through `FollowedZone`.
///
/// Invariant: one command of the store imports a whole zone, or refuses all of it.
package dev.holdfast.cli.importing;
