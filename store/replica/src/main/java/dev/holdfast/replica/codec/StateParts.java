package dev.holdfast.replica.codec;

import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Report;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.codec.ItemCodec.Item;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.zone.Zone;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.pcollections.TreePMap;

/// The parts of a state that are small sorted maps, in the order in which they are stored. An entry
/// is stored as one [StateRecord], and is one item of the [StateSum].
final class StateParts {

  /// Receives each entry that one state has and the other lacks, or has otherwise.
  interface Sink {
    void entry(Item item, Optional<StateRecord> was, Optional<StateRecord> is);
  }

  private final Sink sink;

  private StateParts(Sink sink) {
    this.sink = sink;
  }

  /// Reports all entries of `state`.
  static void all(State state, Sink sink) {
    differences(State.EMPTY, state, sink);
  }

  static void differences(State before, State after, Sink sink) {
    StateParts parts = new StateParts(sink);
    parts.map(
        Item.OVERRIDE,
        before.overrides(),
        after.overrides(),
        (_, it) -> new StateRecord.Override(it));
    parts.map(
        Item.FREEZE,
        ofStore(before),
        ofStore(after),
        (_, by) ->
            new StateRecord.Freeze(Optional.empty(), Optional.empty(), by, Optional.empty()));
    parts.table(
        Item.FREEZE,
        Optional.of(before.freezes().zones()),
        Optional.of(after.freezes().zones()),
        (zone, freeze) ->
            new StateRecord.Freeze(
                Optional.of(zone), Optional.empty(), freeze.by(), freeze.purpose()));
    parts.table(
        Item.FREEZE,
        Optional.of(before.freezes().endpoints()),
        Optional.of(after.freezes().endpoints()),
        (owner, by) ->
            new StateRecord.Freeze(Optional.empty(), Optional.of(owner), by, Optional.empty()));
    parts.map(
        Item.TARGET,
        before.targets().byName(),
        after.targets().byName(),
        (_, target) -> StateRecord.Target.of(target));
    MapDiff.differences(
        before.targets().byName(),
        after.targets().byName(),
        (name, was, is) ->
            parts.map(
                Item.REPORT,
                held(was),
                held(is),
                (owner, it) -> new StateRecord.Report(name, owner, it.generation(), it.by())));
    MapDiff.differences(before.backends().byPlanner(), after.backends().byPlanner(), parts::report);
    parts.map(
        Item.GRANTED, before.access().grants(), after.access().grants(), StateRecord.Granted::new);
    parts.map(
        Item.TOKEN,
        before.access().tokens(),
        after.access().tokens(),
        (_, token) -> new StateRecord.Credential(token));
    MapDiff.differences(before.planners().byKey(), after.planners().byKey(), parts::planner);
    parts.map(
        Item.DRAIN,
        before.drains().byId(),
        after.drains().byId(),
        (_, it) -> new StateRecord.Drained(it));
    MapDiff.differences(
        before.plans().effects(),
        after.plans().effects(),
        (generation, was, is) ->
            parts.table(
                Item.EFFECT, was, is, (zone, it) -> new StateRecord.Effect(generation, zone, it)));
    before
        .zones()
        .byName()
        .differences(
            after.zones().byName(),
            (apex, was, is) ->
                parts.rollOut(apex, was.flatMap(Zone::rollOut), is.flatMap(Zone::rollOut)));
    if (before.sources() != after.sources()) {
      parts.sources(before.sources(), after.sources());
    }
    if (before.verdicts() != after.verdicts()) {
      parts.verdicts(before.verdicts(), after.verdicts());
    }
    if (before.rejections() != after.rejections()) {
      parts.table(
          Item.REJECTION,
          Optional.of(before.rejections().byName()),
          Optional.of(after.rejections().byName()),
          StateRecord.Rejected::new);
    }
  }

  private void verdicts(Verdicts before, Verdicts after) {
    table(
        Item.VERDICT,
        Optional.of(before.voters()),
        Optional.of(after.voters()),
        StateRecord.KnownReporter::new);
    table(
        Item.VERDICT,
        Optional.of(before.byCheck()),
        Optional.of(after.byCheck()),
        StateRecord.Ballots::new);
  }

  private void sources(Sources before, Sources after) {
    table(
        Item.SOURCE,
        Optional.of(before.byName()),
        Optional.of(after.byName()),
        (_, it) -> new StateRecord.KnownSource(it));
    table(
        Item.SOURCE,
        Optional.of(before.members()),
        Optional.of(after.members()),
        StateRecord.SourceMember::new);
    before
        .byZone()
        .differences(
            after.byZone(),
            (zone, had, has) ->
                had.orElseGet(SortedTable::empty)
                    .differences(
                        has.orElseGet(SortedTable::empty),
                        (source, was, is) -> head(source, zone, was, is)));
  }

  private void head(
      String source, DomainName zone, Optional<SourceZone> was, Optional<SourceZone> is) {
    Function<SourceZone, StateRecord> head =
        it -> new StateRecord.SourceHead(source, zone, it.head(), it.changedAt());
    sink.entry(Item.SOURCE, was.map(head), is.map(head));
    table(
        Item.SOURCE,
        was.map(SourceZone::names),
        is.map(SourceZone::names),
        (owner, it) -> new StateRecord.SourceName(source, zone, owner, it));
    table(
        Item.SOURCE,
        was.map(SourceZone::marks),
        is.map(SourceZone::marks),
        (owner, it) -> new StateRecord.MarkedName(source, zone, owner, it));
    table(
        Item.SOURCE,
        was.map(SourceZone::rolledBack),
        is.map(SourceZone::rolledBack),
        (owner, it) -> new StateRecord.RolledBackName(source, zone, owner, it));
  }

  private void rollOut(DomainName zone, Optional<RollOut> was, Optional<RollOut> is) {
    if (!was.map(RollOut::progress).equals(is.map(RollOut::progress))) {
      Function<RollOut, StateRecord> head = it -> new StateRecord.RollOutHead(zone, it.progress());
      sink.entry(Item.ROLL_OUT, was.map(head), is.map(head));
    }
    table(
        Item.ROLL_OUT,
        was.map(RollOut::copies),
        is.map(RollOut::copies),
        (owner, it) -> StateRecord.RollOutCopy.of(zone, owner, it));
  }

  /// A whole report is one entry, as format versions before 6 have it.
  private void report(String planner, Optional<PlannerReport> was, Optional<PlannerReport> is) {
    Function<PlannerReport, StateRecord> head = it -> StateRecord.Backends.of(planner, it);
    sink.entry(Item.PLANNER_REPORT, was.map(head), is.map(head));
    table(
        Item.PLANNER_REPORT,
        was.filter(PlannerReport::isInParts).map(PlannerReport::results),
        is.filter(PlannerReport::isInParts).map(PlannerReport::results),
        (check, it) -> new StateRecord.BackendResult(planner, StateRecord.Result.of(check, it)));
  }

  private void planner(String key, Optional<PlannerStatus> was, Optional<PlannerStatus> is) {
    Function<PlannerStatus, StateRecord> head =
        it -> new StateRecord.Planner(key, it.reportedAt(), it.summary());
    sink.entry(Item.PLANNER_STATUS, was.map(head), is.map(head));
    table(
        Item.PLANNER_STATUS,
        was.map(PlannerStatus::zones),
        is.map(PlannerStatus::zones),
        (zone, it) -> new StateRecord.PlannerZone(key, zone, it));
    table(
        Item.PLANNER_STATUS,
        was.map(PlannerStatus::names),
        is.map(PlannerStatus::names),
        (owner, it) -> new StateRecord.PlannerDrift(key, owner, it));
  }

  private <K extends Comparable<? super K>, V> void table(
      Item item,
      Optional<SortedTable<K, V>> before,
      Optional<SortedTable<K, V>> after,
      BiFunction<K, V, StateRecord> record) {
    before
        .orElseGet(SortedTable::empty)
        .differences(
            after.orElseGet(SortedTable::empty),
            (key, was, is) ->
                sink.entry(
                    item,
                    was.map(it -> record.apply(key, it)),
                    is.map(it -> record.apply(key, it))));
  }

  private <K extends Comparable<? super K>, V> void map(
      Item item,
      TreePMap<K, V> before,
      TreePMap<K, V> after,
      BiFunction<K, V, StateRecord> record) {
    MapDiff.differences(
        before,
        after,
        (key, was, is) ->
            sink.entry(
                item, was.map(it -> record.apply(key, it)), is.map(it -> record.apply(key, it))));
  }

  private static TreePMap<Integer, Change> ofStore(State state) {
    return state.freezes().store().map(by -> TreePMap.singleton(0, by)).orElseGet(TreePMap::empty);
  }

  private static TreePMap<DomainName, Report> held(Optional<ExternalProvider> target) {
    return target.map(ExternalProvider::holds).orElseGet(TreePMap::empty);
  }
}
