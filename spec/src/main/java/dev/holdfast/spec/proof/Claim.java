package dev.holdfast.spec.proof;

/// A formula that has to be proved, with the expression that a failure points to.
record Claim(Expression source, String formula) {}
