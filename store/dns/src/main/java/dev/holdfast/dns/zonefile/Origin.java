package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.Optional;

/// The origin, which is appended to names without a final dot. While it is unknown, only absolute
/// names can be read.
sealed interface Origin {

  /// The owner that `name` stands for.
  DomainName resolve(String name);

  /// What `name` stands for within rdata.
  default DomainName target(String name) {
    return resolve(name);
  }

  Rdata rdata(RecordType type, String text);

  /// The origin after an SOA record has shown that the zone is `apex`.
  default Origin atSoa(DomainName apex) {
    return new Known(apex);
  }

  /// The zone that the caller expects in the file.
  default Optional<DomainName> wanted() {
    return Optional.empty();
  }

  /// Returns the zone's name if `text` appears to be that name with its final dot forgotten.
  /// Appending the origin would make it the name of another zone.
  default Optional<DomainName> wholeName(String text) {
    return isDotless(text) ? Optional.of(DomainName.of(text)) : Optional.empty();
  }

  /// The origin is `name`.
  record Known(DomainName name, String suffix) implements Origin {

    Known(DomainName name) {
      this(name, name.isRoot() ? "" : "." + name);
    }

    @Override
    public DomainName resolve(String text) {
      if (text.equals("@")) {
        return name;
      }
      return DomainName.of(isAbsolute(text) ? text : text + suffix);
    }

    @Override
    public Rdata rdata(RecordType type, String text) {
      return RdataText.parse(type, text, name);
    }

    @Override
    public Origin atSoa(DomainName apex) {
      return this;
    }

    @Override
    public Optional<DomainName> wanted() {
      return Optional.of(name);
    }

    @Override
    public Optional<DomainName> wholeName(String text) {
      return Origin.super.wholeName(text).filter(name::equals);
    }
  }

  /// The origin is only a guess, which the owner of the SOA overrides.
  record Assumed(Known known) implements Origin {

    @Override
    public DomainName resolve(String name) {
      return known.resolve(name);
    }

    @Override
    public Rdata rdata(RecordType type, String text) {
      return known.rdata(type, text);
    }

    @Override
    public Optional<DomainName> wanted() {
      return known.wanted();
    }
  }

  /// The file writes no final dots at all. A name with several labels is taken as absolute, and a
  /// single label as relative to the zone.
  record Dotless(Known zone) implements Origin {

    @Override
    public DomainName resolve(String text) {
      if (isDotless(text)) {
        DomainName whole = DomainName.of(text);
        return whole.isWithin(zone.name()) ? whole : zone.resolve(text);
      }
      return zone.resolve(text);
    }

    @Override
    public DomainName target(String text) {
      return isDotless(text) ? DomainName.of(text) : zone.resolve(text);
    }

    /// Decides by the last word, because that is where most types have their name.
    @Override
    public Rdata rdata(RecordType type, String text) {
      boolean whole = isDotless(text.substring(text.lastIndexOf(' ') + 1));
      return RdataText.parse(type, text, whole ? DomainName.ROOT : zone.name());
    }
  }

  /// Neither the caller nor the file has given an origin yet.
  record Unknown() implements Origin {

    private static final DomainName ANY_OTHER_THAN_ROOT = DomainName.of("origin.invalid.");

    @Override
    public DomainName resolve(String text) {
      if (!isAbsolute(text)) {
        throw refusal("name '" + Excerpt.of(text) + "'");
      }
      return DomainName.of(text);
    }

    /// Rejects relative names, which it detects by parsing with two different origins.
    @Override
    public Rdata rdata(RecordType type, String text) {
      Rdata rdata = RdataText.parse(type, text, DomainName.ROOT);
      if (!rdata.equals(RdataText.parse(type, text, ANY_OTHER_THAN_ROOT))) {
        throw refusal("a name in '" + Excerpt.of(text) + "'");
      }
      return rdata;
    }

    private static InvalidRecordException refusal(String what) {
      return new InvalidRecordException(
          what
              + " has no final dot, and no origin is known; put $ORIGIN and the zone's name first");
    }
  }

  /// Whether `text` has dots and none at its end.
  static boolean isDotless(String text) {
    return text.indexOf('.') >= 0 && !isAbsolute(text);
  }

  /// Whether `text` ends in a dot that no backslash makes part of a label.
  static boolean isAbsolute(String text) {
    if (!text.endsWith(".")) {
      return false;
    }
    int backslashes = 0;
    for (int i = text.length() - 2; i >= 0 && text.charAt(i) == '\\'; i--) {
      backslashes++;
    }
    return backslashes % 2 == 0;
  }
}
