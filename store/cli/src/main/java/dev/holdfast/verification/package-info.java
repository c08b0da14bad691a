/// The subcommands that verify Holdfast: `check`, `incident`, `chaos`, and the benchmarks that
/// start their own clusters.
///
/// The subcommands that run or change a cluster are in `dev.holdfast.cli`, which does not depend on
/// this package. [VerificationCommands] adds these subcommands to them when the program starts.
package dev.holdfast.verification;
