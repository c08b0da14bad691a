package dev.holdfast.dns.text;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.regex.Pattern;

/// Finds values that are valid, but probably do not mean what their author wants. Plan files,
/// commands and the console's forms correct or refuse them. The API keeps its reading and warns.
public final class ValueReview {

  private static final RecordType SPF = new RecordType(99);

  /// The start of a value that is written as in a zone file: a quote, or the generic form.
  private static final Pattern QUOTED = Pattern.compile("[\\s(]*(\"|\\\\#\\s)");

  private ValueReview() {}

  public static boolean isText(RecordType type) {
    return type.equals(RecordType.TXT) || type.equals(SPF);
  }

  /// The names that lack their final dot in a valid value. A zone file would append its origin to
  /// them, and [RdataText#parse(RecordType, String)] does not.
  public static List<String> relativeNames(RecordType type, String value) {
    return type.isAddress() || isText(type) ? List.of() : RdataText.relativeNames(type, value);
  }

  /// A value that a person has typed, in the form that the API reads. Text without quotes is one
  /// text, as in a plan file.
  ///
  /// @throws InvalidRecordException if it is invalid, or has a name without any dot. That would be
  ///   a top-level domain, where the person means a name of the zone
  public static String typed(RecordType type, String value) {
    String meant = isUnquotedText(type, value) ? quoted(value) : value;
    var _ = RdataText.parse(type, meant);
    requireQualified(relativeNames(type, meant));
    return meant;
  }

  static void requireQualified(List<String> relativeNames) {
    for (String name : relativeNames) {
      if (!name.contains(".")) {
        throw new InvalidRecordException(
            "'%s' is not a fully qualified name; write it with its zone and its final dot"
                .formatted(name));
      }
    }
  }

  /// The mailbox of an SOA record for an email address (RFC 1035, section 8). Other text stays as
  /// it is.
  public static String mailbox(String address) {
    int at = address.indexOf('@');
    return at <= 0 || address.charAt(at - 1) == '\\'
        ? address
        : address.substring(0, at).replaceAll("\\\\?\\.", "\\\\.")
            + "."
            + address.substring(at + 1);
  }

  public static boolean isUnquotedText(RecordType type, String value) {
    return isText(type) && !value.isBlank() && !QUOTED.matcher(value).lookingAt();
  }

  /// The escapes of zone files keep their meaning.
  static String quoted(String text) {
    return '"' + text.replaceAll("\\\\(.)|(\")", "\\\\$1$2") + '"';
  }
}
