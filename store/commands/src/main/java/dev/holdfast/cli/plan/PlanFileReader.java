package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.Delegation;
import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.agents.planfile.PlanSource;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.agents.planfile.PoolMessages;
import dev.holdfast.agents.planner.KeptRecordSets;
import dev.holdfast.cli.console.Console;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.ReadOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Reads plan files, and what they leave as it is live, when it is asked to: after the generation
/// has been drawn.
final class PlanFileReader implements Supplier<Iterable<PlannedEndpoint>> {

  private final HoldfastClient client;
  private final PlanSource source;
  private final List<InetSocketAddress> resolvers;
  private final Console console;
  private Map<DomainName, RecordSets> putBack = Map.of();
  private Optional<PlannedContents> last = Optional.empty();
  private Optional<Set<DomainName>> zones = Optional.empty();

  PlanFileReader(
      HoldfastClient client,
      PlanSource source,
      List<InetSocketAddress> resolvers,
      Console console) {
    this.client = client;
    this.source = source;
    this.resolvers = resolvers;
    this.console = console;
  }

  @Override
  public Iterable<PlannedEndpoint> get() {
    try {
      PlannedContents contents = besideZones(PlanFolder.read(source)).completed(putBack);
      last = Optional.of(contents);
      return PoolMessages.planned(completed(contents));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /// Adds the live record sets that stay, and the addresses of each ALIAS.
  PlannedContents completed(PlannedContents files) {
    return KeptRecordSets.complete(client, files, resolvers, console::note);
  }

  /// Moves the names that lie within other zones of the store to their side of the cut. A caller
  /// that may not list the zones gets this only at the delegations of its files.
  PlannedContents besideZones(PlannedContents files) {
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

  /// Whether `plan`, the last one made of these files, undid a change that the files leave alone.
  /// The next one then puts it back.
  boolean hasUndone(Plan plan) {
    putBack =
        last.flatMap(contents -> KeptRecordSets.undone(client, plan.getGeneration(), contents))
            .orElse(Map.of());
    return !putBack.isEmpty();
  }
}
