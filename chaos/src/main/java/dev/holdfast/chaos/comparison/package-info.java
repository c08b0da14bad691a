/// Compares this store with etcd: three nodes of each on one machine and one disk, with the same
/// load through a stock gRPC stub. Holdfast is also measured through its Java client. The stores
/// take turns, so that other work on the machine affects both.
///
/// [StoreComparison] runs the rounds. The result is the median, over all rounds, of the ratio of
/// the two figures of a round.
///
/// Invariant: every figure comes from acknowledged work; a failed operation ends the comparison.
package dev.holdfast.chaos.comparison;
