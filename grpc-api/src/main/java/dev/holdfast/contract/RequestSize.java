package dev.holdfast.contract;

import com.google.protobuf.MessageLite;
import java.util.Optional;

/// The size of a request message against [Limits#REQUEST_OCTETS].
public final class RequestSize {

  private RequestSize() {}

  /// The failure of a request that is too large; empty for all others.
  public static Optional<Failure.OverLimit> excess(MessageLite request) {
    int octets = request.getSerializedSize();
    return octets > Limits.REQUEST_OCTETS ? Optional.of(failure(octets)) : Optional.empty();
  }

  /// The failure of a request of so many bytes.
  public static Failure.OverLimit failure(long octets) {
    return new Failure.OverLimit(
        "request size", Limits.REQUEST_OCTETS + " bytes", octets + " bytes");
  }
}
