package dev.holdfast.dns.message;

import java.util.List;
import java.util.Optional;

/// The EDNS options of a query (RFC 6891).
public sealed interface Edns {

  /// Octets that every client accepts in a datagram (RFC 1035, section 4.2.1).
  int MIN_PAYLOAD_OCTETS = 512;

  /// The client does not support EDNS.
  record Absent() implements Edns {}

  /// The client supports EDNS.
  ///
  /// @param payloadOctets the longest datagram the client accepts
  /// @param dnssecOk whether it wants DNSSEC records
  /// @param compactOk whether it also accepts NXDOMAIN beside a compact proof (RFC 9824)
  /// @param options all of them, known or not
  record Offered(
      int version, int payloadOctets, boolean dnssecOk, boolean compactOk, List<EdnsOption> options)
      implements Edns {

    /// The first option with this code.
    public Optional<EdnsOption> option(int code) {
      return options.stream().filter(option -> option.code() == code).findFirst();
    }
  }

  Edns ABSENT = new Absent();
}
