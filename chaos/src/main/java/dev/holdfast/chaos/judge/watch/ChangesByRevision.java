package dev.holdfast.chaos.judge.watch;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.Position;
import dev.holdfast.chaos.judge.HistoryText;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.Replay;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// The changes of each revision of the log, as a watch of all zones would receive them.
final class ChangesByRevision implements Replay.Audience {

  private final Set<Long> wanted;
  private final NavigableMap<Long, List<Entry>> byRevision = new TreeMap<>();
  private final Map<Long, List<Entry>> stateAt = new HashMap<>();

  /// @param wanted revisions whose whole state will be asked for
  private ChangesByRevision(Set<Long> wanted) {
    this.wanted = wanted;
  }

  /// An endpoint after a change.
  record Entry(String zone, Endpoint endpoint, boolean isRefresh) {}

  static ChangesByRevision of(CommittedLog log, Set<Long> wanted) {
    ChangesByRevision changeIndex = new ChangesByRevision(wanted);
    changeIndex.keep(log.start().state());
    Replay.of(log, changeIndex);
    return changeIndex;
  }

  @Override
  public void carriedOut(Position at, Request request, State before, Step step) {
    List<Entry> changed = new ArrayList<>();
    for (Event event : step.events()) {
      switch (event) {
        case Event.EndpointChanged one ->
            changed.add(
                new Entry(
                    one.zone().toString(),
                    HistoryText.endpoint(one.owner(), one.endpoint().live()),
                    one.endpoint().live().change().isRefresh()));
        case Event.ZoneRemoved gone ->
            before
                .zones()
                .find(gone.zone())
                .ifPresent(zone -> changed.addAll(removed(zone, step.state().revision())));
        case Event.PlanChanged _, Event.ZoneChanged _ -> {
          // Watches of record sets do not receive this change.
        }
      }
    }
    if (!changed.isEmpty()) {
      byRevision.put(step.state().revision(), changed);
    }
    keep(step.state());
  }

  private static List<Entry> removed(Zone zone, long revision) {
    return zone.endpoints().entrySet().stream()
        .filter(entry -> !entry.getValue().isRetired())
        .map(entry ->
            new Entry(
                zone.name().toString(),
                new Endpoint(
                    entry.getKey().toString(),
                    entry.getValue().live().generation(),
                    revision,
                    Collections.emptySortedMap()),
                false))
        .toList();
  }

  private void keep(State state) {
    if (!wanted.contains(state.revision()) || stateAt.containsKey(state.revision())) {
      return;
    }
    List<Entry> all = new ArrayList<>();
    for (Zone zone : state.zones().all()) {
      zone.endpoints().entrySet().stream()
          .filter(entry -> !entry.getValue().isRetired())
          .map(entry ->
              new Entry(
                  zone.name().toString(),
                  HistoryText.endpoint(entry.getKey(), entry.getValue().live()),
                  false))
          .forEach(all::add);
    }
    stateAt.put(state.revision(), all);
  }

  /// The changes of these revisions, in order.
  NavigableMap<Long, List<Entry>> between(long after, long upTo) {
    return after >= upTo
        ? Collections.emptyNavigableMap()
        : byRevision.subMap(after, false, upTo, true);
  }

  List<Entry> at(long revision) {
    return byRevision.getOrDefault(revision, List.of());
  }

  /// All endpoints with records at one of the wanted revisions.
  List<Entry> stateAt(long revision) {
    return stateAt.getOrDefault(revision, List.of());
  }
}
