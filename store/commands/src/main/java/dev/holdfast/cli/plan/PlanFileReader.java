package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.agents.planner.KeptRecordSets;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlannedEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads plan files, and what they leave as it is live, when it is asked to: after the generation
/// has been drawn.
final class PlanFileReader implements Supplier<Iterable<PlannedEndpoint>> {

  private final HoldfastClient client;
  private final Path place;
  private Map<DomainName, RecordSets> putBack = Map.of();
  private Optional<PlannedContents> last = Optional.empty();

  PlanFileReader(HoldfastClient client, Path place) {
    this.client = client;
    this.place = place;
  }

  @Override
  public Iterable<PlannedEndpoint> get() {
    try {
      PlannedContents contents = PlanFolder.read(place).completed(putBack);
      last = Optional.of(contents);
      return KeptRecordSets.complete(client, contents).messages();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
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
