/// Compares the product's followers with new ones. A follower is an index or a cache that a node
/// updates from the delta between two states. [FollowersAgree] selects the steps, and each
/// [Follower] reads one of them as its users in the product do.
///
/// Invariant: the comparison has followers of its own, which no agent of the run reads.
package dev.holdfast.chaos.simulation.follower;
