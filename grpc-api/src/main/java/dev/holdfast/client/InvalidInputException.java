package dev.holdfast.client;

import dev.holdfast.contract.Failure;

/// The request is not well-formed. Nothing was changed.
public final class InvalidInputException extends HoldfastException {

  private static final long serialVersionUID = 1L;

  private final String field;
  private final String problem;

  InvalidInputException(Failure.InvalidInput invalid) {
    super(invalid.message());
    this.field = invalid.field();
    this.problem = invalid.problem();
  }

  /// Path of the invalid field, such as `record_sets[3].ttl_seconds`; empty if unknown.
  public String field() {
    return field;
  }

  /// What is wrong with the field, without its path.
  public String problem() {
    return problem;
  }
}
