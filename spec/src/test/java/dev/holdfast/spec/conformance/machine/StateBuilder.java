package dev.holdfast.spec.conformance.machine;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.freeze.ZoneFreeze;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.outside.Claim;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Report;
import dev.holdfast.outside.Targets;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.state.Counters;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.spec.conformance.SpecState;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.FloorsBelow;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.TreePMap;

/// The inverse of [Abstraction]: builds a state from its specified part, without the commands that
/// led there.
record StateBuilder(SpecState seen, InitialState setting) {

  private static final Change CHANGE = new Change("nobody", "built", Numbers.BEGINNING, 1);

  /// The unspecified part is as at the start.
  State state() {
    State start = setting.start();
    Counters counters =
        new Counters(
            start.revision(),
            Numbers.drawnAt(seen.lastGeneration()),
            Numbers.generation(seen.lastGeneration()),
            Numbers.generation(seen.zone().floor()),
            InitialState.idOf(seen.overrides().last()),
            Optional.empty(),
            false);
    return new State(
        start.rules(),
        counters,
        seen.zone().exists() ? Zones.NONE.with(zone()) : Zones.NONE,
        plans(),
        targets(),
        start.backends(),
        freezes(),
        overrides(),
        start.access(),
        start.requests(),
        start.audit(),
        start.planners(),
        start.drains(),
        start.sources(),
        start.verdicts(),
        rejections());
  }

  private Zone zone() {
    Zone first = setting.start().zones().find(Numbers.APEX).orElseThrow();
    long floor = seen.zone().floor() == 0 ? 0 : Numbers.generation(seen.zone().floor());
    Live apex = new Live(floor + 1, first.contents(Numbers.APEX), CHANGE);
    SortedTable<DomainName, Endpoint> endpoints =
        SortedTable.<DomainName, Endpoint>empty().plus(Numbers.APEX, Endpoint.first(apex));
    for (Map.Entry<String, SpecState.Endpoint> entry : seen.endpoints().entrySet()) {
      endpoints = endpoints.plus(Numbers.owner(entry.getKey()), endpoint(entry.getValue()));
    }
    return Zone.of(
        Numbers.APEX, first.soa(), first.serial(), floor, FloorsBelow.NONE, settings(), endpoints);
  }

  private ZoneSettings settings() {
    int limit = seen.settings().historyLimit();
    ZoneSettings settings =
        limit == setting.bounds().history()
            ? ZoneSettings.DEFAULT
            : ZoneSettings.DEFAULT.withHistoryLimit(limit);
    for (Map.Entry<String, Integer> set : seen.settings().leastAddresses().entrySet()) {
      settings =
          set.getKey().equals(SpecState.ZONE)
              ? settings.withGuards(Operations.settings(set.getValue()))
              : settings.withGuardsAt(
                  Numbers.owner(set.getKey()), Operations.settings(set.getValue()));
    }
    return settings;
  }

  private Rejections rejections() {
    Rejections rejections = Rejections.NONE;
    for (SpecState.Rejection it : seen.undone().rejections()) {
      Wanted value = Wanted.of(Numbers.recordSets(it.content()));
      rejections =
          rejections.with(
              Numbers.owner(it.at()),
              Rejection.of(RecordType.A, value, Numbers.generation(it.plan()), CHANGE));
    }
    return rejections;
  }

  private Freezes freezes() {
    Freezes freezes = Freezes.NONE;
    for (String subject : seen.frozen()) {
      freezes =
          switch (subject) {
            case SpecState.STORE -> freezes.withStore(Optional.of(CHANGE));
            case SpecState.ZONE ->
                freezes.withZone(Numbers.APEX, new ZoneFreeze(CHANGE, Optional.empty()));
            default ->
                freezes.withEndpoint(
                    Numbers.owner(subject),
                    seen.undone().frozen().contains(subject) ? CHANGE.asUndo() : CHANGE);
          };
    }
    return freezes;
  }

  private TreePMap<Long, GuardOverride> overrides() {
    TreePMap<Long, GuardOverride> overrides = setting.start().overrides();
    for (Map.Entry<Integer, SpecState.Permission> entry : seen.overrides().byId().entrySet()) {
      long id = InitialState.idOf(entry.getKey());
      SpecState.Permission permission = entry.getValue();
      Instant expiresAt =
          permission.expired() ? Numbers.BEGINNING : Numbers.BEGINNING.plus(InitialState.LASTING);
      GuardOverride override =
          new GuardOverride(
              id,
              InitialState.RULES,
              Operations.names(permission.at()),
              expiresAt,
              permission.uses(),
              CHANGE,
              permission.forEnactors(),
              permission.usedBy().stream().map(Numbers::generation).toList());
      overrides = overrides.plus(id, override);
    }
    return overrides;
  }

  private Targets targets() {
    Targets targets = Targets.NONE;
    for (Map.Entry<String, SpecState.Target> entry : seen.targets().entrySet()) {
      ExternalProvider target = ExternalProvider.unknown(entry.getKey());
      for (int claimed : entry.getValue().claims()) {
        Claim claim = new Claim(Numbers.BEGINNING.plus(InitialState.LASTING), CHANGE);
        target = target.with(Numbers.generation(claimed), claim);
      }
      for (Map.Entry<String, Integer> held : entry.getValue().holds().entrySet()) {
        Report report = new Report(Numbers.generation(held.getValue()), CHANGE);
        target = target.with(Numbers.owner(held.getKey()), report);
      }
      targets = targets.with(target);
    }
    return targets;
  }

  private static Endpoint endpoint(SpecState.Endpoint seen) {
    List<Live> history = seen.history().stream().map(StateBuilder::live).toList();
    Live live = live(seen.live());
    Change change =
        seen.changedBy() == 0 ? CHANGE : CHANGE.under(Numbers.generation(seen.changedBy()));
    return new Endpoint(
        new Live(live.generation(), live.contents(), change),
        history,
        Removals.NONE,
        Provenance.UNKNOWN);
  }

  private static Live live(SpecState.Live seen) {
    return new Live(
        Numbers.generation(seen.generation()), Numbers.recordSets(seen.content()), CHANGE);
  }

  private Plans plans() {
    Plans plans = Plans.NONE;
    for (Map.Entry<Integer, SpecState.Plan> entry : seen.plans().entrySet()) {
      plans = plans.with(plan(entry.getKey(), entry.getValue()));
    }
    return plans;
  }

  private static Plan plan(int number, SpecState.Plan seen) {
    long generation = Numbers.generation(number);
    Change opened = new Change("nobody", "built", Numbers.drawnAt(number), 1);
    PlanContents contents = PlanContents.NONE;
    for (Map.Entry<String, Integer> entry : seen.content().entrySet()) {
      contents = contents.with(Numbers.owner(entry.getKey()), Numbers.recordSets(entry.getValue()));
    }
    return switch (seen.status()) {
      case OPEN ->
          new Plan.Open(
              generation, opened, seen.content().size(), opened.at(), contents, Optional.empty());
      case SEALED -> new Plan.Sealed(generation, opened, CHANGE, contents, Optional.empty());
      // Plans with equal digests would stand for each other in a rollback.
      case CLEANED ->
          new Plan.Cleaned(
              generation,
              opened,
              CHANGE,
              Optional.empty(),
              Digest.ofContent(new byte[] {(byte) number}),
              Optional.empty());
    };
  }
}
