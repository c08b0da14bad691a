package dev.holdfast.server.change;

import com.google.protobuf.Message;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.review.ChangeReview;
import dev.holdfast.dns.review.Check;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.InternalNetworks;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.refresh.RestoredBackends;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.Soa;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Runs the record checks for every way of writing, and for the preview of each.
///
/// Each method finds the names that a change writes, and gives them to [ChangeReview]. The checks
/// that depend on the settings of this node are added here. None of this runs in the state machine,
/// so nodes of different releases may warn differently without diverging.
public record Reviews(
    SecondaryLimits limits,
    Supplier<GeoIpTable> places,
    Supplier<InternalNetworks> internalNetworks,
    Supplier<PrivateZones> privateZones) {

  /// The warnings of an accepted command. The records of a plan are reviewed only for a client that
  /// asks for the effect, because enactors read no warnings and plans are large. An import has [its
  /// own review][#ofImport].
  ///
  /// @param act with a state from before the command, and one from after it. Other changes may lie
  ///   between the two
  /// @param revision that of the command
  Warnings ofAccepted(Message request, AppliedCommand act, long revision) {
    Warnings warnings = new Warnings();
    addOfSettings(act.command(), act.after(), warnings);
    if (request instanceof EnactPlanRequest enact
        ? enact.getHeader().getWithEffect()
        : !(Traits.of(act.command(), act.before()).work() instanceof Work.Enacting)) {
      review(request, act, revision, header -> !header.getWithEffect(), warnings);
    }
    return warnings;
  }

  /// The warnings of a command that was carried out on a copy of the state.
  public Warnings ofTrial(Message request, AppliedCommand act) {
    Warnings warnings = new Warnings();
    addOfSettings(act.command(), act.after(), warnings);
    review(request, act, act.after().revision(), RequestHeader::getFailOnWarnings, warnings);
    return warnings;
  }

  /// @param warnsOfFailover is false where the effect already tells of the end of a failover
  private void review(
      Message request,
      AppliedCommand act,
      long revision,
      Predicate<RequestHeader> warnsOfFailover,
      Warnings warnings) {
    TypedValueChecks.check(request, act.outcome(), warnings);
    warnings.add(
        Check.RESTORED_BACKENDS,
        RestoredBackends.warnings(act.command(), act.outcome(), act.after(), act.caller()));
    SortedTable<DomainName, Wanted> written = written(act, revision);
    if (!written.isEmpty()) {
      Zones before = act.before().zones();
      if (act.outcome() instanceof Outcome.ZoneCreated created) {
        Zone zone = act.after().zones().find(created.zone()).orElseThrow();
        before = withZone(before, zone.name(), zone.soa());
      }
      review(before, written, written::get, act.readable(), warnings);
      if (Traits.of(act.command(), act.before()).work() instanceof Work.Direct
          && warnsOfFailover.test(Changes.header(request))) {
        addEndedFailovers(act, written, warnings);
      }
    }
  }

  private static void addEndedFailovers(
      AppliedCommand act, SortedTable<DomainName, Wanted> written, Warnings warnings) {
    EndedFailovers.of(
            act.before().zones(),
            written.keySet(),
            written::get,
            (owner, type) ->
                act.readable().test(owner)
                    && act.puts().stream()
                        .noneMatch(it ->
                            it.isStatic()
                                && it.owner().equals(owner)
                                && it.recordSet().type().equals(type)))
        .forEach(warnings::add);
  }

  private static SortedTable<DomainName, Wanted> written(AppliedCommand act, long revision) {
    Zones after = act.after().zones();
    SortedMap<DomainName, Wanted> written = new TreeMap<>();
    switch (Traits.of(act.command(), act.before()).work()) {
      case Work.Direct _ -> act.named().forEach(it -> written.put(it, after.at(it).wanted()));
      case Work.RollingBack _, Work.Aborting _, Work.Enacting _ -> {
        for (ZoneChange change : ZonesDelta.between(act.before().zones(), after).changes()) {
          if (change instanceof ZoneChange.NamesWritten names) {
            names.forEach((owner, _, endpoint) ->
                endpoint
                    .filter(it -> it.lastEdit().change().revision() == revision)
                    .ifPresent(it -> written.put(owner, it.live().wanted())));
          }
        }
      }
      case Work _ -> {
        if (act.outcome() instanceof Outcome.ZoneCreated created) {
          after
              .find(created.zone())
              .ifPresent(it -> written.put(it.name(), it.at(it.name()).wanted()));
        }
      }
    }
    return SortedTable.copyOf(written);
  }

  /// The warnings of a plan. Names that a stage, a freeze or a guard holds count too, because they
  /// can go live later without another review.
  ///
  /// @param retired the names that would be deleted, because they have left the plan files
  public Warnings ofPlan(
      State state,
      Command.EnactPlan command,
      PlanPreview preview,
      SortedTable<DomainName, RecordSets> endpoints,
      Set<DomainName> retired) {
    SortedTable<DomainName, RecordSets> written = endpoints;
    for (DomainName owner : retired) {
      written = written.plus(owner, RecordSets.NONE);
    }
    Function<DomainName, Wanted> contents =
        owner -> {
          if (!endpoints.containsKey(owner)) {
            return Wanted.NONE;
          }
          return switch (preview.at(owner)) {
            case PlanPreview.Verdict.Overtaken _, PlanPreview.Verdict.Unchanged _ ->
                state.zones().at(owner).wanted();
            case PlanPreview.Verdict.WouldChange _, PlanPreview.Verdict.Refused _ ->
                preview.changeAt(owner).after();
          };
        };
    Warnings warnings = new Warnings();
    addOfSettings(command, state, warnings);
    review(state.zones(), written, contents, Lookups.readable(state), warnings);
    return warnings;
  }

  /// The warnings of an import, which need no trial of it.
  ///
  /// @param state before the import
  /// @param soa as it was typed
  public Warnings ofImport(
      State state,
      Command.ImportZone command,
      Soa soa,
      SortedTable<DomainName, RecordSets> endpoints,
      Predicate<DomainName> isReadable) {
    Zones before = withZone(state.zones(), command.zone(), command.soa());
    Warnings warnings = new Warnings();
    TypedValueChecks.check(soa, warnings);
    SortedTable<DomainName, RecordSets> written = namedIn(command.zone(), endpoints, before);
    Function<DomainName, Wanted> contents =
        owner -> before.at(owner).wanted().overwrittenBy(written.get(owner));
    review(before, written, contents, isReadable, warnings);
    EndedFailovers.of(before, written.keySet(), contents, (owner, _) -> isReadable.test(owner))
        .forEach(warnings::add);
    return warnings;
  }

  /// An import writes its own side of the cuts at inner zones, whichever way it names them.
  private static SortedTable<DomainName, RecordSets> namedIn(
      DomainName apex, SortedTable<DomainName, RecordSets> endpoints, Zones zones) {
    DomainName next = zones.apexes().higher(apex);
    if (next == null || !next.isWithin(apex)) {
      return endpoints;
    }
    SortedMap<DomainName, RecordSets> named = new TreeMap<>();
    endpoints.forEach(
        (owner, sets) -> named.put(owner.isWithin(apex) ? zones.nameIn(apex, owner) : owner, sets));
    return SortedTable.copyOf(named);
  }

  /// A new zone is reviewed as a change of an empty one.
  private static Zones withZone(Zones zones, DomainName apex, dev.holdfast.zone.Soa soa) {
    return zones.find(apex).isPresent() ? zones : zones.with(Zone.create(apex, soa, 0));
  }

  private void review(
      Zones before,
      SortedTable<DomainName, ?> written,
      Function<DomainName, Wanted> contents,
      Predicate<DomainName> isReadable,
      Warnings warnings) {
    new ChangeReview(
            before, written, contents, isReadable, privateZones.get().networks()::containsKey)
        .run(warnings::add);
  }

  /// The record sets of a command that do not suit the node's settings or the zone's signing.
  public void addOfSettings(Command command, State after, Warnings warnings) {
    warnings
        .add(Check.TOO_MANY_RECORDS, limits.warnings(command, after))
        .add(
            Check.NO_PROVINCES,
            ProvinceWarnings.of(places.get(), () -> WrittenSet.of(command, after)))
        .add(
            Check.EXPOSED_VARIANT,
            ExposedVariants.warnings(internalNetworks.get(), WrittenSet.of(command, after)))
        .add(Check.IGNORED_RECORDS, IgnoredRecords.warnings(command, after));
  }
}
