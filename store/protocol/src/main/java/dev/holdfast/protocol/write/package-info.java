/// The one way to make something live. [LiveWriter] has the steps of a write, and the other classes
/// are the rules that those steps apply.
///
/// Plans, direct writes, roll-backs, drains and aborts all write through this package. Check and
/// write are one step, so the generation that is live at a name never falls.
package dev.holdfast.protocol.write;
