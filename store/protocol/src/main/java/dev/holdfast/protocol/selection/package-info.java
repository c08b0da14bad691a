/// Selects the answer of a name. Every write, undo, refresh and preview gets its values here.
///
/// [Facts] reads the verdicts and drains, [Selection] takes the steps of
/// [dev.holdfast.wanted.SelectionStep] for each record set, and [RemovalLimit] then lets the guards
/// keep some addresses. [Answers] is the entry. Nodes must agree on every result, so a change of
/// these rules needs a new format.
package dev.holdfast.protocol.selection;
