package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.Delegation;
import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.agents.planfile.PlanSource;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ReadOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Returns the plan files as they are at each call. It parses them again only if they have changed.
final class PlanFileReader implements Supplier<PlannedContents> {

  private final HoldfastClient client;
  private final PlanSource source;

  private Optional<Set<DomainName>> zones = Optional.empty();

  private Optional<PlanFolder> folder = Optional.empty();
  private PlannedContents contents = PlannedContents.NONE;

  PlanFileReader(HoldfastClient client, PlanSource source) {
    this.client = client;
    this.source = source;
  }

  @Override
  public PlannedContents get() {
    try {
      return read();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  PlannedContents read() throws IOException {
    if (folder.isEmpty() || !folder.get().isUnchanged()) {
      PlanFolder next = PlanFolder.of(source);
      contents = besideZones(next.read());
      folder = Optional.of(next);
    }
    return contents;
  }

  /// Moves the names that lie within other zones of the store to their side of the cut. A caller
  /// that may not list the zones gets this only at the delegations of its files.
  private PlannedContents besideZones(PlannedContents files) {
    zones = zones.or(() -> Optional.of(listZones()));
    return Delegation.besideZones(files, zones.orElseThrow());
  }

  private Set<DomainName> listZones() {
    try {
      return client
          .zones()
          .list(ReadOptions.getDefaultInstance())
          .map(zone -> DomainName.of(zone.getName()))
          .collect(Collectors.toSet());
    } catch (NotPermittedException _) {
      return Set.of();
    }
  }
}
