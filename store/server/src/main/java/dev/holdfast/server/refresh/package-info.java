/// Lets answers follow health reports, drains and the time. [Refresher] runs the protocol's
/// `AnswerIndex` on every node, and proposes its refreshes while the node leads.
///
/// [ConditionService] lists the conditions of names that the index has found.
///
/// Invariant: nothing here is needed after a restart, because the state shows all unfinished work.
package dev.holdfast.server.refresh;
