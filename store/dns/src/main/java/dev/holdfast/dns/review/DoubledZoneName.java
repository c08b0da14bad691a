package dev.holdfast.dns.review;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds names that lacked their final dot, so that `www.example.com` has become
/// `www.example.com.example.com.`
///
/// @param twice the name of the zone, followed by itself
public record DoubledZoneName(DomainName twice) {

  /// Returns empty if no name can end in the zone's name twice.
  public static Optional<DoubledZoneName> of(DomainName apex) {
    try {
      return apex.isRoot()
          ? Optional.empty()
          : Optional.of(new DoubledZoneName(DomainName.of(apex.toString().repeat(2))));
    } catch (InvalidRecordException tooLongToBeThere) {
      return Optional.empty();
    }
  }

  public Optional<Warning> inOwner(DomainName owner) {
    return owner.isWithin(twice)
        ? Optional.of(
            new Warning(
                Check.ZONE_NAME_TWICE,
                owner,
                Optional.empty(),
                "",
                "%s ends in the zone's name twice; is a final dot missing?",
                List.of(owner)))
        : Optional.empty();
  }

  /// @param isOwner a target that has records is reported as an owner, and not again here
  public Optional<Warning> inTarget(
      DomainName owner, RecordType type, Rdata value, Predicate<DomainName> isOwner) {
    return Targets.of(type, value)
        .filter(target -> target.isWithin(twice) && !isOwner.test(target))
        .map(target ->
            Warning.of(
                Check.ZONE_NAME_TWICE,
                owner,
                type,
                target,
                "%s of %s leads to %s, which ends in the zone's name twice; is a final dot missing?",
                type,
                owner,
                target));
  }
}
