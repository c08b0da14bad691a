package dev.holdfast.dns.text;

import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Selects the values that contain a certain name, or an address of a certain network.
record TargetFilter(Predicate<DomainName> isName, Predicate<Rdata> isAddress)
    implements ValueFilter {

  /// Text that is meant as an address or a network, even if it is incomplete. Taken as a name,
  /// `192.0.2` would find nothing, and suggest that the network is unused. The names of RFC 2317
  /// have a slash too, but further labels behind it.
  private static final Pattern NUMERIC = Pattern.compile("[0-9][0-9.*]*(/([^.]*|[0-9.]*))?");

  /// An address, which may stand in brackets as in a URL, and a prefix length.
  private static final Pattern NETWORK = Pattern.compile("\\[?([^\\[\\]/]+)]?(?:/([0-9]{1,3}))?");

  static TargetFilter parse(String text) {
    if (text.contains(":") || NUMERIC.matcher(text).matches()) {
      return new TargetFilter(_ -> false, network(text)::holds);
    }
    if (text.isEmpty() || text.chars().anyMatch(Character::isWhitespace)) {
      throw unreadable(text);
    }
    return new TargetFilter(DomainName.of(ALabelForm.orUnchanged(text))::equals, _ -> false);
  }

  /// [Network#of] would read `::ffff:192.0.2.1` as an IPv4 address, which no AAAA record has.
  private static Network network(String text) {
    Matcher parts = NETWORK.matcher(text);
    if (!parts.matches()) {
      throw unreadable(text);
    }
    Rdata address = AddressText.read(parts.group(1)).orElseThrow(() -> unreadable(text));
    try {
      return new Network(
          address,
          parts.group(2) == null ? 8 * address.length() : Integer.parseInt(parts.group(2)));
    } catch (IllegalArgumentException wrong) {
      throw new InvalidRecordException(wrong.getMessage());
    }
  }

  private static InvalidRecordException unreadable(String text) {
    return new InvalidRecordException(
        "'%s' is no address, network or name; write it like 192.0.2.7, 2001:db8::/32 or mail.example., or search for a part of a value"
            .formatted(Excerpt.of(text)));
  }

  @Override
  public boolean matches(RecordType type, Rdata value) {
    // The most frequent types need no grammar.
    if (type.isAddress()) {
      return isAddress.test(value);
    }
    Optional<RdataGrammar> grammar =
        type.equals(RecordType.TXT) ? Optional.empty() : RdataGrammar.of(type.code());
    if (grammar.isEmpty()) {
      return false;
    }
    Finder finder = new Finder(this);
    try {
      grammar.get().print(new WireReader(value, finder));
      return finder.hasFound;
    } catch (InvalidRecordException _) {
      // The store accepts any octets for some types. Such a value points nowhere.
      return false;
    }
  }

  private static final class Finder implements WireReader.Listener {
    private final TargetFilter filter;
    private boolean hasFound;

    Finder(TargetFilter filter) {
      this.filter = filter;
    }

    @Override
    public void name(DomainName name) {
      hasFound |= filter.isName.test(name);
    }

    @Override
    public void address(byte[] address) {
      hasFound |= filter.isAddress.test(Rdata.of(address));
    }
  }
}
