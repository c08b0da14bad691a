/// Private zones (split-horizon DNS): which zones exist for which clients.
///
/// The server selects a [dev.holdfast.dns.view.ZoneView] by the source address of a request, and
/// passes only that view's zones to the lookup, the cache and the transfers. These therefore need
/// no rules for private zones.
///
/// Invariant: a client outside the networks of a private zone gets the responses of a store that
/// lacks the zone and its delegation.
package dev.holdfast.dns.view;
