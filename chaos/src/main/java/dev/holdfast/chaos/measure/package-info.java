/// The harness of all benchmarks: rounds, medians, ranges and tables.
///
/// The speed of a shared machine changes from minute to minute. So a benchmark measures its
/// candidates in turn, and repeats that in several [Rounds]. It computes ratios within a round,
/// where both figures saw much the same machine, and reports the median and the range of each
/// [Series]. A [Comparison] does all of this for two candidates, and [Table] writes the rows.
///
/// Invariant: a benchmark reports measurements and does not judge them. It fails only if it cannot
/// run, or with a [WrongResultException] if the measured work was done wrongly.
package dev.holdfast.chaos.measure;
