package dev.holdfast.protocol.sources;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SoaProgress;
import dev.holdfast.source.SourceZone;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives each zone the SOA record of its zone file.
///
/// The SOA belongs to no name, so no plan carries it. It is part of the version of the files
/// instead, and only the SOA of a [Head] can go live. So the order that keeps a late planner from
/// bringing old records back also keeps it from bringing an old SOA back.
///
/// The head's SOA is *pending* until the store has applied it, which it does once, as soon as there
/// is no [Obstacle]. Nothing repairs the SOA afterwards, so an operator's change stays, and two
/// sources cannot undo each other without end. [FileSoa#appliedTo] decides on each field.
///
/// For example, a commit changes `www` and the serial. Its plan is sealed, and the SOA waits. The
/// enactment of the plan then changes `www` and gives the zone the file's serial in the same step,
/// so a secondary that transfers this serial gets the new address. `FileSoas.tla` specifies the
/// rules.
public final class SoaUpdates {

  /// Why a pending SOA does not go live.
  public enum Obstacle {
    NO_ZONE,
    /// The principal that has offered the SOA may not plan the apex.
    NO_ROLE,
    /// Another source decides the records of the apex.
    OTHER_SOURCE,
    /// The zone was imported with signatures, which cover its SOA.
    SIGNED_ELSEWHERE,
    FROZEN,
    /// The plan of the same version is live at no name of the zone yet, or was abandoned.
    PLAN_WAITS
  }

  private SoaUpdates() {}

  /// `after` with the pending SOAs that the command has freed.
  public static State applied(State before, State after, Command command, Change change) {
    if (before == after || after.sources().byZone().isEmpty()) {
      return after;
    }
    State state = after;
    for (SourceZone stored :
        candidates(before, after, command).filter(SoaUpdates::isPending).toList()) {
      if (obstacle(state, stored).isEmpty()) {
        state = applied(before, state, stored, change);
      }
    }
    return state;
  }

  /// The SOAs that have gone live without a plan, in the words of the audit log. An offer changes
  /// nothing else in a zone.
  public static List<String> changedByOffer(State before, State after, Command command) {
    if (!(command instanceof Command.OfferVersions)) {
      return List.of();
    }
    List<DomainName> zones = new ArrayList<>();
    before.zones().byName().differences(after.zones().byName(), (apex, _, _) -> zones.add(apex));
    return AuditEntry.few(zones, apex -> "the SOA of zone " + apex);
  }

  public static boolean isPending(SourceZone stored) {
    return stored.extent() != HeadProgress.Extent.NO_FILES
        && stored.head().pendingSoa().isPresent();
  }

  /// The heads whose obstacle the command may have removed. Failovers have none, and a direct write
  /// only if it deletes imported signatures.
  private static Stream<SourceZone> candidates(State before, State after, Command command) {
    if (before.freezes() != after.freezes()
        || before.access() != after.access()
        || command instanceof Command.ForgetSource) {
      return after.sources().all();
    }
    List<DomainName> zones = new ArrayList<>();
    if (command instanceof Command.OfferVersions(Offer offer)) {
      offer.zones().forEach(it -> zones.add(it.zone()));
    } else if (!(command instanceof Command.Refresh)) {
      before
          .zones()
          .byName()
          .differences(
              after.zones().byName(),
              (apex, was, _) -> {
                if (command instanceof Command.EnactPlan
                    || was.filter(SoaUpdates::isSignedElsewhere).isPresent()) {
                  zones.add(apex);
                }
              });
    }
    return zones.stream()
        .filter(after.sources().byZone()::containsKey)
        .flatMap(apex -> after.sources().byZone().get(apex).values().stream());
  }

  /// What holds the SOA of a head that [is pending][#isPending].
  public static Optional<Obstacle> obstacle(State state, SourceZone stored) {
    DomainName apex = stored.zone();
    Optional<Zone> zone = state.zones().find(apex);
    if (zone.isEmpty()) {
      return Optional.of(Obstacle.NO_ZONE);
    }
    if (!PlannerScope.ofCaller(state, stored.head().soa().orElseThrow().caller()).covers(apex)) {
      return Optional.of(Obstacle.NO_ROLE);
    }
    if (!state
        .sources()
        .ownerOf(zone.get().at(apex))
        .orElse(stored.source())
        .equals(stored.source())) {
      return Optional.of(Obstacle.OTHER_SOURCE);
    }
    if (isSignedElsewhere(zone.get())) {
      return Optional.of(Obstacle.SIGNED_ELSEWHERE);
    }
    if (state.freezes().holding(apex, apex).isPresent()) {
      return Optional.of(Obstacle.FROZEN);
    }
    return Optional.of(Obstacle.PLAN_WAITS).filter(_ -> planWaits(state, stored));
  }

  private static boolean isSignedElsewhere(Zone zone) {
    return zone.signing().isEmpty() && Signatures.areIn(zone);
  }

  /// A name that a guard refuses must not hold the SOA, so one live name of the plan is enough.
  private static boolean planWaits(State state, SourceZone stored) {
    Head head = stored.head();
    if (head.progress().doubtedAt() > head.movedAt()) {
      return true;
    }
    if (!(state.plans().find(head.plan()).orElse(null) instanceof Plan.Sealed plan)
        || !cameWith(plan, head)) {
      return false;
    }
    NameLookup names = new NameLookup(state.zones());
    boolean waits = false;
    for (DomainName owner : plan.contents().endpoints().tailMap(stored.zone(), true).keySet()) {
      if (!owner.isWithin(stored.zone())) {
        break;
      }
      if (stored.hasOrHad(owner)) {
        NameState name = names.at(owner);
        if (Fence.isAlreadyLive(plan.generation(), name)) {
          return false;
        }
        waits |= Fence.passes(plan.generation(), name);
      }
    }
    return waits;
  }

  /// Whether the head's SOA belongs to the plan's records. A commit of other files moves the head
  /// too, so the plan of an earlier head counts unless the SOA alone was edited since.
  private static boolean cameWith(Plan.Sealed plan, Head head) {
    FileSoa soa = head.version().soa().orElseThrow();
    return plan.sealed().revision() >= head.by().revision()
        || head.soa().orElseThrow().former().stream().allMatch(soa::equals);
  }

  /// An enactment has raised the serial already, and one command makes one version of a zone.
  private static State applied(State before, State state, SourceZone stored, Change change) {
    Head head = stored.head();
    FileSoa file = head.pendingSoa().orElseThrow();
    SoaProgress progress = head.soa().orElseThrow();
    Zone zone = state.zones().find(stored.zone()).orElseThrow();
    Serial published = before.zones().find(stored.zone()).orElse(zone).serial();
    boolean replacesDefault =
        state.has(Feature.DEFAULT_SOAS) && zone.soa().isDefaultOf(zone.name());
    FileSoa wanted =
        file.appliedTo(new FileSoa(zone.soa(), published), progress.taken(), replacesDefault);
    Zone next = zone;
    if (!wanted.fields().equals(zone.soa())) {
      next = next.withSoa(wanted.fields()).with(zone.serial().orAfter(published));
    }
    if (wanted.serial().isAfter(next.serial())) {
      next = next.with(wanted.serial());
    }
    State taken =
        state.with(
            state
                .sources()
                .with(stored.with(head.withSoa(Optional.of(file), progress.taking(file)), change)));
    return next == zone ? taken : taken.with(taken.zones().with(next));
  }
}
