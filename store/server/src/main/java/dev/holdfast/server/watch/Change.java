package dev.holdfast.server.watch;

import dev.holdfast.endpoint.Live;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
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
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.replica.Replica;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.server.translation.plan.PlanMessages;
import dev.holdfast.v1.PlanEvent;
import dev.holdfast.zone.Zone;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.stream.Stream;

/// What one revision changed, as far as watches report it.
///
/// Changes are kept after the store has dropped the old values. So this holds no reference to a
/// plan (which has its contents), an endpoint (which has its history) or a zone.
///
/// @param endpoints the endpoints that got new contents
/// @param gone the endpoints that were removed with their zone
/// @param plans the events of plans
/// @param rules whether freezes or guards have changed, a rollout has made room, an override for
///   enactors was granted, or a check has its first result
public record Change(
    long revision, List<Enacted> endpoints, List<Gone> gone, List<PlanEvent> plans, boolean rules) {

  /// An endpoint counts as one more entry for each KiB of its contents.
  private static final int BYTES_PER_ENTRY = 1 << 10;

  /// Histories keep the contents of edits anyway. The answers of earlier failovers stay in memory
  /// only for watches, so they count for more.
  private static final int BYTES_PER_FAILOVER_ENTRY = 1 << 7;

  public record Enacted(DomainName zone, DomainName owner, Live live) {

    /// @param previous the contents of the endpoint before this one in its change
    private long entries(RecordSets previous) {
      if (live.change().isRefresh()) {
        return live.contents() == previous
            ? 1
            : 1 + PlanContents.octets(owner, live.contents()) / BYTES_PER_FAILOVER_ENTRY;
      }
      // Packed contents are smaller than that.
      return live.contents().isPacked()
          ? 1
          : 1 + PlanContents.octets(owner, live.contents()) / BYTES_PER_ENTRY;
    }
  }

  /// @param generation the generation that was live when the zone was deleted
  public record Gone(DomainName zone, DomainName owner, long generation) {}

  static Change of(Replica.Step step) {
    if (step.events().size() == 1
        && step.events().getFirst()
            instanceof Event.EndpointChanged(var zone, var owner, var endpoint)) {
      // Most changes are of this kind, and every node keeps very many of them.
      List<Enacted> one = List.of(new Enacted(zone, owner, endpoint.live()));
      List<PlanEvent> plan = enacted(step, one).map(List::of).orElse(List.of());
      return new Change(step.after().revision(), one, List.of(), plan, false);
    }
    List<Enacted> endpoints = new EnactedEndpoints(step.events());
    List<Gone> gone = new ArrayList<>();
    List<PlanEvent> plans = new ArrayList<>();
    for (Event event : step.events()) {
      switch (event) {
        case Event.EndpointChanged _ -> {
          // See EnactedEndpoints.
        }
        case Event.PlanChanged(Plan plan) -> plans.add(PlanMessages.event(kind(plan), plan));
        case Event.ZoneRemoved(DomainName name) ->
            step.before().zones().find(name).stream().flatMap(Change::answering).forEach(gone::add);
        case Event.ZoneChanged _ -> {
          // SOA fields and serials are not watched.
        }
      }
    }
    enacted(step, endpoints).ifPresent(plans::add);
    return new Change(step.after().revision(), endpoints, gone, plans, changesRules(step));
  }

  /// Finds a change of rules in the delta, because such commands produce no events.
  private static boolean changesRules(Replica.Step step) {
    return step.events().isEmpty()
        && step.delta().changes().stream().anyMatch(it -> changesRules(it, step.before()));
  }

  private static boolean changesRules(StateChange change, State before) {
    return switch (change) {
      case FreezesChanged _, GuardsChanged _, SigningChanged _, OptionsChanged _ -> true;
      case RollOutChanged it ->
          it.before().settings() != it.after().settings() || opensStage(it.before(), it.after());
      case OverridesChanged it ->
          it.began().stream()
              .anyMatch(one -> one.id() > before.lastOverride() && one.forEnactors());
      // Sealed plans may wait for the first result of a check.
      case HealthChanged it ->
          it.changesReports()
              && it.after().plans().sealedNewestFirst().stream()
                  .anyMatch(Plan.Sealed::statesDefinitions)
              && it.bringsFirstResult();
      case ZoneCreated _,
          ZoneDeleted _,
          NamesWritten _,
          SoaChanged _,
          FloorsChanged _,
          UsageCounted _,
          RulesChanged _,
          PlansChanged _,
          DrainsChanged _,
          RolesChanged _,
          TokensChanged _,
          PlannersChanged _,
          SourcesChanged _,
          RejectionsChanged _,
          ProvidersChanged _,
          CommandsRecorded _,
          ClockMoved _ ->
          false;
    };
  }

  /// Whether a rollout has passed a stage or was resumed, so that plans can go on.
  private static boolean opensStage(Zone before, Zone after) {
    if (before.rollOut().isEmpty() || after.rollOut().isEmpty()) {
      return false;
    }
    RollOut was = before.rollOut().get();
    RollOut is = after.rollOut().get();
    return was.phase() != is.phase() || was.stage().opened() != is.stage().opened();
  }

  private static PlanEvent.Kind kind(Plan plan) {
    return switch (plan) {
      case Plan.Open _ -> PlanEvent.Kind.KIND_OPENED;
      case Plan.Sealed _ -> PlanEvent.Kind.KIND_SEALED;
      case Plan.Cleaned _ -> PlanEvent.Kind.KIND_CLEANED;
    };
  }

  private static Stream<Gone> answering(Zone zone) {
    return zone.endpoints().entrySet().stream()
        .filter(entry -> !entry.getValue().isRetired())
        .map(entry -> new Gone(zone.name(), entry.getKey(), entry.getValue().live().generation()));
  }

  /// A command gives all endpoints that it edits one fence: the generation of the enacted plan, or
  /// a new one for a direct write. A refresh keeps the fence of an earlier plan, and enacts
  /// nothing.
  private static Optional<PlanEvent> enacted(Replica.Step step, List<Enacted> endpoints) {
    long fence = 0;
    int edited = 0;
    for (int i = 0; i < endpoints.size(); i++) {
      Live live = endpoints.get(i).live();
      if (!live.change().isRefresh()) {
        fence = live.fence();
        edited++;
      }
    }
    int count = edited;
    return step.after()
        .plans()
        .find(fence)
        .map(plan ->
            PlanMessages.event(PlanEvent.Kind.KIND_ENACTED, plan).toBuilder()
                .setEnactedCount(count)
                .build());
  }

  boolean isEmpty() {
    return endpoints.isEmpty() && gone.isEmpty() && plans.isEmpty() && !rules;
  }

  /// The size of the change, for the limit on kept changes.
  long entries() {
    long entries = gone.size() + plans.size() + (rules ? 1 : 0);
    RecordSets previous = RecordSets.NONE;
    for (int i = 0; i < endpoints.size(); i++) {
      Enacted endpoint = endpoints.get(i);
      entries += endpoint.entries(previous);
      previous = endpoint.live().contents();
    }
    return entries;
  }

  /// A compact list of the endpoints that one change gave new contents. The last change is kept
  /// whatever its size, so this list stores only three references for each endpoint, and creates
  /// its elements on demand.
  private static final class EnactedEndpoints extends AbstractList<Change.Enacted>
      implements RandomAccess {

    private final DomainName[] zones;
    private final DomainName[] owners;
    private final Live[] lives;

    EnactedEndpoints(List<Event> events) {
      int size = 0;
      for (Event event : events) {
        size += event instanceof Event.EndpointChanged ? 1 : 0;
      }
      zones = new DomainName[size];
      owners = new DomainName[size];
      lives = new Live[size];
      int next = 0;
      for (Event event : events) {
        if (event instanceof Event.EndpointChanged(var zone, var owner, var endpoint)) {
          zones[next] = zone;
          owners[next] = owner;
          lives[next] = endpoint.live();
          next++;
        }
      }
    }

    @Override
    public Change.Enacted get(int index) {
      return new Change.Enacted(zones[index], owners[index], lives[index]);
    }

    @Override
    public int size() {
      return lives.length;
    }
  }
}
