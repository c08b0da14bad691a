package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.EdnsOption;

/// Writes the OPT record that ends a compiled response.
final class OptRecord {

  static final int OCTETS = 11;

  /// A COOKIE option with the cookies of client and server.
  static final int COOKIE_OCTETS = 4 + ServerCookies.OCTETS;

  private OptRecord() {}

  /// Appends the record to the first `length` octets of `response`, and returns the new length. The
  /// record's length includes the echo of the client subnet, which the caller must append.
  ///
  /// @param cookies for the client; empty if it sent none
  static int append(byte[] response, int length, Rcode rcode, FastPathQuery query, byte[] cookies) {
    // A datagram has no room for 255 additional records, so the count stays within its low octet.
    response[11]++;
    response[length] = 0;
    response[length + 1] = 0;
    response[length + 2] = 41;
    response[length + 3] = (byte) (Transport.UDP_PAYLOAD_OCTETS >>> 8);
    response[length + 4] = (byte) Transport.UDP_PAYLOAD_OCTETS;
    response[length + 5] = (byte) (rcode.code() >>> 4);
    response[length + 6] = 0;
    response[length + 7] = query.flags();
    response[length + 8] = 0;
    response[length + 9] = 0;
    int end = length + OCTETS;
    response[end - 1] = (byte) (query.optOctets() - OCTETS);
    if (cookies.length == 0) {
      return end;
    }
    response[end] = 0;
    response[end + 1] = EdnsOption.COOKIE;
    response[end + 2] = 0;
    response[end + 3] = ServerCookies.OCTETS;
    System.arraycopy(cookies, 0, response, end + 4, ServerCookies.OCTETS);
    return end + COOKIE_OCTETS;
  }
}
