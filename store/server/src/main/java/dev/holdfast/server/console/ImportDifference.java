package dev.holdfast.server.console;

import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How a zone file differs from the live zone, for the preview of its import.
final class ImportDifference {

  private static final int NAMES_LISTED = 20;

  private final ZoneFile file;
  private final Optional<Zone> zone;
  private final List<Name> names;
  private final List<Name> changed;

  private record Name(DomainName owner, RecordSets inFile, Optional<Endpoint> live) {

    boolean isNew() {
      return live.map(Endpoint::isRetired).orElse(true);
    }

    boolean changes() {
      return !live.map(it -> it.live().contents()).equals(Optional.of(inFile));
    }

    boolean hasPolicy() {
      return live.filter(it -> !it.live().definition().isEmpty()).isPresent();
    }
  }

  ImportDifference(ZoneFile file, Zones zones) {
    this.file = file;
    this.zone = zones.find(file.apex());
    this.names =
        file.endpoints().entrySet().stream()
            .map(it ->
                new Name(
                    it.getKey(),
                    it.getValue(),
                    zone.flatMap(live -> live.endpoint(zones.nameIn(file.apex(), it.getKey())))))
            .toList();
    this.changed = names.stream().filter(Name::changes).toList();
  }

  /// The names to import. Unchanged names are left out, so that they keep their generations.
  List<PlannedEndpoint> endpoints() {
    List<Name> sent = file.hasSignatures() ? names : changed;
    return sent.isEmpty()
        ? List.of(SoaMessages.placeholder(file.apex().toString()))
        : sent.stream().map(name -> EndpointMessages.planned(name.owner(), name.inFile())).toList();
  }

  boolean isAny() {
    return !changed.isEmpty() || changesSoa();
  }

  private boolean changesSoa() {
    return zone.map(
            it -> !it.soa().equals(file.soa()) || Serial.of(file.serial()).isAfter(it.serial()))
        .orElse(true);
  }

  /// The counts, and the first changes. Those that can do the most harm are listed first.
  Map<String, ?> json() {
    Map<String, Object> json = new HashMap<>();
    long added = changed.stream().filter(Name::isNew).count();
    json.put("isAny", isAny());
    json.put("changesSoa", changesSoa());
    zone.ifPresent(it -> json.put("liveSoa", SoaMessages.message(it.soa())));
    json.put("added", added);
    json.put("replaced", changed.size() - added);
    json.put("unchanged", names.size() - changed.size());
    // The console of release 0.5.0 reads this key, and may still be open during an upgrade.
    json.put("losePolicy", changed.stream().filter(Name::hasPolicy).count());
    json.put(
        "changes",
        changed.stream()
            .sorted(Comparator.comparing((Name it) -> !it.hasPolicy()).thenComparing(Name::isNew))
            .limit(NAMES_LISTED)
            .map(this::change)
            .toList());
    return json;
  }

  private Map<String, ?> change(Name name) {
    return Map.of(
        "before",
        name.live()
            .map(it ->
                EndpointMessages.with(
                    EndpointMessages.live(file.apex(), name.owner(), it.live()),
                    it.live().definition()))
            .orElseGet(() -> EndpointMessages.name(file.apex(), name.owner())),
        "after",
        EndpointMessages.planned(name.owner(), name.inFile()));
  }
}
