/// What needs an operator's attention. [OverviewService] asks all members for their status, and
/// `Overview` collects the concerns from these reports and from the state.
///
/// Invariant: nothing here changes the store.
package dev.holdfast.server.overview;
