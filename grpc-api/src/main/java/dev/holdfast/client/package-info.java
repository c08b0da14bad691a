/// The Java client, which calls a cluster rather than a single node.
///
/// [dev.holdfast.client.HoldfastClient] keeps one channel for each node, and a guess of the leader.
/// Changes go to the leader, and reads to the node that answered last. Both move to another node if
/// theirs stops answering. Three rules make that safe:
///
/// - A change is retried only under its original request id, so the store carries it out at most
///   once.
/// - A call that may have taken effect never ends as if it had not. It ends with
///   [dev.holdfast.client.OutcomeUnknownException].
/// - A watch resumes after the last revision that it delivered completely, so it neither misses nor
///   repeats a change.
///
/// All failures are subclasses of the sealed [dev.holdfast.client.HoldfastException], and their
/// messages are written for people. A client is safe for use by many threads, but a
/// [dev.holdfast.client.Watch] or [dev.holdfast.client.ZoneExport] may be read by only one.
package dev.holdfast.client;
