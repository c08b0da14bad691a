/// The one way to make something live. [LiveWriter] has the steps of a write, the [Fence] among
/// them, and [Writer] has the table of which rules hold for whom. The other classes are those
/// rules.
///
/// Plans, imports, direct writes, rollbacks, refreshes and aborts all write through this package.
/// Only the delegation that comes and goes with a zone is written by that zone's command itself.
/// Check and write are one step, so the generation that is live at a name never falls.
package dev.holdfast.protocol.write;
