/// Requests on their way into the log: their priorities, their queues, and the batching into log
/// entries.
///
/// Invariant: a request that leaves the queue without an entry has changed nothing, and its caller
/// gets an error that says so.
package dev.holdfast.replica.queue;
