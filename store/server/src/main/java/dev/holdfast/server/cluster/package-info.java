/// The services about the nodes themselves: their status, their membership, their DNS traffic, and
/// backups. The package `overview` combines the status of all members.
///
/// Invariant: no call here changes a zone or a plan.
package dev.holdfast.server.cluster;
