package dev.holdfast.contract;

import com.google.protobuf.Any;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.Refusals;
import dev.holdfast.v1.UnknownOutcome;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Converts failures to `google.rpc.Status`: a code, the message, an `ErrorInfo` for generic
/// clients, and the failure's own detail.
final class FailureStatus {

  static final String DOMAIN = "holdfast";
  static final String AFTER_REVISION = "after_revision";
  static final String OLDEST_REVISION = "oldest_revision";
  static final String AFTER_SEQUENCE = "after_sequence";
  static final String OLDEST_SEQUENCE = "oldest_sequence";

  private static final int MESSAGE_CHARACTERS = 1000;

  private FailureStatus() {}

  static StatusRuntimeException write(Failure failure) {
    return CarriedStatus.of(
        com.google.rpc.Status.newBuilder()
            .setCode(failure.code().value())
            .setMessage(shortened(failure.message()))
            .addDetails(Any.pack(info(failure)))
            .addAllDetails(details(failure))
            .build());
  }

  static Failure read(Throwable thrown) {
    return StatusReader.read(thrown);
  }

  private static ErrorInfo info(Failure failure) {
    return switch (failure.kind()) {
      case REFUSED -> info(((Failure.Refused) failure).refusals().get(0));
      case THROTTLED -> info(((Failure.Throttled) failure).refusals().get(0));
      case NOT_PERMITTED -> info(((Failure.NotPermitted) failure).refusals().get(0));
      case INVALID_INPUT ->
          info("INVALID_INPUT", Map.of("field", ((Failure.InvalidInput) failure).field()));
      case NOT_FOUND -> info(reason(((Failure.NotFound) failure).rule()), Map.of());
      case HISTORY_GONE -> info("HISTORY_GONE", positions((Failure.HistoryGone) failure));
      case AUDIT_GONE -> info("AUDIT_GONE", positions((Failure.AuditGone) failure));
      case OVER_LIMIT -> info("OVER_LIMIT", figures((Failure.OverLimit) failure));
      case UNAUTHENTICATED, UNAVAILABLE, TLS_MISMATCH, TOO_LATE ->
          info(failure.kind().name(), Map.of());
      case OUTCOME_UNKNOWN, OUTCOME_FORGOTTEN, BROKEN -> info(failure.kind().name(), Map.of());
    };
  }

  private static Map<String, String> positions(Failure.HistoryGone gone) {
    return Map.of(
        AFTER_REVISION, Long.toString(gone.afterRevision()),
        OLDEST_REVISION, Long.toString(gone.oldestRevision()));
  }

  private static Map<String, String> positions(Failure.AuditGone gone) {
    return Map.of(
        AFTER_SEQUENCE, Long.toString(gone.afterSequence()),
        OLDEST_SEQUENCE, Long.toString(gone.oldestSequence()));
  }

  private static Map<String, String> figures(Failure.OverLimit over) {
    return Map.of("subject", over.subject(), "limit", over.limit(), "figure", over.figure());
  }

  private static ErrorInfo info(Refusal first) {
    return info(
        reason(first.getRule()),
        Map.of(
            "subject", first.getSubject(),
            "limit", first.getLimit(),
            "figure", first.getFigure()));
  }

  private static ErrorInfo info(String reason, Map<String, String> metadata) {
    return ErrorInfo.newBuilder()
        .setReason(reason)
        .setDomain(DOMAIN)
        .putAllMetadata(metadata)
        .build();
  }

  private static List<Any> details(Failure failure) {
    return switch (failure.kind()) {
      case REFUSED -> List.of(Any.pack(fitting((Failure.Refused) failure)));
      case THROTTLED -> details((Failure.Throttled) failure);
      case NOT_PERMITTED -> details((Failure.NotPermitted) failure);
      case INVALID_INPUT -> List.of(Any.pack(badRequest((Failure.InvalidInput) failure)));
      case UNAVAILABLE -> retry(Optional.of(((Failure.Unavailable) failure).retryAfter()));
      case OUTCOME_UNKNOWN -> unknown(((Failure.OutcomeUnknown) failure).requestId(), false);
      case OUTCOME_FORGOTTEN -> unknown(((Failure.OutcomeForgotten) failure).requestId(), true);
      case OVER_LIMIT -> retry(((Failure.OverLimit) failure).retryAfter());
      case NOT_FOUND, HISTORY_GONE, AUDIT_GONE -> List.of();
      case TLS_MISMATCH, TOO_LATE, BROKEN, UNAUTHENTICATED -> List.of();
    };
  }

  private static List<Any> details(Failure.Throttled full) {
    return with(
        Any.pack(fitting(new Failure.Refused(full.refusals(), full.totalCount(), full.header()))),
        full.retryAfter());
  }

  private static List<Any> details(Failure.NotPermitted denied) {
    int count = denied.refusals().size();
    return List.of(
        Any.pack(fitting(new Failure.Refused(denied.refusals(), count, denied.header()))));
  }

  private static List<Any> unknown(String requestId, boolean forgotten) {
    return List.of(
        Any.pack(
            UnknownOutcome.newBuilder().setRequestId(requestId).setForgotten(forgotten).build()));
  }

  private static List<Any> with(Any detail, Optional<Duration> retryAfter) {
    List<Any> details = new ArrayList<>(retry(retryAfter));
    details.add(detail);
    return details;
  }

  private static List<Any> retry(Optional<Duration> after) {
    return after.map(FailureStatus::retryInfo).map(Any::pack).stream().toList();
  }

  /// The first refusal, and of the others as many as the details of a status may hold.
  private static Refusals fitting(Failure.Refused refused) {
    Refusals.Builder refusals = Refusals.newBuilder().setTotalCount(refused.totalCount());
    refused.header().ifPresent(refusals::setHeader);
    int left = Limits.STATUS_DETAIL_OCTETS - refusals.build().getSerializedSize();
    // If space is short, more refusals are worth more than the fields of those after the first.
    boolean allFit =
        refused.refusals().stream().mapToLong(it -> it.getSerializedSize() + 4).sum() <= left;
    for (Refusal whole : refused.refusals()) {
      boolean hasSpace =
          allFit || refusals.getRefusalsCount() == 0 && whole.getSerializedSize() < left;
      Refusal refusal = hasSpace ? whole : whole.toBuilder().clearFields().build();
      // A tag and a length of up to three octets go before each.
      left -= refusal.getSerializedSize() + 4;
      if (left < 0 && refusals.getRefusalsCount() > 0) {
        break;
      }
      refusals.addRefusals(refusal);
    }
    return refusals.build();
  }

  private static BadRequest badRequest(Failure.InvalidInput invalid) {
    return BadRequest.newBuilder()
        .addFieldViolations(
            BadRequest.FieldViolation.newBuilder()
                .setField(invalid.field())
                .setDescription(shortened(invalid.problem())))
        .build();
  }

  private static RetryInfo retryInfo(Duration after) {
    return RetryInfo.newBuilder().setRetryDelay(TimeMessages.message(after)).build();
  }

  private static String reason(String rule) {
    return rule.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static String shortened(String message) {
    return message.length() <= MESSAGE_CHARACTERS
        ? message
        : message.substring(0, MESSAGE_CHARACTERS - 3) + "...";
  }
}
