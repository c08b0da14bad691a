/// Starts real clusters for tests and benchmarks: three nodes, each a process of its own, on
/// loopback, with data in a temporary directory.
///
/// A [Cluster] starts its nodes on free ports and waits until they are ready. Each [NodeProcess]
/// can be stopped, killed and started again, and its log can be read. Clients use the same ports as
/// users.
///
/// Invariant: when a cluster is closed, or the JVM that started it ends, its processes have ended
/// and its directory is deleted.
package dev.holdfast.chaos.cluster;
