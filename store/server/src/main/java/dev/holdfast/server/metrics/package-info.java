/// The metrics of a node, under the names that `docs/reference/metrics.md` lists.
///
/// Invariant: a caller can choose the values of a label only where the store limits their number.
package dev.holdfast.server.metrics;
