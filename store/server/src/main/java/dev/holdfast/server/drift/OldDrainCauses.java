package dev.holdfast.server.drift;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Legacy;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.Velocity;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.drift.DrainCauses.Finding;
import dev.holdfast.v1.DrainCause;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds out why a name of a planner of release 0.2.0 answers with a drained address. Such a name
/// has pools but no definition, and its planner selects its answer. So this class has to predict
/// that planner's decision from the stored pools and guards. For one thread.
@Legacy
final class OldDrainCauses {

  private record Planned(long generation, DomainName listedAs, PlanTrials trials) {}

  /// How many addresses one change may remove, and the guard that allows no more.
  private record Allowance(int addresses, String rule) {

    Allowance atMost(int limit, String guard) {
      return Math.max(0, limit) < addresses ? new Allowance(Math.max(0, limit), guard) : this;
    }
  }

  private final State state;
  private final Instant now;
  private final DrainedAddresses drained;
  private final boolean isPreview;

  private final List<PlannerStatus> planners;
  private final Map<DomainName, Planned> planned = new HashMap<>();

  /// @param isPreview whether the drain has not started, so that no plan can be meant for it
  OldDrainCauses(
      WaitingNames waiting, State state, Instant now, DrainedAddresses drained, boolean isPreview) {
    this.state = state;
    this.now = now;
    this.drained = drained;
    this.isPreview = isPreview;

    this.planners =
        state.planners().byKey().values().stream().filter(it -> !it.isSilent(now)).toList();
    if (!isPreview) {
      NameRanges ranges = waiting.at(state, now);
      state.plans().sealedNewestFirst().forEach(plan -> addWaiting(ranges, plan));
    }
  }

  private void addWaiting(NameRanges ranges, Plan.Sealed plan) {
    List<DomainName> names = new ArrayList<>();
    PlanTrials trials = new PlanTrials(ranges, _ -> List.of(names));
    BiPredicate<DomainName, NameState> differs = PlannedChange.exists(state, plan);
    ranges
        .partsOf(plan.generation())
        .flatMap(it -> it.waiting().stream())
        .forEach(listedAs -> {
          NameState name = state.zones().at(listedAs);
          if (!planned.containsKey(name.owner())
              && mayDrain(plan, listedAs, name)
              && differs.test(listedAs, name)) {
            planned.put(name.owner(), new Planned(plan.generation(), listedAs, trials));
            names.add(listedAs);
          }
        });
  }

  /// A change of the files may wait for good, and the planner then drains the name by another plan.
  /// Only a name that was changed manually may need a plan that is no failover.
  private boolean mayDrain(Plan.Sealed plan, DomainName listedAs, NameState name) {
    PlanOrigin origin = plan.origin();
    if (!(origin.source() == PlanOrigin.Source.HEALTH
        || origin.isPlanner() && manualChange(name).isPresent())) {
      return false;
    }
    return !addresses(name.contents()).equals(addresses(plan.contents().endpoints().get(listedAs)));
  }

  /// @param tryPlan whether to make a dry run of a waiting plan, which costs as much as enacting it
  Finding of(NameState name, boolean tryPlan) {
    List<Rdata> live = addresses(name.contents());
    Predicate<Rdata> isFree = address -> isFree(name.owner(), address);
    List<Rdata> expected = new ArrayList<>();
    Optional<Finding> kept = Optional.empty();
    boolean canChange = false;
    for (RecordSet set : name.contents()) {
      if (set.type().isAddress()) {
        List<Rdata> answered = set.answered();
        List<Rdata> after = answered;
        if (drained.hasAny(answered)) {
          Optional<Finding> cause = keptBy(name, set.type(), drained.among(answered), isFree);
          kept = kept.isPresent() ? kept : cause;
          canChange |= cause.isEmpty();
          after = cause.isEmpty() ? replacement(name, set.type(), answered, isFree) : answered;
        }
        expected.addAll(after);
      }
    }
    // One record set may keep its address while the other one is still being drained.
    return kept.isPresent() && (isPreview || !canChange)
        ? kept.get()
        : progress(name, live, expected, tryPlan);
  }

  /// The cause for which no planner takes these addresses out of one record set.
  private Optional<Finding> keptBy(
      NameState name, RecordType type, List<Rdata> addresses, Predicate<Rdata> isFree) {
    List<Rdata> pooled = pools(name, type).flatMap(List::stream).toList();
    Optional<Provenance.ByHand> edit = manualChange(name).filter(it -> it.types().contains(type));
    if (!pooled.isEmpty() && edit.isPresent()) {
      // A planner replaces a manual change only if its own choice of addresses changes.
      if (edit.get().planned().find(type).filter(it -> drained.hasAny(it.answered())).isEmpty()) {
        return Optional.of(Finding.changedByHand(name));
      }
    } else if (addresses.stream().noneMatch(pooled::contains)) {
      return Optional.of(Finding.of(DrainCause.DRAIN_CAUSE_NOT_IN_POOL, () -> ""));
    }
    return pooled.stream().noneMatch(isFree)
        ? Optional.of(
            Finding.of(
                DrainCause.DRAIN_CAUSE_LAST_ADDRESS,
                () -> pooled.stream().allMatch(drained::has) ? "" : "other drains cover the rest"))
        : Optional.empty();
  }

  /// The answered addresses that are not drained or, if there are none, those of the best pool.
  private static List<Rdata> replacement(
      NameState name, RecordType type, List<Rdata> answered, Predicate<Rdata> isFree) {
    return Stream.concat(Stream.of(answered), pools(name, type))
        .map(addresses -> addresses.stream().filter(isFree).toList())
        .filter(left -> !left.isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private Finding progress(NameState name, List<Rdata> live, List<Rdata> after, boolean tryPlan) {
    DomainName apex = name.zone().orElseThrow().name();
    Optional<Freeze> freeze = state.freezes().holding(apex, name.owner());
    if (freeze.isPresent()) {
      return Finding.frozen(freeze.get());
    }
    Planned plan = planned.get(name.owner());
    if (plan != null) {
      return ofPlan(plan, tryPlan);
    }
    if (planners.stream().noneMatch(planner -> planner.zones().containsKey(apex))) {
      return Finding.of(DrainCause.DRAIN_CAUSE_NO_PLANNER, () -> "");
    }
    Optional<Drift> report = report(name.owner());
    if (report
        .filter(
            it -> it.cause() == Drift.Cause.FILE_ERROR || it.cause() == Drift.Cause.NOT_PROPOSED)
        .isPresent()) {
      return Finding.of(DrainCause.DRAIN_CAUSE_NOT_PLANNED, report.get()::detail);
    }
    return limitedBy(name, live, after)
        .orElseGet(() ->
            new Finding(
                DrainCause.DRAIN_CAUSE_WAITING_FOR_PLANNER,
                "",
                () -> isPreview ? "" : report.map(Drift::detail).orElse(""),
                after.stream()
                    .map(it ->
                        RdataText.print(it.length() == 4 ? RecordType.A : RecordType.AAAA, it))
                    .toList()));
  }

  private static Finding ofPlan(Planned planned, boolean tryPlan) {
    Optional<Refusal> refusal =
        tryPlan
            ? planned.trials().refusal(planned.generation(), planned.listedAs())
            : Optional.empty();
    long generation = planned.generation();
    // The text of a refusal may name an alias that the caller is not allowed to read.
    return refusal.isPresent()
        ? new Finding(
            DrainCause.DRAIN_CAUSE_GUARD,
            refusal.get().rule(),
            () -> "plan %d is refused".formatted(generation),
            List.of())
        : Finding.of(DrainCause.DRAIN_CAUSE_WAITING_FOR_ENACTOR, () -> "plan " + generation);
  }

  /// Follows a planner's steps: it adds the new addresses, and then removes as many as the guards
  /// allow each time. A running drain counts as limited only once no further step is possible.
  private Optional<Finding> limitedBy(NameState name, List<Rdata> live, List<Rdata> after) {
    if (live.size() == 1) {
      // The guards always allow the replacement of an only address.
      return Optional.empty();
    }
    GuardSettings guards = name.settings();
    Endpoint endpoint = name.endpoint().orElseThrow();
    int toRemove = (int) live.stream().filter(address -> !after.contains(address)).count();
    int toAdd = after.size() - (live.size() - toRemove);
    int present = live.size();
    int lately =
        guards.velocity().map(limit -> endpoint.removals().within(limit.window(), now)).orElse(0);

    while (toRemove > 0) {
      Allowance allowed = allowance(guards, present, lately, toRemove);
      if (allowed.addresses() == 0 && toAdd == 0) {
        String detail = "%d of %d addresses may not be removed".formatted(toRemove, present);
        return Optional.of(
            new Finding(DrainCause.DRAIN_CAUSE_GUARD, allowed.rule(), () -> detail, List.of()));
      }
      if (!isPreview) {
        break;
      }
      present += toAdd - allowed.addresses();
      toAdd = 0;
      toRemove -= allowed.addresses();
      lately += allowed.addresses();
    }
    return Optional.empty();
  }

  private static Allowance allowance(GuardSettings guards, int present, int lately, int wanted) {
    Allowance allowed =
        new Allowance(wanted, "")
            .atMost(present - guards.minAddresses().orElse(0), MinAddresses.RULE)
            .atMost(present * guards.maxRemovalPercent().orElse(100) / 100, MaxRemoval.RULE);
    return guards
        .velocity()
        .map(it -> allowed.atMost((present + lately) * it.percent() / 100 - lately, Velocity.RULE))
        .orElse(allowed);
  }

  private Optional<Drift> report(DomainName owner) {
    return planners.stream()
        .flatMap(planner -> Stream.ofNullable(planner.names().get(owner)))
        .map(PlannerStatus.Drifting::drift)
        .filter(drift -> drift.cause() != Drift.Cause.NEWER_FILES)
        .findFirst();
  }

  /// Whether neither this drain nor another one covers an address at a name.
  private boolean isFree(DomainName owner, Rdata address) {
    return !drained.has(address)
        && state.drains().holding(address).stream()
            .noneMatch(drain -> !drain.isExpired(now) && drain.covers(owner, state.zones()));
  }

  private static Stream<List<Rdata>> pools(NameState name, RecordType type) {
    return name.endpoint().orElseThrow().pools().inOrder().stream()
        .filter(pool -> pool.type().equals(type))
        .map(Pools.Pool::values);
  }

  private static Optional<Provenance.ByHand> manualChange(NameState name) {
    return name.endpoint().map(Endpoint::provenance).orElse(Provenance.UNKNOWN)
            instanceof Provenance.ByHand edit
        ? Optional.of(edit)
        : Optional.empty();
  }

  private static List<Rdata> addresses(RecordSets contents) {
    return ReachableAddresses.direct(contents).addresses();
  }
}
