package dev.holdfast.server.drift;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.v1.DrainCause;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/// Finds out what a drain does to some names. It runs the store's own refresh on a copy of the
/// state, and so has no rule of its own. For one thread.
public final class DrainCauses {

  /// @param detail is only put into words for names that are listed
  /// @param expected the values that the name is going to have; none if it stays as it is
  public record Finding(
      DrainCause cause, String rule, Supplier<String> detail, List<String> expected) {

    public static Finding of(DrainCause cause, Supplier<String> detail) {
      return new Finding(cause, "", detail, List.of());
    }

    public static Finding frozen(Freeze freeze) {
      return of(DrainCause.DRAIN_CAUSE_FROZEN, () -> Phrases.byWhom(freeze.by()));
    }

    public static Finding changedByHand(NameState name) {
      return of(
          DrainCause.DRAIN_CAUSE_CHANGED_BY_HAND,
          () -> Phrases.byWhom(name.endpoint().orElseThrow().lastEdit().change()));
    }

    boolean isPending() {
      return cause == DrainCause.DRAIN_CAUSE_WAITING_FOR_REFRESH
          || cause == DrainCause.DRAIN_CAUSE_WAITING_FOR_PLANNER
          || cause == DrainCause.DRAIN_CAUSE_WAITING_FOR_ENACTOR;
    }
  }

  private final Set<DomainName> owners = new TreeSet<>();
  private final boolean isPreview;
  private final State settled;
  private final DrainedValues drained;
  private final Function<DomainName, Optional<NameCondition>> conditions;

  /// @param state has the drain, also in a preview
  DrainCauses(State state, Drain drain, List<NameState> names, boolean isPreview) {
    Deque<NameState> open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      NameState name = open.pop();
      // An ALIAS follows its target, which the store refreshes too.
      if (owners.add(name.owner())) {
        open.addAll(DrainedValues.targets(state, name));
      }
    }
    this.isPreview = isPreview;
    this.settled = Refreshes.preview(state, List.copyOf(owners), state.clock());
    this.drained = new DrainedValues(settled, drain);
    this.conditions = Conditions.reader(settled, state.clock());
  }

  boolean covers(NameState name) {
    return owners.contains(name.owner());
  }

  Finding of(NameState name) {
    NameState after = settled.zones().at(name.owner());
    boolean changes = !after.contents().equals(name.contents());
    Optional<RecordSet> kept =
        after.contents().asList().stream()
            .filter(set -> !drained.in(after, set).isEmpty())
            .findFirst();
    // A running drain is pending as long as it removes some addresses, even if others stay.
    Finding found =
        kept.isEmpty() || changes && !isPreview
            ? Finding.of(
                isPreview
                    ? DrainCause.DRAIN_CAUSE_WAITING_FOR_PLANNER
                    : DrainCause.DRAIN_CAUSE_WAITING_FOR_REFRESH,
                () -> deadValues(after))
            : keptBy(after, kept.get().type());
    return changes || kept.isEmpty()
        ? new Finding(
            found.cause(), found.rule(), found.detail(), texts(after, RecordSet::answered))
        : found;
  }

  private Finding keptBy(NameState name, RecordType type) {
    if (!name.definition().has(type)) {
      return name.provenance() instanceof Provenance.ByHand edit && edit.definition().has(type)
          ? Finding.changedByHand(name)
          : Finding.of(DrainCause.DRAIN_CAUSE_NOT_IN_POOL, () -> "");
    }
    NameCondition condition = conditions.apply(name.owner()).orElseThrow();
    return switch (condition.obstacle()) {
      case FROZEN ->
          Finding.frozen(
              settled
                  .freezes()
                  .stoppingAll(name.zone().orElseThrow().name(), name.owner())
                  .orElseThrow());
      case GUARD ->
          new Finding(DrainCause.DRAIN_CAUSE_GUARD, condition.guard(), () -> "", List.of());
      case REFRESH_DUE -> Finding.of(DrainCause.DRAIN_CAUSE_WAITING_FOR_REFRESH, () -> "");
      case NONE, POLICY, LAST_VALUE, NO_DEFINITION -> last(name, type, condition);
    };
  }

  private Finding last(NameState name, RecordType type, NameCondition condition) {
    List<NameCondition.Value> values =
        condition.values().stream().filter(it -> it.type().equals(type)).toList();
    Optional<Alias> alias = name.definition().alias(type);
    if (alias.isPresent()) {
      return Finding.of(
          DrainCause.DRAIN_CAUSE_LAST_ADDRESS, () -> "it is an ALIAS of " + alias.get().target());
    }
    if (values.stream().anyMatch(it -> !it.fact().isDrained())
        && values.stream()
            .anyMatch(it ->
                it.isAnswered()
                    && it.fact().drained() == Fact.Drained.YES
                    && !it.fact().isDown())) {
      return Finding.of(DrainCause.DRAIN_CAUSE_LAST_HEALTHY_ADDRESS, () -> "");
    }
    boolean hasOtherDrains =
        values.stream()
            .anyMatch(it -> it.fact().isDrained() && !drained.has(name, type, it.value()));
    return Finding.of(
        DrainCause.DRAIN_CAUSE_LAST_ADDRESS,
        () -> hasOtherDrains ? "other drains cover the rest" : "");
  }

  private String deadValues(NameState name) {
    List<String> dead =
        conditions.apply(name.owner()).stream()
            .flatMap(it -> it.values().stream())
            .filter(it -> it.isAnswered() && it.fact().isDown())
            .map(it -> RdataText.print(it.type(), it.value()))
            .toList();
    return dead.isEmpty() ? "" : "down: " + String.join(", ", dead);
  }

  /// The chosen addresses of a name, or the chosen targets of its CNAME.
  static List<String> texts(NameState name, Function<RecordSet, List<Rdata>> chosen) {
    return name.contents().asList().stream()
        .filter(set -> RecordSet.canVary(set.type()))
        .flatMap(set -> chosen.apply(set).stream().map(it -> RdataText.print(set.type(), it)))
        .toList();
  }
}
