package dev.holdfast.record;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A block of addresses (RFC 4632, RFC 4291), e.g. `192.0.2.0/24` or `2001:db8::/32`.
///
/// @param base the first address, 4 or 16 octets, with no bit set behind the prefix
/// @param prefixBits length of the prefix
public record Network(Rdata base, int prefixBits) implements Comparable<Network> {

  /// Runs of 2, 3, up to 8 groups that are 0, with the colons around them.
  private static final List<Pattern> ZEROS =
      IntStream.rangeClosed(2, 8)
          .mapToObj(groups -> Pattern.compile("(^|:)0(:0){%d}(:|$)".formatted(groups - 1)))
          .toList();

  /// An IPv4 address of fewer than four numbers.
  private static final Pattern SHORT_FORM = Pattern.compile("[0-9]+(\\.[0-9]+){0,2}");

  private static final Pattern LEADING_ZERO = Pattern.compile("([0-9.]*\\.)?0[0-9][0-9.]*");

  /// The networks of RFC 1918, RFC 6598 and RFC 4193, which the Internet does not route.
  private static final List<Network> PRIVATE =
      Stream.of("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7")
          .map(Network::of)
          .toList();

  private static final Comparator<Network> ORDER =
      Comparator.comparing((Network network) -> network.base().length())
          .thenComparing(Network::base)
          .thenComparing(Network::prefixBits);

  public Network {
    if (base.length() != 4 && base.length() != 16) {
      throw new IllegalArgumentException(
          "a network's address has 4 or 16 octets, not " + base.length());
    }
    if (prefixBits < 0 || prefixBits > 8 * base.length()) {
      throw new IllegalArgumentException(
          "prefix length %d is not in 0..%d".formatted(prefixBits, 8 * base.length()));
    }
    if (!base.equals(masked(base, prefixBits))) {
      throw new IllegalArgumentException(
          "%s has bits set behind its prefix; %s"
              .formatted(text(base, prefixBits), hostBitsAdvice(base, prefixBits)));
    }
  }

  /// Networks grant access, so the advice must not widen one. Either the address or the prefix
  /// length is mistyped, and clearing the bits would turn `172.16.0.0/8` into the public
  /// `172.0.0.0/8`. That is offered only for what looks like the address of an interface, such as
  /// `192.0.2.1/24`: a host in a network that is private, or no larger than one LAN.
  private static String hostBitsAdvice(Rdata address, int prefixBits) {
    String correct = "correct the address or the prefix length";
    if (address.octetAt(address.length() - 1) == 0) {
      return correct;
    }
    Network whole = around(address, prefixBits);
    String alone = text(address, 8 * address.length()) + " for this address alone";
    boolean isPlausible =
        prefixBits >= (address.length() == 4 ? 24 : 64)
            || PRIVATE.stream().anyMatch(it -> it.prefixBits <= prefixBits && it.holds(address));
    return isPlausible
        ? "write %s for the whole network, or %s".formatted(whole, alone)
        : "%s, or write %s".formatted(correct, alone);
  }

  /// The network written in `text`: an address, and a prefix length after a slash.
  ///
  /// @throws IllegalArgumentException if it is not; the message says why
  public static Network of(String text) {
    int slash = text.indexOf('/');
    if (slash < 0) {
      throw new IllegalArgumentException(
          "'%s' is no network; it needs a prefix length, as in 192.0.2.0/24".formatted(text));
    }
    try {
      return read(text.substring(0, slash), Integer.parseInt(text.substring(slash + 1)));
    } catch (NumberFormatException notANumber) {
      throw new IllegalArgumentException(
          "'%s' is no network; after the slash stands the length of its prefix in bits"
              .formatted(text),
          notANumber);
    } catch (IllegalArgumentException problem) {
      throw new IllegalArgumentException(
          "'%s' is no network: %s".formatted(text, problem.getMessage()), problem);
    }
  }

  /// Java reads a leading zero as decimal, and other programs as octal. Java also takes the last
  /// number of a short form for the lowest bits, so that `172.16` is `172.0.0.16`, while BIND
  /// appends zeros. Advice for such a text must not rest on Java's reading. A text that is a valid
  /// network in that reading keeps it, because existing files must go on working.
  private static Network read(String written, int prefixBits) {
    Rdata address = literal(written);
    boolean hasHostBits = !address.equals(masked(address, prefixBits));
    if (hasHostBits && prefixBits >= 0 && LEADING_ZERO.matcher(written).matches()) {
      throw new IllegalArgumentException(
          "it has bits set behind its prefix, and a leading zero, which some programs read as"
              + " octal; write four decimal numbers without leading zeros");
    }
    if (hasHostBits && prefixBits >= 0 && SHORT_FORM.matcher(written).matches()) {
      throw new IllegalArgumentException(
          "write all four numbers of its address"
              + withZerosAppended(written, prefixBits)
                  .map(it -> ", as in " + it)
                  .orElse(", and check the prefix length"));
    }
    return new Network(address, prefixBits);
  }

  /// The network that BIND takes a short form for; empty if that is none.
  private static Optional<Network> withZerosAppended(String shortForm, int prefixBits) {
    String[] numbers = shortForm.split("\\.", -1);
    if (Stream.of(numbers).anyMatch(number -> Long.parseLong(number) > 0xff)) {
      return Optional.empty();
    }
    Rdata address = literal(shortForm + ".0".repeat(4 - numbers.length));
    Network network = around(address, prefixBits);
    return Optional.of(network).filter(it -> it.base.equals(address));
  }

  private static Rdata literal(String address) {
    return Rdata.of(InetAddress.ofLiteral(address).getAddress());
  }

  /// Whether a value of an A or AAAA record is a private address, such as 10.0.0.1.
  public static boolean isPrivate(RecordType type, Rdata value) {
    if (type.isAddress()) {
      for (Network range : PRIVATE) {
        if (range.holds(value)) {
          return true;
        }
      }
    }
    return false;
  }

  /// The network with a prefix of this length that holds `address`.
  public static Network around(Rdata address, int prefixBits) {
    return new Network(masked(address, prefixBits), prefixBits);
  }

  /// How many leading bits the first address shares with `address`, which is of the same family.
  public int bitsSharedWith(Rdata address) {
    for (int i = 0; i < base.length(); i++) {
      int differing = base.octetAt(i) ^ address.octetAt(i);
      if (differing != 0) {
        return 8 * i + Integer.numberOfLeadingZeros(differing << 24);
      }
    }
    return 8 * base.length();
  }

  public boolean holds(Rdata address) {
    if (address.length() != base.length()) {
      return false;
    }
    for (int i = 0, bits = prefixBits; bits > 0; i++, bits -= 8) {
      int mask = 0xff00 >> Math.min(bits, 8) & 0xff;
      if (((address.octetAt(i) ^ base.octetAt(i)) & mask) != 0) {
        return false;
      }
    }
    return true;
  }

  private static Rdata masked(Rdata address, int prefixBits) {
    byte[] octets = address.toBytes();
    for (int i = 0; i < octets.length; i++) {
      int kept = Math.clamp(prefixBits - 8L * i, 0, 8);
      octets[i] &= (byte) (0xff00 >> kept);
    }
    return Rdata.of(octets);
  }

  private static String text(Rdata base, int prefixBits) {
    return addressText(base) + "/" + prefixBits;
  }

  public static String addressText(Rdata address) {
    try {
      return shortened(InetAddress.getByAddress(address.toBytes()).getHostAddress());
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException("an address has 4 or 16 octets", impossible);
    }
  }

  /// An address of 8 groups with the longest run of zeros left out (RFC 5952, section 4.2).
  private static String shortened(String address) {
    for (int groups = 8; groups > 1; groups--) {
      Matcher run = ZEROS.get(groups - 2).matcher(address);
      if (run.find()) {
        return run.replaceFirst("::");
      }
    }
    return address;
  }

  @Override
  public int compareTo(Network other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return text(base, prefixBits);
  }
}
