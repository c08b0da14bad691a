/// What Ratis, gRPC and the JVM cost without a store: the floor under the comparison with etcd.
///
/// [RatisAlone] is the program; `docs/explanations/design.md` has its results and the command. It
/// is test code, and not distributed.
///
/// Invariant: a write is answered only when a majority of three processes has synced it.
package dev.holdfast.chaos.bench.floor;
