package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.v1.Refusal;
import java.util.List;

/// The principal has no role for the request, and nothing was changed. The message names the role
/// and its scope; an admin of that scope can grant it.
public final class NotPermittedException extends HoldfastException {

  private static final long serialVersionUID = 1L;

  private final transient List<Refusal> refusals;

  NotPermittedException(Failure.NotPermitted denied) {
    super(denied.message());
    this.refusals = denied.refusals();
  }

  /// At least one; each names the required role, its scope, and the roles that the principal has.
  public List<Refusal> refusals() {
    return refusals;
  }
}
