package dev.holdfast.record;

/// The names under which addresses have their PTR records.
public final class ReverseNames {

  private static final int IPV4_BYTES = 4;

  private ReverseNames() {}

  public static DomainName of(Rdata address) {
    boolean isIpv4 = address.length() == IPV4_BYTES;
    StringBuilder text = new StringBuilder();
    for (int i = address.length() - 1; i >= 0; i--) {
      int octet = Byte.toUnsignedInt(address.octetAt(i));
      if (isIpv4) {
        text.append(octet).append('.');
      } else {
        text.append(Character.forDigit(octet & 0xf, 16)).append('.');
        text.append(Character.forDigit(octet >> 4, 16)).append('.');
      }
    }
    return DomainName.of(text.append(isIpv4 ? "in-addr.arpa." : "ip6.arpa.").toString());
  }

  /// Whether `name` is the reverse name of `address`, or stands for it in a classless zone, which
  /// inserts one label as in `7.0/26.2.0.192.in-addr.arpa.` (RFC 2317).
  public static boolean isOf(DomainName name, Rdata address) {
    DomainName plain = of(address);
    return name.equals(plain)
        || (address.length() == IPV4_BYTES
            && name.labelCount() == plain.labelCount() + 1
            && name.isWithin(plain.parent().orElseThrow())
            && name.toString()
                .startsWith(Byte.toUnsignedInt(address.octetAt(IPV4_BYTES - 1)) + "."));
  }
}
