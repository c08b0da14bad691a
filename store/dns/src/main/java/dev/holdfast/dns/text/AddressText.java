package dev.holdfast.dns.text;

import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/// The text of addresses: four numbers, and IPv6 in the short form of RFC 5952.
final class AddressText {

  private AddressText() {}

  /// An address that is a field of rdata.
  ///
  /// @param size 4 or 16 octets
  record Field(int size) implements RdataField {

    @Override
    public void parse(ValueWords words, WireWriter out) {
      out.bytes(octets(words.text("address"), size));
    }

    @Override
    public void print(WireReader in, StringBuilder text) {
      text.append(' ').append(AddressText.print(in.address(size)));
    }
  }

  static byte[] octets(String text, int size) {
    return (size == 4 ? PlainRdata.readV4(text) : readV6(text))
        .orElseThrow(() -> new InvalidRecordException(refusal(text, size)))
        .toBytes();
  }

  /// An address of either family.
  static Optional<Rdata> read(String text) {
    return PlainRdata.readV4(text).or(() -> readV6(text));
  }

  private static String refusal(String text, int size) {
    String shown = Excerpt.of(text);
    if (size == 4) {
      return readV6(text).isPresent()
          ? "'%s' is an IPv6 address; AAAA records have those".formatted(shown)
          : "'%s' is not an IPv4 address; write four numbers in 0..255, as in 192.0.2.1"
              .formatted(shown);
    }
    return PlainRdata.readV4(text).isPresent()
        ? "'%s' is an IPv4 address; A records have those".formatted(shown)
        : "'%s' is not an IPv6 address; write it as in 2001:db8::1".formatted(shown);
  }

  /// As [PlainRdata#readV6], but the last four octets may be written as an IPv4 address.
  private static Optional<Rdata> readV6(String text) {
    int tail = text.lastIndexOf(':') + 1;
    if (tail == 0 || text.indexOf('.', tail) < 0) {
      return PlainRdata.readV6(text);
    }
    return PlainRdata.readV4(text.substring(tail))
        .map(Rdata::toBytes)
        .flatMap(v4 ->
            PlainRdata.readV6(
                "%s%02x%02x:%02x%02x"
                    .formatted(text.substring(0, tail), v4[0], v4[1], v4[2], v4[3])));
  }

  static String print(byte[] address) {
    return address.length == 4
        ? NetUtil.bytesToIpAddress(address)
        : NetUtil.toAddressString(inet6(address));
  }

  /// Creates an [Inet6Address] directly, because [InetAddress#getByAddress] would turn an
  /// IPv4-mapped address into an IPv4 address.
  private static InetAddress inet6(byte[] octets) {
    try {
      return Inet6Address.getByAddress(null, octets, -1);
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException("16 octets are not an IPv6 address", impossible);
    }
  }
}
