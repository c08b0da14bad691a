/// The reload of a running node's configuration, at SIGHUP.
///
/// [dev.holdfast.server.config] reads and compares the file. This package passes the result on to
/// the parts of the node, and reports it in the log, the metrics and the status.
///
/// Invariant: a file with an error changes nothing, and every changed key is either in force or
/// reported as waiting for a restart.
package dev.holdfast.server.reload;
