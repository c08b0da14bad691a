package dev.holdfast.replica.codec;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import java.util.Objects;
import java.util.Optional;

/// Splits a state into independent items, and finds the items in which two states differ. Shared
/// parts are skipped, so the difference made by one command costs as much as the command. Unlike
/// the stream of [StateWriter], no item refers to another.
///
/// The items contain everything in a state that cannot be derived from the rest.
final class StateItems {

  /// Receives each item that one state has and the other lacks.
  interface Sink {
    /// @param sign 1 for an item of the state after, -1 for one of the state before
    /// @param item is written over when this returns
    void item(int sign, ItemEncoder item);
  }

  /// A changed item is reported twice: as the old state has it, to be subtracted, and as the new
  /// one has it.
  private static final int GONE = -1;

  private static final int NEW = 1;

  private final Sink sink;
  private final ItemEncoder encoder = new ItemEncoder();

  /// Whether definitions are items of their own. Earlier formats have a definition within each
  /// content of its endpoint, so that each failover encodes it again.
  private final boolean separatesDefinitions;

  /// Whether a reported content of the current endpoint has a definition. If none has, both
  /// versions have the same definitions.
  private boolean hasReportedDefinition;

  /// @param state gives the format of the items
  private StateItems(State state, Sink sink) {
    this.sink = sink;
    this.separatesDefinitions = state.has(Feature.FAIL_OVER_ROOM);
  }

  /// Reports to `sink` what to subtract from `before` and add to it to get `after`. An item that is
  /// equal in both may be reported, but then for both.
  static void differences(State before, State after, Sink sink) {
    StateItems items = new StateItems(after, sink);
    if (before.has(Feature.FAIL_OVER_ROOM) != items.separatesDefinitions) {
      new StateItems(before, sink).dependingOnFormat(GONE, before);
      items.dependingOnFormat(NEW, before);
    }
    items.totals(before, after);
    before.zones().byName().differences(after.zones().byName(), items::zone);
    before
        .zones()
        .deleted()
        .byApex()
        .differences(after.zones().deleted().byApex(), items::deletedZone);
    before
        .zones()
        .deleted()
        .serials()
        .differences(after.zones().deleted().serials(), items::lastSerial);
    MapDiff.differences(before.plans().byGeneration(), after.plans().byGeneration(), items::plan);
    StateParts.differences(
        before,
        after,
        (item, was, is) ->
            items.pair(was, is, (encoder, entry) -> ItemCodec.entry(encoder, item, entry)));
    items.requests(before.requests(), after.requests());
    items.audit(before.audit(), after.audit());
  }

  /// Reports the items that are not the same in all formats.
  private void dependingOnFormat(int sign, State state) {
    for (Zone zone : state.zones().all()) {
      report(sign, 0, zone, this::zoneHead);
      zone.endpoints()
          .forEach((owner, endpoint) -> {
            for (int place = 0; place <= endpoint.history().size(); place++) {
              if (!content(endpoint, place).definition().isEmpty()) {
                live(sign, zone.name(), owner, content(endpoint, place));
              }
            }
            definitions(sign, zone.name(), owner, Optional.of(endpoint), Optional.empty());
          });
    }
  }

  private void zoneHead(ItemEncoder encoder, Zone zone) {
    ItemCodec.zone(encoder, zone);
    if (separatesDefinitions) {
      ItemCodec.laterSettings(encoder, zone.settings());
    }
  }

  private interface Writing<T> {
    void write(ItemEncoder encoder, T value);
  }

  private <T> void pair(Optional<T> was, Optional<T> is, Writing<T> writing) {
    placed(0, was, is, writing);
  }

  private <T> void placed(long place, Optional<T> was, Optional<T> is, Writing<T> writing) {
    was.ifPresent(it -> report(GONE, place, it, writing));
    is.ifPresent(it -> report(NEW, place, it, writing));
  }

  private <T> void report(int sign, long place, T item, Writing<T> writing) {
    writing.write(encoder.begin(place), item);
    sink.item(sign, encoder);
  }

  /// The empty state has no item at all, so that its sum is nothing; nor has one that was read from
  /// a snapshot and holds nothing.
  private void totals(State before, State after) {
    pair(
        Optional.of(before).filter(it -> !it.isEmpty()),
        Optional.of(after).filter(it -> !it.isEmpty()),
        ItemCodec::totals);
  }

  private void zone(DomainName name, Optional<Zone> was, Optional<Zone> is) {
    pair(was, is, this::zoneHead);
    MapDiff.differences(
        was.map(it -> it.settings().guardsAt()),
        is.map(it -> it.settings().guardsAt()),
        (owner, set, reset) ->
            pair(
                set,
                reset,
                (encoder, settings) -> ItemCodec.guardsAt(encoder, name, owner, settings)));
    endpoints(was)
        .differences(endpoints(is), (owner, before, after) -> endpoint(name, owner, before, after));
  }

  private void deletedZone(DomainName apex, Optional<Long> was, Optional<Long> is) {
    pair(was, is, (encoder, floor) -> ItemCodec.deletedZone(encoder, apex, floor));
  }

  private void lastSerial(DomainName apex, Optional<Serial> was, Optional<Serial> is) {
    pair(was, is, (encoder, serial) -> ItemCodec.lastSerial(encoder, apex, serial));
  }

  private static SortedTable<DomainName, Endpoint> endpoints(Optional<Zone> zone) {
    return zone.map(Zone::endpoints).orElseGet(SortedTable::empty);
  }

  private void endpoint(
      DomainName zone, DomainName owner, Optional<Endpoint> was, Optional<Endpoint> is) {
    hasReportedDefinition = false;
    contents(zone, owner, was, is);
    if (hasReportedDefinition) {
      definitions(GONE, zone, owner, was, is);
      definitions(NEW, zone, owner, is, was);
    }
    Optional<Provenance> then = provenance(was);
    Optional<Provenance> now = provenance(is);
    if (!then.equals(now)) {
      pair(
          then,
          now,
          (encoder, provenance) -> ItemCodec.provenance(encoder, zone, owner, provenance));
    }
    Optional<Pools> had = was.map(Endpoint::pools).filter(it -> !it.isEmpty());
    Optional<Pools> has = is.map(Endpoint::pools).filter(it -> !it.isEmpty());
    if (!had.equals(has)) {
      pair(had, has, (encoder, pools) -> ItemCodec.pools(encoder, 0, zone, owner, pools));
    }
    Optional<BudgetCharges> charged = was.map(Endpoint::charges).filter(it -> !it.isEmpty());
    Optional<BudgetCharges> charges = is.map(Endpoint::charges).filter(it -> !it.isEmpty());
    if (!charged.equals(charges)) {
      pair(charged, charges, (encoder, it) -> ItemCodec.charges(encoder, zone, owner, it));
    }
    Removals before = was.map(Endpoint::removals).orElse(Removals.NONE);
    Removals after = is.map(Endpoint::removals).orElse(Removals.NONE);
    if (before != after) {
      pair(
          Optional.of(before).filter(it -> it != Removals.NONE),
          Optional.of(after).filter(it -> it != Removals.NONE),
          (encoder, removals) -> ItemCodec.removals(encoder, zone, owner, removals));
    }
  }

  /// Empty where it is unknown, as it is everywhere before format 6.
  private static Optional<Provenance> provenance(Optional<Endpoint> endpoint) {
    return endpoint.map(Endpoint::provenance).filter(it -> !(it instanceof Provenance.Unknown));
  }

  /// Each content is an item of its own: a change adds one content and moves the others, which stay
  /// equal. Both endpoints have the newest first, so one pass over both finds the shared ones.
  private void contents(
      DomainName zone, DomainName owner, Optional<Endpoint> was, Optional<Endpoint> is) {
    int gone = 0;
    int added = 0;
    while (gone < count(was) && added < count(is)) {
      // This comparison needs no cast, so it does not load the whole history from memory.
      if (gone > 0
          && added > 0
          && Objects.equals(was.get().history().get(gone - 1), is.get().history().get(added - 1))) {
        gone++;
        added++;
        continue;
      }
      Live before = content(was.get(), gone);
      Live after = content(is.get(), added);
      if (before == after) {
        gone++;
        added++;
      } else if (before.generation() > after.generation()) {
        live(GONE, zone, owner, before);
        gone++;
      } else {
        live(NEW, zone, owner, after);
        added++;
      }
    }
    for (; gone < count(was); gone++) {
      live(GONE, zone, owner, content(was.get(), gone));
    }
    for (; added < count(is); added++) {
      live(NEW, zone, owner, content(is.get(), added));
    }
  }

  private void live(int sign, DomainName zone, DomainName owner, Live live) {
    ItemCodec.live(encoder.begin(0), zone, owner, live);
    if (separatesDefinitions && !live.definition().isEmpty()) {
      hasReportedDefinition = true;
      ItemCodec.basisWithoutDefinition(encoder, live.basis());
    } else if (!live.basis().equals(Basis.NONE)) {
      encoder.storedOften(live.basis());
    }
    sink.item(sign, encoder);
  }

  /// Reports the definitions that `endpoint` has and `other` lacks. An edit and the failovers after
  /// it have the same fence, and share one item.
  private void definitions(
      int sign,
      DomainName zone,
      DomainName owner,
      Optional<Endpoint> endpoint,
      Optional<Endpoint> other) {
    if (!separatesDefinitions) {
      return;
    }
    for (int place = 0; place < count(endpoint); place++) {
      Live live = content(endpoint.get(), place);
      if (!live.definition().isEmpty()
          && !hasDefinitionOf(live, endpoint, place)
          && !hasDefinitionOf(live, other, count(other))) {
        ItemCodec.definition(encoder.begin(0), zone, owner, live);
        sink.item(sign, encoder);
      }
    }
  }

  /// @param newest how many contents of the endpoint to search
  private static boolean hasDefinitionOf(Live live, Optional<Endpoint> endpoint, int newest) {
    for (int place = 0; place < newest; place++) {
      Live other = content(endpoint.orElseThrow(), place);
      if (other.fence() == live.fence() && other.definition().equals(live.definition())) {
        return true;
      }
    }
    return false;
  }

  private static int count(Optional<Endpoint> endpoint) {
    return endpoint.isPresent() ? 1 + endpoint.get().history().size() : 0;
  }

  private static Live content(Endpoint endpoint, int place) {
    return place == 0 ? endpoint.live() : endpoint.history().get(place - 1);
  }

  private void plan(long generation, Optional<Plan> was, Optional<Plan> is) {
    pair(was, is, ItemCodec::plan);
    contents(was)
        .endpoints()
        .differences(
            contents(is).endpoints(),
            (owner, wanted, nowWanted) ->
                pair(
                    wanted,
                    nowWanted,
                    (encoder, sets) -> ItemCodec.wanted(encoder, generation, owner, sets)));
    contents(was)
        .intents()
        .differences(
            contents(is).intents(),
            (owner, had, has) ->
                pair(
                    had,
                    has,
                    (encoder, intent) -> ItemCodec.intent(encoder, generation, owner, intent)));
    contents(was)
        .pools()
        .differences(
            contents(is).pools(),
            (owner, had, has) ->
                pair(
                    had,
                    has,
                    (encoder, pools) ->
                        ItemCodec.pools(encoder, generation, DomainName.ROOT, owner, pools)));
  }

  private static PlanContents contents(Optional<Plan> plan) {
    return plan.flatMap(StateItems::contents).orElse(PlanContents.NONE);
  }

  private static Optional<PlanContents> contents(Plan plan) {
    return switch (plan) {
      case Plan.Open open -> Optional.of(open.contents());
      case Plan.Sealed sealed -> Optional.of(sealed.contents());
      case Plan.Cleaned _ -> Optional.empty();
    };
  }

  private void requests(RequestTable before, RequestTable after) {
    before
        .bySequence()
        .differences(
            after.bySequence(),
            (sequence, was, is) -> placed(sequence, was, is, ItemCodec::request));
    before
        .spent()
        .inOrder()
        .differences(
            after.spent().inOrder(),
            (place, was, is) -> placed(place, was, is, ItemCodec::spentId));
  }

  private void audit(AuditLog before, AuditLog after) {
    before
        .entries()
        .differences(
            after.entries(), (sequence, was, is) -> placed(sequence, was, is, ItemCodec::audit));
  }
}
