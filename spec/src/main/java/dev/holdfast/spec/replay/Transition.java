package dev.holdfast.spec.replay;

import tlc2.tool.TLCState;

/// The two states in which a formula is evaluated. Primed variables have their values `after`.
record Transition(TLCState before, TLCState after) {}
