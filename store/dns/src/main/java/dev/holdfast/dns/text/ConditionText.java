package dev.holdfast.dns.text;

import dev.holdfast.drain.NetworkText;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import java.util.Locale;
import java.util.Set;

/// Parses the subnets and locations that users write for variants.
public final class ConditionText {
  private static final Set<String> COUNTRIES =
      Locale.getISOCountries(Locale.IsoCountryCode.PART1_ALPHA2);

  /// ISO 3166 has no code for Kosovo, and GeoIP databases use this one.
  private static final String KOSOVO = "XK";

  private ConditionText() {}

  /// Reads a network, or a single address as a network of its own.
  ///
  /// @throws InvalidRecordException if `text` is neither
  public static Network subnet(String text) {
    try {
      return NetworkText.parse(text);
    } catch (IllegalArgumentException problem) {
      throw new InvalidRecordException(problem.getMessage());
    }
  }

  /// Also refuses an unknown country, which would match no client. The state machine cannot check
  /// that, because the list of countries depends on the version of Java.
  ///
  /// @throws InvalidRecordException if `text` is not a location
  public static GeoLocation place(String text) {
    GeoLocation place = new GeoLocation(text);
    String country = place.country();
    if (!country.isEmpty() && !COUNTRIES.contains(country) && !country.equals(KOSOVO)) {
      throw new InvalidRecordException(
          "'%s' has the unknown country %s; use a code of ISO 3166, such as GB or US"
              .formatted(text, country));
    }
    return place;
  }
}
