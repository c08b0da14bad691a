/// Reports what an operator's act has done, from the states before and after its command. The
/// services call [Effects] for real acts and for previews alike.
///
/// Nothing here is replicated, and nothing runs for a caller that does not ask. The package has no
/// rule of the store: it compares states, and runs the store's own refresh on a copy. An effect has
/// a bounded size, and names and counts only what its caller may read.
package dev.holdfast.server.effect;
