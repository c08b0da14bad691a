package dev.holdfast.chaos.judge.order;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.history.Refusal;
import dev.holdfast.chaos.history.RequestedChange;
import dev.holdfast.chaos.history.StagedChunk;
import dev.holdfast.protocol.state.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The operations of a history by name. All attempts of one change are one operation; a change of
/// several names is one at each.
///
/// @param byName operations of names that can be checked
/// @param passedOver names with a change that its request does not show in full
/// @param withoutNames changes whose names are unknown
record NameOperations(
    SortedMap<String, List<NameOperation>> byName,
    Set<String> passedOver,
    List<Change> withoutNames) {

  private static final Set<String> OF_WHOLE_ZONES = Set.of("DeleteZone", "ImportZone");

  static NameOperations of(History history) {
    NameOperations all = new NameOperations(new TreeMap<>(), new HashSet<>(), new ArrayList<>());
    Map<Long, SortedMap<String, SortedMap<String, String>>> plans = new HashMap<>();
    for (StagedChunk chunk : history.all(StagedChunk.class)) {
      for (Endpoint endpoint : chunk.endpoints()) {
        plans
            .computeIfAbsent(chunk.generation(), _ -> new TreeMap<>())
            .put(endpoint.name(), endpoint.sets());
      }
    }
    tries(history).forEach(tries -> all.add(tries, plans));
    history.all(Read.class).forEach(all::add);
    zonesChangedUnseen(history)
        .forEach(zone ->
            all.byName.keySet().stream()
                .filter(name -> name.equals(zone) || name.endsWith("." + zone))
                .forEach(all.passedOver::add));
    all.byName.keySet().removeAll(all.passedOver);
    return all;
  }

  private static Set<String> zonesChangedUnseen(History history) {
    Set<String> zones = new HashSet<>();
    for (Change change : history.all(Change.class)) {
      for (RequestedChange requestedChange : change.requestedChanges()) {
        if (requestedChange instanceof RequestedChange.OthersIn(String zone)) {
          zones.add(zone);
        }
      }
    }
    return zones;
  }

  /// The attempts that may have had an effect, grouped by request.
  private static Collection<List<Change>> tries(History history) {
    Map<String, List<Change>> byRequest = new LinkedHashMap<>();
    for (Change change : history.all(Change.class)) {
      if (isOfItsRequest(change)) {
        String key =
            change.request().isEmpty() ? "without id " + byRequest.size() : change.request();
        byRequest.computeIfAbsent(key, _ -> new ArrayList<>()).add(change);
      }
    }
    return byRequest.values();
  }

  /// Whether the request itself was carried out or judged. A caller that uses the id of another
  /// one's request learns nothing of it.
  private static boolean isOfItsRequest(Change change) {
    return switch (change.outcome()) {
      case Outcome.TurnedAway _ -> false;
      case Outcome.Refused refused ->
          refused.refusals().stream().noneMatch(it -> it.rule().equals(Rule.REQUEST_ID_REUSED));
      case Outcome.Acknowledged _, Outcome.Unknown _ -> true;
    };
  }

  private void add(Read read) {
    if (read.consistency() == Read.Consistency.LINEARIZABLE
        && read.result() instanceof Read.View view) {
      for (Endpoint endpoint : view.endpoints()) {
        add(
            endpoint.name(),
            new NameOperation(
                read.span().invoked(),
                read.span().returned(),
                true,
                new NameStep.Saw(endpoint),
                "%s %s: reads %s".formatted(read.span(), read.session(), endpoint)));
      }
    }
  }

  private void add(String name, NameOperation operation) {
    byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(operation);
  }

  private void add(
      List<Change> tries, Map<Long, SortedMap<String, SortedMap<String, String>>> plans) {
    Change attempt =
        tries.stream()
            .filter(change -> !(change.outcome() instanceof Outcome.Unknown))
            .findFirst()
            .orElse(tries.getFirst());
    Duration invoked =
        tries.stream().map(change -> change.span().invoked()).min(Duration::compareTo).get();
    Map<String, List<RequestedChange>> byName = new LinkedHashMap<>();
    for (RequestedChange requestedChange : attempt.requestedChanges()) {
      switch (requestedChange) {
        case RequestedChange.Put put -> of(byName, put.name()).add(put);
        case RequestedChange.Delete delete -> of(byName, delete.name()).add(delete);
        case RequestedChange.ExpectGeneration expected -> of(byName, expected.name()).add(expected);
        case RequestedChange.ExpectPresent expected -> of(byName, expected.name()).add(expected);
        case RequestedChange.Other other -> passOver(attempt, other.name());
        case RequestedChange.OthersIn _ -> {}
        case RequestedChange.Enact enact -> enacted(attempt, invoked, enact, plans);
      }
    }
    if (attempt.call().equals("RollBack") && attempt.requestedChanges().isEmpty()) {
      withoutNames.add(attempt);
    }
    byName.forEach((name, requestedChanges) -> wrote(attempt, invoked, name, requestedChanges));
  }

  private static List<RequestedChange> of(Map<String, List<RequestedChange>> byName, String name) {
    return byName.computeIfAbsent(name, _ -> new ArrayList<>());
  }

  private void passOver(Change change, String name) {
    passedOver.add(name);
    if (OF_WHOLE_ZONES.contains(change.call())) {
      withoutNames.add(change);
    }
  }

  private void wrote(
      Change attempt, Duration invoked, String name, List<RequestedChange> requestedChanges) {
    boolean changes =
        requestedChanges.stream()
            .anyMatch(requestedChange ->
                requestedChange instanceof RequestedChange.Put
                    || requestedChange instanceof RequestedChange.Delete);
    switch (attempt.outcome()) {
      case Outcome.Acknowledged outcome ->
          add(
              name,
              attempt,
              invoked,
              new NameStep.Wrote(
                  requestedChanges,
                  OptionalLong.of(outcome.figures().getOrDefault("generation", 0L))));
      case Outcome.Refused outcome -> {
        if (isRefused(outcome.refusals(), Rule.PRECONDITION, name)) {
          add(name, attempt, invoked, new NameStep.WasUnmet(requestedChanges));
        }
      }
      case Outcome.Unknown _ -> {
        if (changes) {
          addUnknown(
              name, attempt, invoked, new NameStep.Wrote(requestedChanges, OptionalLong.empty()));
        }
      }
      case Outcome.TurnedAway _ -> {}
    }
  }

  private void enacted(
      Change attempt,
      Duration invoked,
      RequestedChange.Enact enact,
      Map<Long, SortedMap<String, SortedMap<String, String>>> plans) {
    SortedMap<String, SortedMap<String, String>> plan = plans.get(enact.generation());
    if (plan == null) {
      withoutNames.add(attempt);
      return;
    }
    for (String name : enact.names().isEmpty() ? plan.keySet() : enact.names()) {
      SortedMap<String, String> sets = plan.get(name);
      if (sets != null) {
        enacted(attempt, invoked, name, new NameStep.Enacted(enact.generation(), sets));
      }
    }
  }

  private void enacted(Change attempt, Duration invoked, String name, NameStep.Enacted step) {
    switch (attempt.outcome()) {
      case Outcome.Acknowledged outcome -> {
        if (isRefused(outcome.refused(), Rule.STALE_GENERATION, name)) {
          add(name, attempt, invoked, new NameStep.WasLate(step.generation()));
        } else if (outcome.refused().stream().noneMatch(it -> it.subject().equals(name))) {
          add(name, attempt, invoked, step);
        }
      }
      case Outcome.Refused outcome -> {
        if (isRefused(outcome.refusals(), Rule.STALE_GENERATION, name)) {
          add(name, attempt, invoked, new NameStep.WasLate(step.generation()));
        }
      }
      case Outcome.Unknown _ -> addUnknown(name, attempt, invoked, step);
      case Outcome.TurnedAway _ -> {}
    }
  }

  private static boolean isRefused(List<Refusal> refusals, String rule, String name) {
    return refusals.contains(new Refusal(rule, name));
  }

  private void add(String name, Change attempt, Duration invoked, NameStep step) {
    add(
        name,
        new NameOperation(invoked, attempt.span().returned(), true, step, attempt.toString()));
  }

  private void addUnknown(String name, Change attempt, Duration invoked, NameStep step) {
    add(
        name,
        new NameOperation(invoked, attempt.span().returned(), false, step, attempt.toString()));
  }
}
