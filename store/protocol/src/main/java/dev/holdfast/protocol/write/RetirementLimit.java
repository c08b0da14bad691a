package dev.holdfast.protocol.write;

import dev.holdfast.format.Feature;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.core.Draft;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Reference;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lets an atomic command delete names under a standing permission. This is `Covered` and `Fits` in
/// `Retirement.tla`.
final class RetirementLimit {

  private final State state;
  private final Writer writer;

  /// The names that the command retires, by the suffix of their permission.
  private final SortedMap<DomainName, List<EndpointUpdate>> retired = new TreeMap<>();

  /// Those of them that fit into their budgets.
  private final Set<DomainName> lifted = new HashSet<>();

  RetirementLimit(State state, Writer writer) {
    this.state = state;
    this.writer = writer;
  }

  /// Returns the refusals that no permission lifts. A manual deletion that no guard refuses, such
  /// as that of a TXT record, takes nothing from the budget.
  ///
  /// @param broken what the guards on endpoints have refused
  List<Refusal> judge(Draft draft, List<Refusal.GuardBroken> broken) {
    List<Refusal> refusals = new ArrayList<>();
    boolean isOfOrphans = writer instanceof Writer.Retiring;
    if (isOfOrphans || writer instanceof Writer.Direct && !broken.isEmpty()) {
      Set<DomainName> guarded =
          broken.stream().map(Refusal.GuardBroken::name).collect(Collectors.toSet());
      for (EndpointUpdate update : draft.changed().all()) {
        if (isOfOrphans || guarded.contains(update.owner())) {
          permissionFor(update)
              .ifPresent(permission -> {
                if (isTarget(update, draft.zones())
                    || (isOfOrphans && isTargetOfParent(update, draft.zones()))) {
                  refusals.add(new Refusal.StillATarget(update.owner()));
                } else if (state.sources().haveOnItsSide(update.before(), state.zones())
                    || (!isOfOrphans && mayBeUnlisted(update.before()))) {
                  refusals.add(new Refusal.StillInFiles(update.owner()));
                } else if (isOfOrphans
                    && state.has(Feature.SOURCES)
                    && isHost(update, draft.zones())) {
                  refusals.add(new Refusal.StillAHost(update.owner()));
                } else {
                  retired.computeIfAbsent(permission.suffix(), _ -> new ArrayList<>()).add(update);
                }
              });
        }
      }
    }

    for (List<EndpointUpdate> updates : retired.values()) {
      Retirement permission = permissionFor(updates.getFirst()).orElseThrow();
      int left = permission.left(state.clock());
      for (EndpointUpdate update : updates) {
        if (updates.size() <= left) {
          lifted.add(update.owner());
        } else {
          refusals.add(
              new Refusal.OverRetirementBudget(
                  update.owner(),
                  permission.terms().budget(),
                  permission.terms().window(),
                  left,
                  updates.size()));
        }
      }
    }
    broken.stream().filter(it -> !lifted.contains(it.name())).forEach(refusals::add);
    return refusals;
  }

  /// The deletions that a permission covers, whether or not they fit into its budget.
  Stream<EndpointUpdate> covered() {
    return retired.values().stream().flatMap(List::stream);
  }

  /// The suffix of the permission whose budget pays for `update`, if one does.
  Optional<DomainName> payerOf(EndpointUpdate update) {
    return lifted.contains(update.owner())
        ? permissionFor(update).map(Retirement::suffix)
        : Optional.empty();
  }

  /// A planner whose source is not certain publishes names without adding them to its head.
  private boolean mayBeUnlisted(NameState name) {
    return state.has(Feature.UNLISTED_NAMES)
        && name.provenance().files().hasSource()
        && state.sources().onSideOf(name, state.zones()).stream()
            .anyMatch(it -> it.extent() == Extent.NAMES_MISSING && !it.hasOrHad(name.owner()));
  }

  /// Empty unless the update takes the name's last answer, or retires an orphan on a parent's side,
  /// where a delegation may stay.
  private Optional<Retirement> permissionFor(EndpointUpdate update) {
    if (update.owner().isOuterSide() && writer instanceof Writer.Retiring) {
      return update.zone().retirementAt(update.owner().plain());
    }
    return update
        .zone()
        .retirementAt(update.owner())
        .filter(_ -> NeverEmpty.answers(update.contents()) == 0);
  }

  /// Whether a CNAME, an ALIAS or a name server of the zone still leads to the name.
  private static boolean isTarget(EndpointUpdate update, Zones after) {
    return NameReferences.to(update.before(), after, Reference.Kind.ALIASES).findAny().isPresent()
        || after.contents(update.zone().name()).find(RecordType.NS).stream()
            .flatMap(set -> set.rdata().stream())
            .anyMatch(server -> DomainName.fromWire(server.toBytes()).equals(update.owner()));
  }

  /// The state does not know whether any client gets a parent's CNAME, so such a record does not
  /// hold up a direct deletion.
  private boolean isTargetOfParent(EndpointUpdate update, Zones after) {
    return state.has(Feature.PARENT_ORPHANS)
        && NameReferences.to(update.before(), after, Set.of(Reference.Kind.PARENT_CNAME))
            .findAny()
            .isPresent();
  }

  /// Whether a record points to the name, or to a name that it answers for. This does not hold up a
  /// direct deletion, because Terraform changes a TTL by a deletion and an addition.
  private static boolean isHost(EndpointUpdate update, Zones after) {
    boolean keepsGlue =
        update.owner().isOuterSide()
            && (update.contents().has(RecordType.A) || update.contents().has(RecordType.AAAA));
    return !keepsGlue
        && NameReferences.to(update.before(), after, Set.of(Reference.Kind.HOST))
            .findAny()
            .isPresent();
  }

  /// `zones` with the retired names taken from their budgets.
  Zones spent(Zones zones) {
    Zones after = zones;
    for (List<EndpointUpdate> updates : retired.values()) {
      Zone zone = after.find(updates.getFirst().zone().name()).orElseThrow();
      Retirement next =
          permissionFor(updates.getFirst()).orElseThrow().spending(updates.size(), state.clock());
      after =
          after.with(zone.with(zone.settings().withRetirement(next.suffix(), Optional.of(next))));
    }
    return after;
  }
}
