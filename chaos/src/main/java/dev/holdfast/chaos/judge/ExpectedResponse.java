package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Refusal;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The response that the API must give for an outcome of the protocol.
final class ExpectedResponse {

  private ExpectedResponse() {}

  /// The numbers of the response by name, without zeros.
  static SortedMap<String, Long> figures(Command command, Outcome outcome) {
    SortedMap<String, Long> figures = new TreeMap<>(all(outcome));
    if (outcome instanceof Outcome.PlanOpened
        && command instanceof Command.OpenPlan open
        && open.stated().filter(PlanOrigin::statesDefinitions).isPresent()) {
      figures.put("states_definitions", 1L);
    }
    figures.values().removeIf(value -> value == 0);
    return figures;
  }

  private static Map<String, Long> all(Outcome outcome) {
    return switch (outcome) {
      case Outcome.PlanOpened opened -> Map.of("generation", opened.generation());
      case Outcome.PlanEnacted enacted ->
          Map.of(
              "enacted_count",
              (long) enacted.enacted(),
              "already_live_count",
              (long) enacted.alreadyLive(),
              "refused_count",
              endpoints(enacted.refused()));
      case Outcome.RolledBack back ->
          Map.of(
              "generation",
              back.generation(),
              "rolled_back_count",
              (long) back.endpoints(),
              "frozen",
              back.frozen() ? 1L : 0L);
      case Outcome.RecordSetsPut put ->
          Map.of("generation", put.generation(), "enacted_count", (long) put.endpoints());
      case Outcome.RecordSetsDeleted deleted ->
          Map.of("generation", deleted.generation(), "deleted_count", (long) deleted.recordSets());
      case Outcome.Transacted made ->
          Map.of(
              "comparisons_held",
              made.held() ? 1L : 0L,
              "generation",
              made.generation(),
              "enacted_count",
              (long) made.endpoints());
      case Outcome.EnactmentReported reported ->
          Map.of(
              "reported_count",
              (long) reported.reported(),
              "already_reported_count",
              (long) reported.alreadyReported());
      case Outcome.SourceJoined joined -> Map.of("certain", joined.isCertain() ? 1L : 0L);
      case Outcome.VersionsOffered offered -> Map.of("refused_count", (long) offered.refused());
      case Outcome.SourceForgotten forgotten -> Map.of("zone_count", (long) forgotten.zones());
      case Outcome.Frozen frozen -> Map.of("frozen_count", (long) frozen.subjects());
      case Outcome.Unfrozen unfrozen -> Map.of("unfrozen_count", (long) unfrozen.subjects());
      case Outcome.ZoneCreated created -> Map.of("generation", created.generation());
      case Outcome.ZoneImported loaded -> Map.of("enacted_count", (long) loaded.endpoints());
      case Outcome _ -> Map.of();
    };
  }

  private static long endpoints(List<dev.holdfast.protocol.state.Refusal> refused) {
    return refused.stream().map(dev.holdfast.protocol.state.Refusal::subject).distinct().count();
  }

  /// The refusals of the whole request, or of single endpoints.
  static List<Refusal> refusals(Outcome outcome) {
    return outcome.refusals().stream().map(it -> new Refusal(it.rule(), it.subject())).toList();
  }
}
