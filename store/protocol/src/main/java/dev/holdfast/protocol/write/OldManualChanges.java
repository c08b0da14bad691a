package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the names that may have been changed manually before format 6, which stored no marks.
///
/// [#withStoredMarks] needs the planner's version in a name's history, and its plan. The store
/// forgets both, and a planner would then undo the change. Such a name is marked as
/// [Provenance.InDoubt] instead.
@Legacy
public final class OldManualChanges {

  private final State state;
  private final Provenances provenances;

  private OldManualChanges(State state) {
    this.state = state;
    this.provenances = new Provenances(state);
  }

  /// Marks the names when format 8 begins. This must precede [#withStoredMarks], which takes any
  /// write from the time of forgotten plans for a planner's.
  public static State withUncertainProvenance(State state) {
    OldManualChanges edits = new OldManualChanges(state);
    Map<Provenance, Provenance> shared = new HashMap<>();
    List<EndpointUpdate> marked = new ArrayList<>();
    for (Zone zone : state.zones().all()) {
      if (edits.isComparedWithFiles(zone)) {
        continue;
      }
      zone.endpoints()
          .forEach((owner, endpoint) -> {
            NameState name = new NameState(owner, Optional.of(zone), Optional.of(endpoint));
            if (edits.isUnmarkedAndOld(endpoint) && edits.isInDoubt(name, zone, endpoint)) {
              Provenance doubt = new Provenance.InDoubt(edits.writtenByHand(zone, endpoint));
              marked.add(
                  new EndpointUpdate(name, endpoint.with(shared.computeIfAbsent(doubt, it -> it))));
            }
          });
    }
    return marked.isEmpty() ? state : state.with(state.zones().with(marked));
  }

  /// A planner that reports has already made all unmarked names as its files say. That does not
  /// hold for a planner that waits for format 8, which reports this as its trouble.
  private boolean isComparedWithFiles(Zone zone) {
    return PlannerScope.reportsOn(state, zone.name())
        .anyMatch(report -> report.getValue().summary().trouble().isEmpty());
  }

  private boolean isUnmarkedAndOld(Endpoint endpoint) {
    return endpoint.provenance() instanceof Provenance.Unknown
        && endpoint.live().definition().isEmpty()
        && versions(endpoint).anyMatch(this::isOld);
  }

  /// From format 6 on, each edit stores its generation. The delegations that the store makes for
  /// inner zones have none.
  private boolean isOld(Live version) {
    boolean mayBeOfStore = state.has(Feature.PROVENANCE) && version.contents().has(RecordType.NS);
    return version.change().generation() == 0
        && !version.change().isRefresh()
        && !version.contents().isEmpty()
        && !mayBeOfStore;
  }

  private boolean isInDoubt(NameState name, Zone zone, Endpoint endpoint) {
    // A planner would have replaced a first version that differed from its files.
    boolean isNeverChanged =
        endpoint.history().isEmpty()
            && zone.settings().historyLimit() > 0
            && isByHand(zone, endpoint.live());
    boolean isShownByHistory =
        versions(endpoint).anyMatch(this::isOfKnownPlanner)
            && !(provenance(state, name) instanceof Provenance.Unknown);
    boolean hasLaterEditOfFiles =
        provenances
            .waiting(name)
            .filter(it -> it.origin().source() == PlanOrigin.Source.FILES)
            .isPresent();
    return !isNeverChanged && !isShownByHistory && !hasLaterEditOfFiles;
  }

  /// The types that have changed after the last version that may be a planner's.
  private List<RecordType> writtenByHand(Zone zone, Endpoint endpoint) {
    List<Live> versions = versions(endpoint).toList();
    List<RecordType> types = new ArrayList<>();
    for (int i = 0; i + 1 < versions.size() && isByHand(zone, versions.get(i)); i++) {
      types.addAll(versions.get(i).wanted().differing(versions.get(i + 1).wanted()));
    }
    return types;
  }

  /// A restored backup has given all endpoints the generation of the zone's floor.
  private boolean isByHand(Zone zone, Live version) {
    return version.generation() != zone.floor() && !mayBeOfPlanner(state, version.generation());
  }

  private boolean isOfKnownPlanner(Live version) {
    return state
        .plans()
        .find(version.generation())
        .filter(it -> it.origin().isPlanner())
        .isPresent();
  }

  private static Stream<Live> versions(Endpoint endpoint) {
    return Stream.concat(Stream.of(endpoint.live()), endpoint.history().stream());
  }

  /// Stores the marks that only history and plans show, before format 7 begins. Both expire.
  public static State withStoredMarks(State state) {
    if (state.has(Feature.DEFINITIONS)) {
      return state;
    }
    Map<Provenance, Provenance> shared = new HashMap<>();
    List<EndpointUpdate> marked = new ArrayList<>();
    for (Zone zone : state.zones().all()) {
      zone.endpoints()
          .forEach((owner, endpoint) -> {
            NameState name = new NameState(owner, Optional.of(zone), Optional.of(endpoint));
            Provenance found = provenance(state, name);
            if (found != endpoint.provenance()) {
              marked.add(
                  new EndpointUpdate(name, endpoint.with(shared.computeIfAbsent(found, it -> it))));
            }
          });
    }
    return marked.isEmpty() ? state : state.with(state.zones().with(marked));
  }

  /// The provenance that is stored. Before format 7, it may be only what history and plans show.
  public static Provenance provenance(State state, NameState name) {
    if (name.endpoint().isEmpty()) {
      return Provenance.UNKNOWN;
    }
    Endpoint endpoint = name.endpoint().get();
    if (state.has(Feature.DEFINITIONS) || !(endpoint.provenance() instanceof Provenance.Unknown)) {
      return endpoint.provenance();
    }
    long generation = endpoint.live().generation();
    Optional<PlanOrigin> origin = state.plans().find(generation).map(Plan::origin);
    if (origin.filter(PlanOrigin::isPlanner).isPresent()) {
      return new Provenance.Planned(origin.get().files());
    }
    // A restored backup has given all endpoints the generation of the zone's floor.
    boolean isRestored = generation <= name.zone().orElseThrow().floor();
    if (isRestored || mayBeOfPlanner(state, generation)) {
      return Provenance.UNKNOWN;
    }
    return endpoint.history().stream()
        .filter(earlier -> mayBeOfPlanner(state, earlier.generation()))
        .findFirst()
        .map(Live::wanted)
        .map(planned ->
            Provenance.of(
                FilesVersion.UNKNOWN, planned, planned.differing(name.wanted()), name.wanted()))
        .orElse(Provenance.UNKNOWN);
  }

  private static boolean mayBeOfPlanner(State state, long generation) {
    return state
        .plans()
        .find(generation)
        .map(plan -> plan.origin().isPlanner())
        .orElseGet(() -> state.plans().mayHaveForgotten(generation));
  }
}
