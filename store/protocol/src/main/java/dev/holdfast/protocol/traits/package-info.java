/// The table of what differs from command to command, apart from carrying it out. [Traits] has the
/// rows, and the other classes are its columns.
///
/// This package builds on `plans`. Access control, the audit log, and a node's queues, alarms and
/// heap budget read it. The table has no default row and no default value, so a new command does
/// not compile until all its traits are decided.
package dev.holdfast.protocol.traits;
