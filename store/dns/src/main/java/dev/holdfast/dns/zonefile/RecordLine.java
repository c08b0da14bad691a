package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/// The parts of a record after its owner: the TTL and the class, both optional and in either order,
/// and then the type and the data (RFC 1035, section 5.1).
///
/// @param ttlIsBeyond whether the written TTL is above 2^31 - 1, and therefore counts as 0
record RecordLine(OptionalInt ttlSeconds, boolean ttlIsBeyond, RecordType type, String rdata) {

  private static final Pattern OTHER_CLASS =
      Pattern.compile("CH|CHAOS|CS|HS|HESIOD|ANY|NONE|CLASS[0-9]+");

  /// The time stamp that the DNS server of Windows adds to dynamic records, such as
  /// `[AGE:3634093]`.
  private static final String AGE = "[AGE:";

  /// The class that `cli53` writes for records that exist only in Route 53.
  private static final String AWS = "AWS";

  /// The pseudo-types with which the DNS server of Windows refers queries to WINS.
  private static final Set<String> WINS = Set.of("WINS", "WINS-R", "WINSR", "NBSTAT");

  private static final Set<String> ALIASES = Set.of("ALIAS", "ANAME");

  /// @throws SkippedRecordException for a vendor's pseudo-record that can be left out
  static RecordLine parse(Words words) {
    OptionalInt ttlSeconds = OptionalInt.empty();
    boolean ttlIsBeyond = false;
    boolean classSeen = false;
    while (true) {
      String word = words.take("the record's type");
      if (!classSeen && isInternet(word)) {
        classSeen = true;
      } else if (ttlSeconds.isEmpty() && Character.isDigit(word.charAt(0))) {
        ttlSeconds = OptionalInt.of(ttl(word));
        ttlIsBeyond = Ttls.isNegative(word);
      } else if (!word.startsWith(AGE)) {
        RecordType type = type(word, classSeen, words);
        return new RecordLine(ttlSeconds, ttlIsBeyond, type, words.rest());
      }
    }
  }

  private static boolean isInternet(String word) {
    return word.equalsIgnoreCase("IN") || word.equalsIgnoreCase("CLASS1");
  }

  private static RecordType type(String word, boolean classSeen, Words words) {
    try {
      return TypeText.parse(word);
    } catch (InvalidRecordException unknown) {
      String upper = word.toUpperCase(Locale.ROOT);
      if (upper.equals(AWS)) {
        throw new SkippedRecordException(
            "'%s' is left out: only Route 53 has such records; write a CNAME or the addresses"
                .formatted(Excerpt.of(words.rest())));
      }
      if (WINS.contains(upper)) {
        throw new SkippedRecordException(
            "%s is left out: only Windows has such records".formatted(word));
      }
      if (ALIASES.contains(upper)) {
        throw new InvalidRecordException(
            "%s exists only at some DNS providers; write the A and AAAA records that it leads to, or below the zone's name a CNAME"
                .formatted(word));
      }
      if (!classSeen && OTHER_CLASS.matcher(upper).matches()) {
        throw new InvalidRecordException(
            "class %s is not served here; write IN or nothing".formatted(word));
      }
      throw unknown;
    }
  }

  private static int ttl(String word) {
    try {
      return Ttls.parse(word);
    } catch (InvalidRecordException problem) {
      throw new InvalidRecordException("the TTL: " + problem.getMessage());
    }
  }
}
