package dev.holdfast.cli.connect;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.state.DatedId;
import dev.holdfast.v1.RequestHeader;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Option;

/// Options of every change: reason and request id.
public final class ChangeOptions {

  public static final String REASON_HELP =
      "Why you make the change. The store keeps this text with the change and in the audit log.";

  @Option(names = "--reason", paramLabel = "TEXT", description = REASON_HELP)
  private String reason = "";

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description =
          "Retry an attempt whose result is unknown, with the request id that it printed. The"
              + " retry is idempotent: the store makes the change only once, even if the earlier"
              + " attempt succeeded.")
  private String requestId = "";

  public RequestHeader header() {
    return header(reason, requestId);
  }

  /// The header of an operator's act, which asks for the effect.
  public RequestHeader headerOfAct() {
    return headerOfAct(reason, requestId);
  }

  public static RequestHeader headerOfAct(String reason, String requestId) {
    return header(reason, requestId).toBuilder().setWithEffect(true).build();
  }

  /// The header of a change. It has the age of the request if the id contains its time.
  public static RequestHeader header(String reason, String requestId) {
    RequestHeader.Builder header =
        RequestHeader.newBuilder().setReason(reason).setRequestId(requestId);
    Instant now = Instant.now();
    DatedId.madeAt(requestId)
        .filter(made -> made.isBefore(now))
        .map(made -> Duration.between(made, now))
        .map(TimeMessages::message)
        .ifPresent(header::setTriedFor);
    return header.build();
  }
}
