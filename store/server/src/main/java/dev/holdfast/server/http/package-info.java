/// A node's HTTP port: metrics, whether the node lives and is ready, and directories that others
/// serve.
///
/// Invariant: no page here changes anything, and each answers at once.
package dev.holdfast.server.http;
