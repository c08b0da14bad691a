/// Commands on a whole cluster: status of its nodes, and cleanup of old plans.
///
/// They call through [dev.holdfast.cli.connect], as all commands on a running cluster do.
package dev.holdfast.cli.cluster;
