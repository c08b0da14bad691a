package dev.holdfast.dns.tsig;

import dev.holdfast.access.KeyLimit;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zones;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Checks the changes of an UPDATE against the limit of the key that has signed it.
public final class UpdateLimit {

  public static final String RULE = "key-limit";

  private UpdateLimit() {}

  /// Why the whole update is refused, or empty if the limit allows each of its changes.
  ///
  /// @param zones those on which the update is evaluated. A deletion of a whole name is allowed
  ///   only if the name has no type outside the limit, so the update must fail if the name changes
  ///   meanwhile
  public static Optional<String> refusal(KeyLimit limit, Zones zones, Message update) {
    for (Record change : update.getSection(Section.UPDATE)) {
      DomainName name = DnsjavaRecords.name(change.getName());
      if (!limit.allows(name)) {
        return Optional.of(
            "the key may change only names with the first label %s, and not %s"
                .formatted(limit.firstLabel(), name));
      }
      Optional<RecordType> other =
          changedTypes(zones, update, name, change.getType())
              .filter(it -> !limit.allows(it))
              .findFirst();
      if (other.isPresent()) {
        String allowed =
            limit.types().stream().map(TypeText::print).collect(Collectors.joining(", "));
        return Optional.of(
            "the key may change only %s records, and not the %s records of %s"
                .formatted(allowed, TypeText.print(other.get()), name));
      }
    }
    return Optional.empty();
  }

  /// The evaluation rejects the type 0, an unknown zone, and a name outside the zone.
  private static Stream<RecordType> changedTypes(
      Zones zones, Message update, DomainName name, int type) {
    if (type != Type.ANY) {
      return type == 0 ? Stream.empty() : Stream.of(RecordType.of(type));
    }
    return update.getSection(Section.ZONE).stream()
        .map(zone -> DnsjavaRecords.name(zone.getName()))
        .filter(apex -> name.isWithin(apex) && zones.find(apex).isPresent())
        .flatMap(apex -> types(zones.at(zones.nameIn(apex, name)).wanted()));
  }

  private static Stream<RecordType> types(Wanted wanted) {
    return Stream.concat(
        wanted.contents().asList().stream().map(RecordSet::type),
        wanted.definition().types().stream());
  }
}
