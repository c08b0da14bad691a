package dev.holdfast.record;

import java.util.List;
import java.util.regex.Pattern;

/// A continent, a country or a province, written as octoDNS writes it: `EU`, `NA-US` or `NA-US-KY`.
/// Countries and provinces have their codes from ISO 3166.
public record GeoLocation(String code) implements Comparable<GeoLocation> {
  private static final List<String> CONTINENTS = List.of("AF", "AN", "AS", "EU", "NA", "OC", "SA");
  private static final Pattern FORM = Pattern.compile("[A-Z]{2}(-[A-Z]{2}(-[A-Z0-9]{1,3})?)?");

  public GeoLocation {
    if (!FORM.matcher(code).matches()) {
      throw new InvalidRecordException(
          "'%s' is not a location; write a continent, a country or a province, as in EU, NA-US or NA-US-KY"
              .formatted(Excerpt.of(code)));
    }
    if (!CONTINENTS.contains(code.substring(0, 2))) {
      throw new InvalidRecordException(
          "'%s' does not begin with a continent; those are %s"
              .formatted(code, String.join(", ", CONTINENTS)));
    }
  }

  public String continent() {
    return code.substring(0, 2);
  }

  /// Empty for a continent.
  public String country() {
    return code.length() < 5 ? "" : code.substring(3, 5);
  }

  /// Empty for a continent or a country.
  public String province() {
    return code.length() < 7 ? "" : code.substring(6);
  }

  /// Whether `other` is this location, or lies in it.
  public boolean holds(GeoLocation other) {
    return other.code.equals(code) || other.code.startsWith(code + "-");
  }

  @Override
  public int compareTo(GeoLocation other) {
    return code.compareTo(other.code);
  }

  @Override
  public String toString() {
    return code;
  }
}
