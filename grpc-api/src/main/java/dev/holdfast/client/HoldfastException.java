package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import java.time.Duration;
import java.util.Optional;

/// A failed call. The message is a sentence for people: what happened, where, and what to do.
public abstract sealed class HoldfastException extends RuntimeException
    permits RefusedException,
        InvalidInputException,
        NotFoundException,
        OverLimitException,
        ThrottledException,
        NotPermittedException,
        UnauthenticatedException,
        HistoryGoneException,
        AuditGoneException,
        UnreachableException,
        OutcomeUnknownException,
        BrokenException {

  private static final long serialVersionUID = 1L;

  HoldfastException(String message) {
    super(message);
  }

  /// How long to wait before sending the same request again; absent if waiting does not help or the
  /// time is unknown.
  public Optional<Duration> retryAfter() {
    return Optional.empty();
  }

  /// The exception for a failure that a retry would not fix.
  static HoldfastException of(Failure failure) {
    return switch (failure.kind()) {
      case REFUSED -> new RefusedException((Failure.Refused) failure);
      case INVALID_INPUT -> new InvalidInputException((Failure.InvalidInput) failure);
      case NOT_FOUND -> new NotFoundException((Failure.NotFound) failure);
      case OVER_LIMIT -> new OverLimitException((Failure.OverLimit) failure);
      case NOT_PERMITTED -> new NotPermittedException((Failure.NotPermitted) failure);
      case UNAUTHENTICATED -> new UnauthenticatedException((Failure.Unauthenticated) failure);
      case THROTTLED -> new ThrottledException((Failure.Throttled) failure);
      case AUDIT_GONE -> new AuditGoneException((Failure.AuditGone) failure);
      case HISTORY_GONE -> new HistoryGoneException((Failure.HistoryGone) failure);
      case UNAVAILABLE, TLS_MISMATCH, TOO_LATE -> new UnreachableException(failure.message());
      case OUTCOME_UNKNOWN ->
          new OutcomeUnknownException(((Failure.OutcomeUnknown) failure).requestId());
      case OUTCOME_FORGOTTEN ->
          OutcomeUnknownException.forgotten(
              ((Failure.OutcomeForgotten) failure).requestId(), failure.message());
      case BROKEN -> new BrokenException((Failure.Broken) failure);
    };
  }
}
