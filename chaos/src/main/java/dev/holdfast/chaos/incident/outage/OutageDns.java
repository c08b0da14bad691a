package dev.holdfast.chaos.incident.outage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A DNS store like those of hosting services: zones that accept atomic batches of changes.
///
/// The target of an alias must exist when the alias is written. If it is deleted later, the alias
/// stays and answers without an address.
final class OutageDns {

  private final Map<String, Map<String, OutageEntry>> zones = new HashMap<>();
  private final Optional<OutagePrimary> primary;

  /// @param primary a DNS server that holds the same records, if wanted
  OutageDns(Optional<OutagePrimary> primary) {
    this.primary = primary;
  }

  /// The result of a batch.
  sealed interface BatchResult {
    record Accepted() implements BatchResult {}

    record Rejected(String reason) implements BatchResult {}
  }

  /// Why a batch is rejected; used only inside this class.
  private static final class Unacceptable extends Exception {
    private static final long serialVersionUID = 1L;

    Unacceptable(String reason) {
      super(reason, null, false, false);
    }
  }

  synchronized BatchResult apply(String zone, List<OutageChange> batch) {
    Map<String, OutageEntry> draft = new HashMap<>(zones.getOrDefault(zone, Map.of()));
    try {
      for (OutageChange change : batch) {
        apply(change, draft);
      }
      for (OutageChange change : batch) {
        checkAlias(change, draft);
      }
    } catch (Unacceptable reason) {
      return new BatchResult.Rejected(reason.getMessage());
    }
    Optional<String> refusal = primary.flatMap(server -> server.send(batch));
    if (refusal.isPresent()) {
      return new BatchResult.Rejected(refusal.get());
    }
    zones.put(zone, draft);
    return new BatchResult.Accepted();
  }

  private static void apply(OutageChange change, Map<String, OutageEntry> draft)
      throws Unacceptable {
    switch (change) {
      case OutageChange.Delete(String name, OutageEntry exactly) -> {
        if (!draft.remove(name, exactly)) {
          throw new Unacceptable("%s does not hold what is to be deleted".formatted(name));
        }
      }
      case OutageChange.Create(String name, OutageEntry entry) -> {
        if (draft.putIfAbsent(name, entry) != null) {
          throw new Unacceptable("%s exists already".formatted(name));
        }
      }
      case OutageChange.Upsert(String name, OutageEntry entry) -> draft.put(name, entry);
    }
  }

  private static void checkAlias(OutageChange change, Map<String, OutageEntry> draft)
      throws Unacceptable {
    if (draft.get(change.name()) instanceof OutageEntry.Alias(String target)
        && !(change instanceof OutageChange.Delete)
        && !draft.containsKey(target)) {
      throw new Unacceptable(
          "%s cannot point at %s, which does not exist".formatted(change.name(), target));
    }
  }

  synchronized Optional<OutageEntry> read(String zone, String name) {
    return Optional.ofNullable(zones.getOrDefault(zone, Map.of()).get(name));
  }

  /// The addresses at `name`, the top of a zone; no addresses if its alias has no target.
  ///
  /// @return empty if the name does not exist
  synchronized Optional<List<String>> resolve(String name) {
    Map<String, OutageEntry> zone = zones.getOrDefault(name, Map.of());
    return Optional.ofNullable(zone.get(name)).map(entry -> addresses(entry, zone));
  }

  private static List<String> addresses(OutageEntry entry, Map<String, OutageEntry> zone) {
    return switch (entry) {
      case OutageEntry.Addresses(List<String> addresses) -> addresses;
      case OutageEntry.Alias(String target) ->
          Optional.ofNullable(zone.get(target))
              .map(aimed -> addresses(aimed, zone))
              .orElse(List.of());
      case OutageEntry.Lock _ -> List.of();
    };
  }
}
