package dev.holdfast.server.drift;

import dev.holdfast.contract.Limits;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.protocol.Command;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Refusal;
import dev.holdfast.protocol.Request;
import dev.holdfast.protocol.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.WaitingNames.Waiting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Dry runs of waiting plans, in the slices that an enactor with default options writes. A slice is
/// tried when one of its names is first asked for, and only once.
final class PlanTrials {
  private static final int SLICE = Limits.NAMES_PER_CALL;

  private record Slice(long generation, int number) {}

  /// @param bySubject the first refusal of each name
  /// @param whole the refusals of the whole slice, each because of one zone
  private record Refused(Map<String, Refusal> bySubject, List<Refusal> whole) {}

  private final State state;
  private final Instant now;
  private final Map<Long, List<DomainName>> owners = new HashMap<>();
  private final Map<Slice, Refused> tried = new HashMap<>();
  private int triedNames;

  PlanTrials(State state, Instant now) {
    this.state = state.withoutAccess();
    this.now = now;
  }

  /// Adds a name to its plan's slices. The names of a plan are added in their order.
  void add(Waiting waiting) {
    owners
        .computeIfAbsent(waiting.plan().generation(), _ -> new ArrayList<>())
        .add(waiting.owner());
  }

  /// How many names all dry runs so far have had.
  int triedNames() {
    return triedNames;
  }

  /// Whether [#refusal] needs no further dry run.
  boolean hasTried(Waiting waiting) {
    return tried.containsKey(sliceOf(waiting));
  }

  /// The refusal that keeps the plan from going live at this name: its own, or else one of the
  /// whole slice, that of its own zone first.
  Optional<Refusal> refusal(Waiting waiting) {
    Refused refused = tried.computeIfAbsent(sliceOf(waiting), this::dryRun);
    String apex = waiting.name().zone().map(zone -> zone.name().toString()).orElse("");
    return Optional.ofNullable(refused.bySubject().get(waiting.owner().toString()))
        .or(() -> refused.whole().stream().filter(one -> one.subject().equals(apex)).findFirst())
        .or(() -> refused.whole().stream().findFirst());
  }

  private Slice sliceOf(Waiting waiting) {
    long generation = waiting.plan().generation();
    return new Slice(
        generation, Collections.binarySearch(owners.get(generation), waiting.owner()) / SLICE);
  }

  private Refused dryRun(Slice slice) {
    List<DomainName> all = owners.get(slice.generation());
    int from = slice.number() * SLICE;
    List<DomainName> names = all.subList(from, Math.min(all.size(), from + SLICE));
    triedNames += names.size();
    Command command =
        new Command.EnactPlan(
            slice.generation(),
            new Command.Scope.Named(names),
            Command.Mode.INDEPENDENT,
            List.of());
    Refused refused = new Refused(new HashMap<>(), new ArrayList<>());
    for (Refusal refusal :
        Protocol.apply(state, Request.of("", command), now).reply().outcome().refusals()) {
      if (refusal.rule().equals(MaxEndpointsChanged.RULE)) {
        refused.whole().add(refusal);
      } else {
        refused.bySubject().putIfAbsent(refusal.subject(), refusal);
      }
    }
    return refused;
  }
}
