/// A node's part in signing: it reads the cluster's secret, checks that it can sign, and as the
/// leader renews signatures and takes the steps of rollovers.
///
/// [SigningService] has the calls with which operators sign zones and roll their keys.
///
/// Invariant: the leader only reports what it has seen. The state machine decides which step
/// follows, so a late or repeated report takes none too early.
package dev.holdfast.server.signing;
