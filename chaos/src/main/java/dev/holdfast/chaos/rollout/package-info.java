/// Staged rollouts on real nodes with a real HTTP gate: the replay of a wrong plan for `holdfast
/// incident --wrong-plan`, and the staged zone of `holdfast chaos run --staged`.
///
/// Everything here is a client of the cluster, and listens and connects only on loopback addresses.
package dev.holdfast.chaos.rollout;
