/// What members report to each other: state checksums, free space, clocks, and the directory each
/// one runs on. Divergence, stale directories and silent members are found here.
package dev.holdfast.replica.status;
