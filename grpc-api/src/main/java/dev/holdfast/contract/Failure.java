package dev.holdfast.contract;

import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ways a call can fail. Nodes throw [#toException], and clients convert it back with [#of].
/// Only this package maps failures to gRPC statuses.
public sealed interface Failure {

  /// One constant for each record below, so that a `switch` over [#kind] covers every failure. The
  /// client supports Java 17, which has no `switch` over records.
  enum Kind {
    REFUSED(Refused.class, Status.Code.FAILED_PRECONDITION),
    THROTTLED(Throttled.class, Status.Code.RESOURCE_EXHAUSTED),
    UNAUTHENTICATED(Unauthenticated.class, Status.Code.UNAUTHENTICATED),
    NOT_PERMITTED(NotPermitted.class, Status.Code.PERMISSION_DENIED),
    INVALID_INPUT(InvalidInput.class, Status.Code.INVALID_ARGUMENT),
    NOT_FOUND(NotFound.class, Status.Code.NOT_FOUND),
    HISTORY_GONE(HistoryGone.class, Status.Code.OUT_OF_RANGE),
    AUDIT_GONE(AuditGone.class, Status.Code.OUT_OF_RANGE),
    OVER_LIMIT(OverLimit.class, Status.Code.RESOURCE_EXHAUSTED),
    UNAVAILABLE(Unavailable.class, Status.Code.UNAVAILABLE),
    TLS_MISMATCH(TlsMismatch.class, Status.Code.UNAVAILABLE),
    TOO_LATE(TooLate.class, Status.Code.DEADLINE_EXCEEDED),
    OUTCOME_UNKNOWN(OutcomeUnknown.class, Status.Code.UNKNOWN),
    OUTCOME_FORGOTTEN(OutcomeForgotten.class, Status.Code.ABORTED),
    BROKEN(Broken.class, Status.Code.INTERNAL);

    private final Class<? extends Failure> type;
    private final Status.Code code;

    Kind(Class<? extends Failure> type, Status.Code code) {
      this.type = type;
      this.code = code;
    }
  }

  default Kind kind() {
    return Stream.of(Kind.values())
        .filter(kind -> kind.type.isInstance(this))
        .findFirst()
        .orElseThrow();
  }

  default Status.Code code() {
    return kind().code;
  }

  /// A sentence for people: what happened and what to do.
  String message();

  /// The exception that carries this failure over the wire.
  default StatusRuntimeException toException() {
    return FailureStatus.write(this);
  }

  /// The failure for `thrown`, a gRPC exception or an exception caused by one.
  static Failure of(Throwable thrown) {
    return FailureStatus.read(thrown);
  }

  /// A rule refused the request. Nothing was changed.
  ///
  /// @param refusals at least one
  /// @param totalCount how many there were before they were cut to fit a status
  /// @param header revision and log position at which it was decided, if the log was asked
  record Refused(List<Refusal> refusals, int totalCount, Optional<ResponseHeader> header)
      implements Failure {

    public Refused {
      refusals = List.copyOf(refusals);
      if (refusals.isEmpty() || totalCount < refusals.size()) {
        throw new IllegalArgumentException(
            Plural.format("%d {refusal|refusals} of %d", refusals.size(), totalCount));
      }
    }

    public Refused(List<Refusal> refusals, ResponseHeader header) {
      this(refusals, refusals.size(), Optional.of(header));
    }

    @Override
    public String message() {
      String first = refusals.get(0).getMessage();
      return totalCount == 1 ? first : "%s (and %d more)".formatted(first, totalCount - 1);
    }
  }

  /// The store holds as much as it may of what the request would add to. Nothing was changed.
  ///
  /// @param refusals at least one
  /// @param totalCount how many there were before they were cut to fit a status
  /// @param header revision and log position at which it was decided
  /// @param retryAfter how long to wait before another try; absent where waiting alone cannot help
  record Throttled(
      List<Refusal> refusals,
      int totalCount,
      Optional<ResponseHeader> header,
      Optional<Duration> retryAfter)
      implements Failure {

    public Throttled {
      refusals = List.copyOf(refusals);
      if (refusals.isEmpty() || totalCount < refusals.size()) {
        throw new IllegalArgumentException(
            Plural.format("%d {refusal|refusals} of %d", refusals.size(), totalCount));
      }
    }

    @Override
    public String message() {
      return new Refused(refusals, totalCount, header).message();
    }
  }

  /// Nothing proves who calls. Nothing was changed.
  record Unauthenticated(String message) implements Failure {}

  /// The caller has no role for the request. Nothing was changed.
  ///
  /// @param refusals at least one; each names the role and over what, and what the caller has
  /// @param header revision and log position at which it was decided, if the log was asked
  record NotPermitted(List<Refusal> refusals, Optional<ResponseHeader> header) implements Failure {

    public NotPermitted {
      refusals = List.copyOf(refusals);
      if (refusals.isEmpty()) {
        throw new IllegalArgumentException("nothing was refused");
      }
    }

    @Override
    public String message() {
      return refusals.get(0).getMessage();
    }
  }

  /// The request is not well-formed. Nothing was changed.
  ///
  /// @param field where, as a path: `record_sets[3].ttl_seconds`
  /// @param problem what is wrong with it, and what it should be
  record InvalidInput(String field, String problem) implements Failure {
    @Override
    public String message() {
      return field.isEmpty() ? problem : field + ": " + problem;
    }
  }

  /// The requested zone or plan does not exist.
  ///
  /// @param rule `no-such-zone`, `plan-not-found` or, of a name that never answered,
  ///   `not-in-history`
  record NotFound(String rule, String message) implements Failure {}

  /// A watch asked for changes older than what the node remembers, or was so slow that they became
  /// so.
  ///
  /// @param afterRevision the last revision the watch received or asked to start after
  /// @param oldestRevision the oldest change that is remembered
  record HistoryGone(long afterRevision, long oldestRevision) implements Failure {
    @Override
    public String message() {
      return "changes after revision %d are no longer all kept, only those from revision %d on; start a new watch with the current records"
          .formatted(afterRevision, oldestRevision);
    }
  }

  /// A follower of the audit log asked for entries older than those that are kept, or was so slow
  /// that they became so.
  ///
  /// @param afterSequence the last entry it received or asked to start after
  /// @param oldestSequence the oldest entry that is kept
  record AuditGone(long afterSequence, long oldestSequence) implements Failure {
    @Override
    public String message() {
      return "audit entries after %d are no longer all kept, only those from %d on; start after %d"
          .formatted(afterSequence, oldestSequence, oldestSequence - 1);
    }
  }

  /// The request is larger, or one of more, than a limit allows. Nothing was changed.
  ///
  /// @param subject what is limited: `request size`
  /// @param limit with its unit: `1048576 bytes`
  /// @param figure what it came to, with its unit
  /// @param retryAfter how long to wait before another try; absent where the request itself is too
  ///   large
  record OverLimit(String subject, String limit, String figure, Optional<Duration> retryAfter)
      implements Failure {

    public OverLimit(String subject, String limit, String figure) {
      this(subject, limit, figure, Optional.empty());
    }

    @Override
    public String message() {
      return subject + ": the limit is " + limit + ", this is " + figure;
    }
  }

  /// The node could not take the request, or was not reached. Nothing was changed by this try, and
  /// another may succeed.
  record Unavailable(String message, Duration retryAfter) implements Failure {}

  /// No connection was made: the certificate of the node was not accepted, or only one side uses
  /// TLS. Nothing was changed, and another try at this node would fail in the same way.
  record TlsMismatch(String message) implements Failure {}

  /// The deadline passed before anything could be changed: a read that took too long.
  record TooLate(String message) implements Failure {}

  /// A change was handed on and no answer came back: it may have happened, may yet, or may never.
  ///
  /// @param requestId of the request; empty when it had none
  /// @param inTime whether it failed before its deadline
  record OutcomeUnknown(String requestId, boolean inTime, String message) implements Failure {
    @Override
    public Status.Code code() {
      return inTime ? Status.Code.UNKNOWN : Status.Code.DEADLINE_EXCEEDED;
    }
  }

  /// A change was sent again under its id, but so many others followed the first attempt that the
  /// store no longer knows whether it was made. This attempt changed nothing.
  record OutcomeForgotten(String requestId, String message) implements Failure {}

  /// The node does not support the call, or failed with an internal error; see its log.
  record Broken(Status.Code code, String message) implements Failure {}
}
