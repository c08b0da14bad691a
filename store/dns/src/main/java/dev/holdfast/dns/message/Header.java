package dev.holdfast.dns.message;

/// The parts of a query's header that the response repeats.
///
/// @param id chosen by the client, 16 bits
/// @param flags as received, 16 bits
public record Header(int id, int flags) {

  int opcode() {
    return Wire.opcode(flags);
  }

  /// The flags with which every response begins: QR is set, the opcode and RD are copied from the
  /// query, and all others are clear, including Z, AD and CD (RFC 4035, section 3.1.6).
  int responseFlags() {
    return Wire.FLAG_RESPONSE | flags & (0xf << 11 | Wire.FLAG_RECURSION_DESIRED);
  }
}
