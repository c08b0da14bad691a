package dev.holdfast.agents.enactor;

/// Thrown if cleanup has deleted the plan's contents: newer plans have been enacted, and this one
/// is no longer needed.
public final class PlanGoneException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public PlanGoneException(String message) {
    super(message);
  }
}
