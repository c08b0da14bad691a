package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ResponseHeader;
import java.util.List;
import java.util.Optional;

/// One or more rules refused the request. Nothing was changed, and repeating the same request will
/// not help.
public final class RefusedException extends HoldfastException {

  private static final long serialVersionUID = 1L;

  private final transient Failure.Refused refused;

  private final String requestId;

  RefusedException(Failure.Refused refused) {
    this(refused, "");
  }

  RefusedException(Failure.Refused refused, String requestId) {
    super(refused.message());
    this.refused = refused;
    this.requestId = requestId;
  }

  /// The id of the refused change, with which [HoldfastClient#outcome] lists more refusals than an
  /// error has space for. It is empty for a read.
  public String requestId() {
    return requestId;
  }

  /// The refusals, at least one; the response may have left some out, see [#totalCount].
  public List<Refusal> refusals() {
    return refused.refusals();
  }

  public int totalCount() {
    return refused.totalCount();
  }

  /// The revision and log position at which it was decided, if the request entered the log.
  public Optional<ResponseHeader> header() {
    return refused.header();
  }

  /// Whether the rule of this name is among the refusals.
  public boolean names(String rule) {
    return refusals().stream().anyMatch(refusal -> refusal.getRule().equals(rule));
  }
}
