/// Tells the followers of the state what has changed. A follower is an index, a cache or a feed
/// that keeps something derived from the state.
///
/// [StateDelta] is the one comparison of two states, and [ZonesDelta] is its part for code that
/// sees only zones. A follower switches over their changes without a `default`, so a new kind of
/// change does not compile until every follower has decided what it means.
///
/// Invariant: two states that differ have a delta with at least one change. The comparisons take
/// their records apart with patterns, so a new component does not compile until it has its change.
package dev.holdfast.protocol.delta;
