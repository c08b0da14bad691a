package dev.holdfast.dns.message;

import dev.holdfast.dns.lookup.ExtendedError;
import dev.holdfast.dns.subnet.ClientSubnet;
import java.nio.charset.StandardCharsets;

/// An option of an OPT record (RFC 6891, section 6.1.2).
public record EdnsOption(int code, byte[] data) {

  public static final int SERVER_ID = 3;
  public static final int CLIENT_SUBNET = 8;
  public static final int COOKIE = 10;
  public static final int PADDING = 12;

  private static final int EXTENDED_ERROR = 15;
  private static final int MAX_TEXT_OCTETS = 100;

  public static EdnsOption of(ExtendedError reason) {
    byte[] text = reason.text().getBytes(StandardCharsets.UTF_8);
    byte[] data = new byte[2 + Math.min(text.length, MAX_TEXT_OCTETS)];
    data[0] = (byte) (reason.code() >>> 8);
    data[1] = (byte) reason.code();
    System.arraycopy(text, 0, data, 2, data.length - 2);
    return new EdnsOption(EXTENDED_ERROR, data);
  }

  /// An option that pads the response to one of a few lengths, so that the length reveals less
  /// about the content (RFC 8467). It must be the last option.
  public static EdnsOption padding() {
    return new EdnsOption(PADDING, new byte[0]);
  }

  /// Whether an option of a query may have the data of `octets` octets at `at`. A COOKIE option has
  /// a client cookie of 8 octets, and optionally a server cookie of 8 to 32 (RFC 7873, section 4).
  public static boolean isWellFormed(int code, byte[] message, int at, int octets) {
    return switch (code) {
      case COOKIE -> octets == 8 || (octets >= 16 && octets <= 40);
      case CLIENT_SUBNET -> ClientSubnet.isValidOption(message, at, octets);
      default -> true;
    };
  }

  /// The length of this option in a message.
  int octets() {
    return Wire.OPTION_HEADER_OCTETS + data.length;
  }

  void write(MessageBuffer message) {
    message.u16(code);
    message.u16(data.length);
    message.bytes(data, 0, data.length);
  }
}
