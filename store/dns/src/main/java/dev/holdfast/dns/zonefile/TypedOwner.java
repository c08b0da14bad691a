package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;

/// Reads an owner name that a person has typed for a known zone.
public final class TypedOwner {

  private TypedOwner() {}

  /// In `eu.example.`, the texts `www`, `www.eu.example` and `www.eu.example.` are the same name.
  /// An empty text and `@` are the apex.
  ///
  /// @throws InvalidRecordException if the text is no name, or lies outside the zone
  public static DomainName in(DomainName zone, String text) {
    DomainName owner =
        text.isBlank() ? zone : new Origin.Dotless(new Origin.Known(zone)).resolve(text.strip());
    if (!owner.isWithin(zone)) {
      throw new InvalidRecordException(
          "the name %s lies outside the zone; without a final dot, a name is relative to %s"
              .formatted(owner, zone));
    }
    return owner;
  }
}
