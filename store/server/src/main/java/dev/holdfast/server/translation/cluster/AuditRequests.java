package dev.holdfast.server.translation.cluster;

import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.Times;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.StreamAuditRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Reads the requests for the audit log and the journal.
public final class AuditRequests {

  private static final int MAX_WORDS = 20;

  private AuditRequests() {}

  /// `request` with its names as the journal has them.
  ///
  /// @param newest the newest entry there can be
  public static ReadJournalRequest checked(ReadJournalRequest request, long newest) {
    Field.of("after_sequence").number(request.getAfterSequence(), 0, newest);
    Field.of("before_sequence").number(request.getBeforeSequence(), 0, Long.MAX_VALUE);
    Field.of("limit").number(request.getLimit(), 0, Limits.PAGE_SIZE_MAX);
    Field.of("words").count(request.getWordsCount(), 0, MAX_WORDS, "words");
    Field.of("line").number(request.getLine(), 0, Integer.MAX_VALUE);
    if (request.getLine() != 0
        && (request.getNamesCount() + request.getWordsCount() > 0
            || !request.getUnder().isEmpty())) {
      throw Field.of("line")
          .invalid("cannot be combined with names, under or words; leave them out");
    }
    Instant since = Times.instant(Field.of("since"), request.getSince());
    Instant until = Times.instant(Field.of("until"), request.getUntil());
    if (request.hasSince() && request.hasUntil() && until.isBefore(since)) {
      throw Field.of("until")
          .invalid(
              "%s is before since, %s; swap the two"
                  .formatted(
                      until.truncatedTo(ChronoUnit.MILLIS), since.truncatedTo(ChronoUnit.MILLIS)));
    }
    return request.toBuilder()
        .setUnder(
            request.getUnder().isEmpty()
                ? ""
                : Names.read(Field.of("under"), request.getUnder()).toString())
        .clearNames()
        .addAllNames(
            Names.readDistinct(Field.of("names"), request.getNamesList(), 0).stream()
                .map(DomainName::toString)
                .toList())
        .build();
  }

  /// @param newest the newest entry there can be
  public static long afterSequence(StreamAuditRequest request, long newest) {
    return Field.of("after_sequence").number(request.getAfterSequence(), 0, newest);
  }

  public static Instant since(StreamAuditRequest request) {
    return Times.instant(Field.of("since"), request.getSince());
  }
}
