package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.BudgetCharges.DeletedSet;
import dev.holdfast.endpoint.BudgetCharges.Deletion;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Updates the [BudgetCharges] of the names that an accepted command changes, and refunds the
/// deletions whose record sets are all back. This is `Settled` in `Routine.tla`.
///
/// Terraform changes a TTL by a deletion and an addition. The store cannot know at the deletion
/// whether the addition will follow, so it charges the deletion and refunds it afterwards.
final class Refunds {

  private final State state;
  private final Instant now;
  private final boolean isDirect;
  private final ChangeLimit limit;
  private final RetirementLimit retirements;
  private Zones zones;

  /// @param zones with the writes of the command, and with all that it takes from budgets
  Refunds(State state, Writer writer, ChangeLimit limit, RetirementLimit retirements, Zones zones) {
    this.state = state;
    this.now = state.clock();
    this.isDirect = writer instanceof Writer.Direct;
    this.limit = limit;
    this.retirements = retirements;
    this.zones = zones;
  }

  Zones after(Collection<EndpointUpdate> updates) {
    SortedMap<DomainName, BudgetCharges> changed = new TreeMap<>();
    for (EndpointUpdate update : updates) {
      if (mayChangeCharges(update)) {
        BudgetCharges next = settle(update);
        if (!next.equals(update.before().charges())) {
          changed.put(update.owner(), next);
        }
      }
    }
    List<EndpointUpdate> charged = new ArrayList<>();
    changed.forEach((owner, charges) -> {
      NameState name = zones.at(owner);
      charged.add(new EndpointUpdate(name, name.endpoint().orElseThrow().with(charges)));
    });
    return charged.isEmpty() ? zones : zones.with(charged);
  }

  /// A quick test that spares most writes all other work.
  private boolean mayChangeCharges(EndpointUpdate update) {
    NameState name = update.before();
    return limit.isExempt(update)
        || !name.charges().isEmpty()
        || (name.endpoint().isPresent() && !name.contents().hasSameTypesAs(update.contents()));
  }

  private BudgetCharges settle(EndpointUpdate update) {
    ReturningSets sets = new ReturningSets(update, now);
    List<Deletion> left = new ArrayList<>();
    for (Deletion deletion : sets.open()) {
      List<DeletedSet> missing =
          deletion.missing().stream().filter(it -> !sets.isBack(it)).toList();
      // Only a direct write pays for other values, because a plan adds a name for free.
      boolean isRefundable =
          deletion.missing().stream()
              .filter(sets::isBack)
              .allMatch(it -> sets.isRestored(it) || (isDirect && sets.isReplaceable(it)));
      if (isRefundable && missing.isEmpty()) {
        refund(update, deletion);
      } else if (!missing.isEmpty()) {
        left.add(
            isRefundable
                ? deletion.withMissing(missing)
                : new Deletion(deletion.at(), missing, false, Optional.empty()));
      }
    }
    deletionBy(update).ifPresent(left::add);
    boolean needsMark = !left.isEmpty() || update.contents().has(RecordType.DHCID);
    return new BudgetCharges(left, needsMark && hasLateDhcid(update, sets), limit.isExempt(update));
  }

  /// Empty if the update deletes nothing, or if a return would have nothing to refund.
  private Optional<Deletion> deletionBy(EndpointUpdate update) {
    if (!isDirect || limit.isRoutine(update)) {
      return Optional.empty();
    }
    Optional<DomainName> retirement = retirements.payerOf(update);
    boolean onlyDeletes = ReturningSets.onlyDeletes(state, update);
    boolean tookZoneBudget = onlyDeletes && retirement.isEmpty() && limit.charges(update.zone());
    boolean tookVelocity = onlyDeletes && update.before().settings().velocity().isPresent();
    return retirement.isPresent() || tookZoneBudget || tookVelocity
        ? Optional.of(
                new Deletion(now, ReturningSets.deletedBy(update), tookZoneBudget, retirement))
            .filter(it -> !it.missing().isEmpty())
        : Optional.empty();
  }

  /// A name counts as existing while its deletion can be refunded. Otherwise it could become a
  /// lease by returning with a DHCID.
  private static boolean hasLateDhcid(EndpointUpdate update, ReturningSets sets) {
    NameState name = update.before();
    if (name.contents().has(RecordType.DHCID) || sets.isMissing(RecordType.DHCID)) {
      return name.charges().hasLateDhcid();
    }
    return update.contents().has(RecordType.DHCID)
        && (!name.wanted().isEmpty() || !sets.open().isEmpty());
  }

  private void refund(EndpointUpdate update, Deletion deletion) {
    Zone zone = zones.find(update.zone().name()).orElseThrow();
    if (deletion.retirement().isPresent()) {
      DomainName suffix = deletion.retirement().get();
      Optional<Retirement> next =
          zone.settings().retirement(suffix).map(it -> it.refunded(deletion.at()));
      zones = zones.with(zone.with(zone.settings().withRetirement(suffix, next)));
    } else if (deletion.tookZoneBudget() && isDirect) {
      // ChangeLimit makes the refund for an undo, and a plan is counted in advance.
      Duration window = zone.settings().guards().changeWindow().orElseThrow();
      zones = zones.with(zone.with(zone.spent().refunded(deletion.at(), window)));
    }
  }
}
