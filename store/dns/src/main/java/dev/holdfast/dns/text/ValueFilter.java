package dev.holdfast.dns.text;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Selects the values of records for a search.
@FunctionalInterface
public interface ValueFilter {

  boolean matches(RecordType type, Rdata value);

  default ValueFilter and(ValueFilter other) {
    return (type, value) -> matches(type, value) && other.matches(type, value);
  }

  /// The values that point to an address, into a network, or to a name. [RdataGrammar] decides
  /// which parts of a value are names and addresses, so the search covers every type that has some.
  ///
  /// @throws dev.holdfast.record.InvalidRecordException if `text` is none of the three
  static ValueFilter pointingTo(String text) {
    return TargetFilter.parse(text.strip());
  }

  /// The values whose text contains `part`, in any case of ASCII letters.
  static ValueFilter containing(String part) {
    // The text of a value has escapes in place of the octets that are not ASCII.
    StringBuilder escaped = new StringBuilder();
    for (byte octet : part.getBytes(StandardCharsets.UTF_8)) {
      StringText.append(escaped, octet & 0xff, ' ', "");
    }
    String sought = escaped.toString().toLowerCase(Locale.ROOT);
    return (type, value) -> RdataText.print(type, value).toLowerCase(Locale.ROOT).contains(sought);
  }
}
