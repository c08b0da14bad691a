package dev.holdfast.dns.update;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Evaluates an UPDATE in the order of RFC 2136, section 3.
public final class UpdateEvaluation {

  private UpdateEvaluation() {}

  public static UpdateResult evaluate(Zones zones, Message update) {
    try {
      UpdatedZone zone = new UpdatedZone(zones, zone(zones, update));
      List<Record> prerequisites = update.getSection(Section.PREREQ);
      List<Record> changes = update.getSection(Section.UPDATE);
      Prerequisites.check(zone, prerequisites);
      changes.forEach(change -> RecordChanges.checkForm(zone, change));
      changes.forEach(change -> RecordChanges.apply(zone, change));
      return zone.result();
    } catch (UpdateRejectedException rejected) {
      return rejected.result();
    } catch (InvalidRecordException invalid) {
      return new UpdateResult.Rejected(Rcode.FORMERR, invalid.getMessage());
    }
  }

  /// The zone of the message (section 3.1).
  private static Zone zone(Zones zones, Message update) {
    List<Record> section = update.getSection(Section.ZONE);
    if (section.size() != 1) {
      throw new UpdateRejectedException(
          Rcode.FORMERR, "the message names %d zones; it must name 1".formatted(section.size()));
    }
    Record named = section.getFirst();
    if (named.getType() != Type.SOA) {
      throw new UpdateRejectedException(
          Rcode.FORMERR,
          "the zone section has type %s; it must have SOA".formatted(Type.string(named.getType())));
    }
    DomainName apex = DnsjavaRecords.name(named.getName());
    return zones
        .find(apex)
        .filter(_ -> named.getDClass() == DClass.IN)
        .orElseThrow(() ->
            new UpdateRejectedException(
                Rcode.NOTAUTH, "%s is not a zone of this store".formatted(apex)));
  }
}
