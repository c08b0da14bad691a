/// Benchmarks that start the clusters and servers they measure. They are subcommands of `holdfast
/// bench`, which itself measures a cluster that runs.
///
/// Invariant: what they print was measured in this run, of operations that were acknowledged.
package dev.holdfast.verification.benchmarks;
