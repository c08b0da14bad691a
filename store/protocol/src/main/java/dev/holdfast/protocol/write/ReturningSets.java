package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.BudgetCharges.DeletedSet;
import dev.holdfast.endpoint.BudgetCharges.Deletion;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.ZoneSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares the write of one name with the deletions for which that name is still charged.
final class ReturningSets {

  private final EndpointUpdate update;
  private final Instant now;

  /// The deletions that still count for the budget that has paid for them.
  private final List<Deletion> open;

  ReturningSets(EndpointUpdate update, Instant now) {
    this.update = update;
    this.now = now;
    this.open =
        update.before().charges().deletions().stream()
            .filter(it -> isWithin(window(it), it))
            .toList();
  }

  private Duration window(Deletion deletion) {
    ZoneSettings zone = update.zone().settings();
    if (deletion.retirement().isPresent()) {
      return zone.retirement(deletion.retirement().get())
          .map(it -> it.terms().window())
          .orElse(Duration.ZERO);
    }
    return velocityWindow()
        .filter(_ -> !deletion.tookZoneBudget())
        .or(zone.guards()::changeWindow)
        .orElse(Duration.ZERO);
  }

  private Optional<Duration> velocityWindow() {
    return update.before().settings().velocity().map(VelocityLimit::window);
  }

  private boolean isWithin(Duration window, Deletion deletion) {
    return deletion.at().plus(window).isAfter(now);
  }

  List<Deletion> open() {
    return open;
  }

  /// The record sets that `update` deletes. One with a definition gets a digest that nothing
  /// matches, because a put of the same values would not bring its health checks back.
  static List<DeletedSet> deletedBy(EndpointUpdate update) {
    NameState name = update.before();
    return name.contents().asList().stream()
        .filter(set -> !update.contents().has(set.type()))
        .map(set ->
            new DeletedSet(
                set.type(),
                name.definition().types().contains(set.type()) ? PlanDigest.EMPTY : digest(set),
                set.rdata().size()))
        .toList();
  }

  private static Digest digest(RecordSet set) {
    return PlanDigest.extend(PlanDigest.EMPTY, DomainName.ROOT, RecordSets.of(set.withTtl(0)));
  }

  /// Whether `update` takes record sets away, and changes nothing else. An ALIAS is wanted for both
  /// address families, also for one that its target lacks and that thus has no record set.
  static boolean onlyDeletes(State state, EndpointUpdate update) {
    return changedTypes(update).stream()
        .allMatch(type ->
            !update.contents().has(type)
                && (update.before().contents().has(type)
                    || (state.has(Feature.SINGLE_CHARGES)
                        && !update.after().live().wanted().has(type))));
  }

  private static List<RecordType> changedTypes(EndpointUpdate update) {
    return update.before().wanted().differing(update.after().live().wanted());
  }

  /// Whether the write only fills the gap that a deletion has left, with whatever values.
  boolean fillsGap() {
    return !open.isEmpty()
        && (update.before().wanted().isEmpty()
            || changedTypes(update).stream().allMatch(this::isMissing));
  }

  /// Whether the write only brings back what was deleted. TTLs may differ.
  boolean restores() {
    return missing()
        .filter(this::isRestored)
        .map(DeletedSet::type)
        .toList()
        .containsAll(changedTypes(update));
  }

  boolean isMissing(RecordType type) {
    return missing().anyMatch(it -> it.type().equals(type));
  }

  private Stream<DeletedSet> missing() {
    return open.stream().flatMap(it -> it.missing().stream());
  }

  boolean isBack(DeletedSet set) {
    return update.contents().has(set.type());
  }

  boolean isRestored(DeletedSet set) {
    return update
        .contents()
        .find(set.type())
        .filter(it -> digest(it).equals(set.digest()))
        .isPresent();
  }

  /// Whether no guard on removals could have refused to give the record set other values in one
  /// edit. Otherwise a deletion and a return would be a free way around those guards.
  boolean isReplaceable(DeletedSet set) {
    GuardSettings guards = update.before().settings();
    boolean isGuarded = guards.maxRemovalPercent().isPresent() || guards.velocity().isPresent();
    boolean mayLeadToSeveral =
        set.type().equals(RecordType.CNAME) || (set.type().isAddress() && set.values() > 1);
    return !isGuarded || !mayLeadToSeveral;
  }

  /// The restored record sets whose deletion `velocity` still counts.
  RecordSets restoredForVelocity() {
    return RecordSets.of(
        open.stream()
            .filter(it -> velocityWindow().map(window -> isWithin(window, it)).orElse(true))
            .flatMap(it -> it.missing().stream())
            .filter(this::isRestored)
            .map(it -> update.contents().find(it.type()).orElseThrow())
            .distinct()
            .toList());
  }
}
