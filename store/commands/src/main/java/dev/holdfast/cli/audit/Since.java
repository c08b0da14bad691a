package dev.holdfast.cli.audit;

import com.google.protobuf.Timestamp;
import dev.holdfast.cli.console.PastTimes;
import dev.holdfast.v1.StreamAuditRequest;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses a start position in the audit log: the last known sequence number, an age (`1h30m`), or a
/// time (`2026-01-31T12:00:00Z`).
final class Since implements ITypeConverter<StreamAuditRequest> {

  @Override
  public StreamAuditRequest convert(String text) {
    return text.matches("[0-9]{1,18}")
        ? StreamAuditRequest.newBuilder().setAfterSequence(Long.parseLong(text)).build()
        : StreamAuditRequest.newBuilder().setSince(time(text)).build();
  }

  private static Timestamp time(String text) {
    try {
      return new PastTimes().convert(text);
    } catch (TypeConversionException _) {
      throw unreadable(text);
    }
  }

  private static TypeConversionException unreadable(String text) {
    return new TypeConversionException(
        "'%s' is neither a sequence number such as 1042 nor a time such as 1h30m or 2026-01-31T12:00:00Z"
            .formatted(text));
  }
}
