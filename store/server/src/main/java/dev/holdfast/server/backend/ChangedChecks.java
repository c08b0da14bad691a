package dev.holdfast.server.backend;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.backend.Votes;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.delta.HealthChanged;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateChange.ClockMoved;
import dev.holdfast.protocol.delta.StateChange.CommandsRecorded;
import dev.holdfast.protocol.delta.StateChange.DrainsChanged;
import dev.holdfast.protocol.delta.StateChange.FreezesChanged;
import dev.holdfast.protocol.delta.StateChange.OverridesChanged;
import dev.holdfast.protocol.delta.StateChange.PlannersChanged;
import dev.holdfast.protocol.delta.StateChange.PlansChanged;
import dev.holdfast.protocol.delta.StateChange.ProvidersChanged;
import dev.holdfast.protocol.delta.StateChange.RejectionsChanged;
import dev.holdfast.protocol.delta.StateChange.RolesChanged;
import dev.holdfast.protocol.delta.StateChange.RulesChanged;
import dev.holdfast.protocol.delta.StateChange.SourcesChanged;
import dev.holdfast.protocol.delta.StateChange.TokensChanged;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.verdicts.ReporterRoles;
import dev.holdfast.server.translation.health.BackendVerdicts;
import dev.holdfast.v1.AgreedBackend;
import dev.holdfast.v1.AgreedHealth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Remembers which health checks had their reports or votes changed at recent revisions, so that a
/// planner reads only those. This is not part of the replicated state. A node that lacks the
/// changes since a planner's position returns the planner's whole report instead, in pages.
final class ChangedChecks {

  /// A response ends after the revision or the check with which it reaches this size.
  private static final int RESPONSE_CHARACTERS = 256 << 10;

  /// The changes of one revision are never divided among responses. So a revision with more changes
  /// than this is not kept.
  private static final int REVISION_CHARACTERS = 512 << 10;

  private static final int KEPT_CHARACTERS = 16 << 20;

  /// The overhead that is counted for each check besides its text.
  private static final int PER_CHECK = 16;

  /// Stands for the planner where votes have changed without a report, as by a change of roles.
  private static final String NO_PLANNER = "";

  private final NavigableMap<Long, Changed> byRevision = new TreeMap<>();
  private long characters;
  private Optional<State> last = Optional.empty();

  /// All changes after this revision are kept.
  private long keptAfter;

  private record Changed(Map<String, List<String>> byPlanner, long characters) {}

  /// How far a planner has read.
  ///
  /// @param revision the revision up to which it has all changes
  /// @param listedUpTo while the whole report is being listed, the last check that it has received
  record Position(long revision, Optional<String> listedUpTo) {

    /// Parses a position, or returns empty if `text` is empty.
    static Optional<Position> parse(String text) {
      if (text.isEmpty()) {
        return Optional.empty();
      }
      String[] parts = text.split(":", 2);
      try {
        return Optional.of(
            new Position(
                Long.parseLong(parts[0]),
                parts.length == 1 ? Optional.empty() : Optional.of(parts[1])));
      } catch (NumberFormatException _) {
        throw Field.of("position")
            .invalid("is not a position that a node has returned; leave it out");
      }
    }

    String text() {
      return revision + listedUpTo.map(check -> ":" + check).orElse("");
    }
  }

  /// Adds the changes that led to the end of `step`, unless a later state has been added.
  synchronized void advance(StateDelta step) {
    State state = step.after();
    if (last.isPresent() && last.get().revision() >= state.revision()) {
      return;
    }
    Optional<State> before = last;
    last = Optional.of(state);
    if (before.isEmpty()) {
      forgetUpTo(state.revision());
      return;
    }
    StateDelta delta = step.since(before.get());
    boolean mayChangeVoters = false;
    for (StateChange change : delta.changes()) {
      switch (change) {
        case HealthChanged it -> add(it);
        case RolesChanged _, ZoneCreated _, ZoneDeleted _ -> mayChangeVoters = true;
        case NamesWritten _,
            SoaChanged _,
            FloorsChanged _,
            GuardsChanged _,
            SigningChanged _,
            RollOutChanged _,
            OptionsChanged _,
            UsageCounted _,
            RulesChanged _,
            PlansChanged _,
            FreezesChanged _,
            OverridesChanged _,
            DrainsChanged _,
            TokensChanged _,
            PlannersChanged _,
            SourcesChanged _,
            RejectionsChanged _,
            ProvidersChanged _,
            CommandsRecorded _,
            ClockMoved _ -> {
          // They change no report and no vote.
        }
      }
    }
    if (mayChangeVoters && hasOtherVoters(delta.before(), state)) {
      forgetUpTo(state.revision());
    }
  }

  /// Adds the changes that led to `state`, for a reader that has it before the listeners do.
  void advance(State state) {
    advance(StateDelta.between(state, state));
  }

  /// Whether the set of callers whose votes count has changed. That does not matter if all planners
  /// have one caller, because the votes of a planner's own caller always count.
  private static boolean hasOtherVoters(State before, State after) {
    return !ReporterRoles.of(before).equals(ReporterRoles.of(after))
        && after.backends().byPlanner().keySet().stream()
                .map(key -> Reporter.of(key).caller())
                .distinct()
                .count()
            > 1;
  }

  private void add(HealthChanged change) {
    State before = change.before();
    State after = change.after();
    Map<String, List<String>> byPlanner = new HashMap<>();
    change.forEachResult(
        (planner, check) -> byPlanner.computeIfAbsent(planner, _ -> new ArrayList<>()).add(check));
    Set<String> reported = new HashSet<>();
    byPlanner.values().forEach(reported::addAll);
    change.forEachBallot(check -> {
      if (!reported.contains(check)) {
        byPlanner.computeIfAbsent(NO_PLANNER, _ -> new ArrayList<>()).add(check);
      }
    });
    long size =
        byPlanner.values().stream().flatMap(List::stream).mapToLong(ChangedChecks::size).sum();
    // If a snapshot has skipped revisions, another node may have shown a vote that came and went.
    if (size > REVISION_CHARACTERS || after.revision() > before.revision() + 1) {
      forgetUpTo(after.revision());
    } else if (size > 0) {
      // The map and lists of a small change take more heap than its checks.
      Changed changed = new Changed(byPlanner, size + 16 * PER_CHECK);
      byRevision.put(after.revision(), changed);
      characters += changed.characters();
      while (characters > KEPT_CHARACTERS) {
        forgetUpTo(byRevision.firstKey());
      }
    }
  }

  private static long size(String check) {
    return check.length() + PER_CHECK;
  }

  private void forgetUpTo(long revision) {
    keptAfter = revision;
    while (!byRevision.isEmpty() && byRevision.firstKey() <= revision) {
      characters -= byRevision.pollFirstEntry().getValue().characters();
    }
  }

  /// The first changes after `from`, up to `state`; empty if some of them are not kept.
  private synchronized Optional<NavigableMap<Long, Changed>> after(long from, State state) {
    advance(state);
    if (from < keptAfter || from > state.revision()) {
      return Optional.empty();
    }
    NavigableMap<Long, Changed> first = new TreeMap<>();
    long size = 0;
    for (var entry : byRevision.subMap(from, false, state.revision(), true).entrySet()) {
      if (size >= RESPONSE_CHARACTERS) {
        return Optional.of(first);
      }
      first.put(entry.getKey(), entry.getValue());
      size += entry.getValue().characters();
    }
    first.putIfAbsent(state.revision(), new Changed(Map.of(), 0));
    return Optional.of(first);
  }

  /// What has changed for a planner since `position`.
  ///
  /// @param reporter the planner's key
  AgreedHealth read(State state, Instant now, String reporter, Optional<Position> position) {
    Page page = new Page(state, reporter);
    Optional<NavigableMap<Long, Changed>> changes =
        position.flatMap(from -> after(from.revision(), state));
    changes.ifPresent(all -> all.values().forEach(page::add));
    long revision = changes.map(NavigableMap::lastKey).orElse(state.revision());
    Optional<String> listed = changes.isPresent() ? position.get().listedUpTo() : Optional.of("");
    Position next = new Position(revision, listed.flatMap(page::listAfter));
    return page.message
        .setPosition(next.text())
        .setFromStart(changes.isEmpty())
        .setMore(revision < state.revision() || next.listedUpTo().isPresent())
        .setExpiredReports(state.backends().withoutExpired(now) != state.backends())
        .build();
  }

  /// One response.
  private static final class Page {
    final AgreedHealth.Builder message = AgreedHealth.newBuilder();
    private final String reporter;
    private final BackendVerdicts health;
    private final Verdicts verdicts;
    private final SortedTable<String, CheckResult> own;
    private final Set<String> added = new HashSet<>();
    private long characters;

    Page(State state, String reporter) {
      this.reporter = reporter;
      this.health = new BackendVerdicts(state, state.clock());
      this.verdicts = state.verdicts();
      this.own = state.backends().withoutExpired(state.clock()).resultsOf(reporter);
    }

    void add(Changed changed) {
      changed
          .byPlanner()
          .forEach((planner, checks) -> {
            for (String check : checks) {
              if (own.containsKey(check)) {
                add(check);
              } else if (planner.equals(reporter) && added.add(check)) {
                message.addRemoved(check);
                characters += size(check);
              }
            }
          });
    }

    private void add(String check) {
      if (added.add(check)) {
        Votes votes = health.agreed(check, reporter);
        message.addBackends(
            AgreedBackend.newBuilder()
                .setCheck(check)
                .setDown(votes.isDown())
                .setWeight(votes.weight())
                .setReportedDown(own.get(check).isDown())
                .setNotCounted(!verdicts.counts(reporter, check, own.get(check))));
        characters += size(check);
      }
    }

    /// Fills the response with the checks of the report after `first`.
    ///
    /// @return the last one, if more are left
    Optional<String> listAfter(String first) {
      String listed = first;
      for (String check : own.tailMap(first, false).keySet()) {
        if (characters >= RESPONSE_CHARACTERS) {
          return Optional.of(listed);
        }
        add(check);
        listed = check;
      }
      return Optional.empty();
    }
  }
}
