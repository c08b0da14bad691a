/// Name servers other than Holdfast, for tests that write to them.
///
/// Each runs as a process of the test on a loopback port, from a directory of the test, and sends
/// nothing to other servers.
package dev.holdfast.testing.dns;
