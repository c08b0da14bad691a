package dev.holdfast.protocol.refresh;

import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.verdicts.Voting;
import dev.holdfast.protocol.write.AffectedAliases;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Refresh, and the step in which each ALIAS follows a change of its target.
public final class Refreshes {
  /// Enough for `max-removal` to take a large pool down in steps.
  private static final int PREVIEW_ROUNDS = 100;

  /// How many ALIAS records follow a change in its own step. [AnswerIndex] finds the others.
  public static final int ALIASES_AT_ONCE = 100;

  private Refreshes() {}

  /// Only a refresh without names removes expired drains. The leader sends it last, so that the
  /// histories of all names before it can give the expiry as their cause.
  public static Transition refresh(State state, Command.Refresh command) {
    if (!command.unusedChecks().isEmpty()) {
      return Transition.of(
          Voting.forgetting(state, command.unusedChecks()),
          new Outcome.Refreshed(0, List.of(), List.of(), List.of()));
    }
    if (command.names().isEmpty()) {
      List<Long> expired =
          state.drains().byId().values().stream()
              .filter(it -> it.isExpired(state.clock()))
              .map(Drain::id)
              .toList();
      return Transition.of(
          expired.isEmpty() ? state : state.with(state.drains().withoutExpired(state.clock())),
          new Outcome.Refreshed(0, List.of(), expired, List.of(Change.Cause.DRAIN_EXPIRY)));
    }
    LiveWriter.Result written = write(state, command.names());
    List<String> reasons =
        changes(written.events())
            .map(it -> it.endpoint().live().change().reason())
            .distinct()
            .limit(AuditEntry.SPELLED_OUT)
            .toList();
    List<Change.Cause> causes =
        changes(written.events())
            .flatMap(it -> it.endpoint().live().change().cause().stream())
            .distinct()
            .toList();
    return new Transition(
        written.state(),
        new Outcome.Refreshed(written.enacted(), reasons, List.of(), causes),
        written.events());
  }

  private static LiveWriter.Result write(State state, Collection<DomainName> owners) {
    AnswerWriter writer = new AnswerWriter(state);
    NameLookup names = new NameLookup(state.zones());
    owners.forEach(owner -> writer.refresh(names.at(owner)));
    return writer.conclude();
  }

  /// `done` with the answers of the ALIAS records that lead to the names which it has changed.
  public static Transition withAliases(State before, Transition done) {
    Zones zones = done.state().zones();
    if (zones.aliases().followers() == 0 || zones == before.zones()) {
      return done;
    }
    NameLookup names = new NameLookup(before.zones());
    List<DomainName> followers =
        followers(
                before.zones(),
                zones,
                changes(done.events())
                    .map(it -> new EndpointUpdate(names.at(it.owner()), it.endpoint()))
                    .toList())
            .filter(owner -> !zones.at(owner).definition().aliases().isEmpty())
            .limit(before.has(Feature.FAIL_OVER_ROOM) ? ALIASES_AT_ONCE : Long.MAX_VALUE)
            .toList();
    Transition all = done;
    for (int link = 0; link < Aliases.MAX_CHAIN && !followers.isEmpty(); link++) {
      LiveWriter.Result written = write(all.state(), followers);
      if (written.enacted() == 0) {
        break;
      }
      all = new Transition(written.state(), all.outcome(), joined(all.events(), written.events()));
    }
    return all;
  }

  /// The names whose definitions lead to one of the changed endpoints.
  static Stream<DomainName> followers(Zones before, Zones after, List<EndpointUpdate> changes) {
    List<EndpointUpdate> inLastingZones =
        before.apexes() == after.apexes()
            ? changes
            : changes.stream()
                .filter(it -> it.before().zone().map(Zone::name).flatMap(after::find).isPresent())
                .toList();
    NameLookup names = new NameLookup(after);
    return new AffectedAliases(before, after)
        .to(inLastingZones).stream().filter(owner -> names.at(owner).definition().hasTargets());
  }

  /// A revision has one event for each endpoint, which shows it as it is stored.
  private static List<Event> joined(List<Event> earlier, List<Event> later) {
    Map<DomainName, DomainName> zones =
        changes(later)
            .collect(Collectors.toMap(Event.EndpointChanged::owner, Event.EndpointChanged::zone));
    return Stream.concat(
            earlier.stream()
                .filter(event ->
                    !(event instanceof Event.EndpointChanged it
                        && it.zone().equals(zones.get(it.owner())))),
            later.stream())
        .toList();
  }

  private static Stream<Event.EndpointChanged> changes(List<Event> events) {
    return events.stream()
        .filter(Event.EndpointChanged.class::isInstance)
        .map(Event.EndpointChanged.class::cast);
  }

  /// The state once these names have followed the facts of `state` as far as they may at `now`.
  public static State preview(State state, List<DomainName> names, Instant now) {
    State settled = state.at(now);
    for (int round = 0; round < PREVIEW_ROUNDS && !names.isEmpty(); round++) {
      State next = withAliases(settled, refresh(settled, new Command.Refresh(names))).state();
      if (next == settled) {
        break;
      }
      settled = next;
    }
    return settled;
  }
}
