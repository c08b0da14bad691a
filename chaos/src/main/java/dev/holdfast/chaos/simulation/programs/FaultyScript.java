package dev.holdfast.chaos.simulation.programs;

import static dev.holdfast.chaos.simulation.programs.Situation.DAMAGE;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.List;

/// The ways in which a script damages all servers of the zone. Most of them resemble routine.
enum FaultyScript {
  CHANGES,
  DELETES,
  DELETES_ALL_AT_ONCE,
  ADDS_TEXT,
  ADDS_DHCID,
  RETURNS_WITH_OTHER_ADDRESS,
  RETURNS_WITH_DHCID,
  RETURNS_AS_TEXT;

  /// One job for each server, or a single one for all.
  ///
  /// @param wrong an address that no name has
  List<List<Update>> jobs(Zones live, RecordSet wrong) {
    return Layout.SERVERS.stream().map(it -> job(live.at(it), wrong)).distinct().toList();
  }

  private List<Update> job(NameState name, RecordSet wrong) {
    DomainName owner = name.owner();
    Update change = Update.put(DAMAGE, owner, wrong);
    Update deletion = Update.delete(DAMAGE, List.of(owner));
    RecordSet right = name.contents().find(RecordType.A).orElse(wrong);
    return switch (this) {
      case CHANGES -> List.of(change);
      case DELETES -> List.of(deletion);
      case DELETES_ALL_AT_ONCE -> List.of(Update.delete(DAMAGE, Layout.SERVERS));
      case ADDS_TEXT -> List.of(Update.put(DAMAGE, owner, wrong, Layout.txt(0)));
      case ADDS_DHCID -> List.of(Update.put(DAMAGE, owner, Layout.DHCID), change);
      case RETURNS_WITH_OTHER_ADDRESS -> List.of(deletion, change);
      case RETURNS_WITH_DHCID ->
          List.of(deletion, Update.put(DAMAGE, owner, right, Layout.DHCID), change);
      case RETURNS_AS_TEXT -> List.of(deletion, Update.put(DAMAGE, owner, Layout.txt(0)));
    };
  }
}
