/// The journal: the audit entries that a node has applied, with the records before and after, in
/// files beside its data. It is no part of the replicated state.
///
/// [AuditService] serves the journal, and streams the audit log of the replicated state.
///
/// `Journal` queues the applied steps, `Entries` turns them into messages, and `JournalWriter`
/// appends them to the newest `Segment`. `FileSearch` reads one node's files, and `JournalReader`
/// fills their gaps from other nodes while it reads. `JournalCopy` fills them for good, in the
/// background.
///
/// An entry has the same sequence at every node, and sequences are consecutive. So a replay of the
/// log writes nothing twice, and a reader notices each missing entry even if no mark was written.
package dev.holdfast.server.journal;
