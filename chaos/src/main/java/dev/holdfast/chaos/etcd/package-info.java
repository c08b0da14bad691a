/// Runs etcd for comparison: a cluster on this machine, a client of its public v3 API that uses
/// gRPC's Java stubs, and CoreDNS servers that answer from such a cluster.
///
/// Invariant: when an [EtcdCluster] is closed, or the JVM that started it ends, its processes have
/// ended and its directory is deleted.
package dev.holdfast.chaos.etcd;
