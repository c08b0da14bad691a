package dev.holdfast.protocol;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.GuardedChange;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.ZoneSettings;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks changes against all guards: at the endpoints they write, and at the aliases whose answers
/// change with them. Returns every refusal that no override lifts, not only the first.
final class GuardCheck {

  private final Zones live;
  private final Zones after;
  private final OverrideUse overrides;
  private final Instant now;

  /// @param live what is answered now
  /// @param after what would be
  GuardCheck(Zones live, Zones after, OverrideUse overrides, Instant now) {
    this.live = live;
    this.after = after;
    this.overrides = overrides;
    this.now = now;
  }

  /// The refusals of `changes`, which are made together.
  List<Refusal.GuardBroken> refusals(ChangesByOwner changes) {
    List<Refusal.GuardBroken> refusals = new ArrayList<>();
    for (EndpointUpdate change : changes.all()) {
      judge(change, refusals);
    }
    for (DomainName alias : new AffectedAliases(live, after).to(changes.all())) {
      if (!changes.contains(alias)) {
        judgeAlias(live.at(alias), refusals);
      }
    }
    return refusals;
  }

  private void judge(EndpointUpdate change, List<Refusal.GuardBroken> refusals) {
    NameState before = change.before();
    int lostLately = lostLately(before.endpoint(), before.settings());
    judge(before, guarded(before, change.contents(), lostLately), refusals);
    if (Occlusion.begins(change)) {
      Occlusion.hidden(change, live, after)
          .filter(hidden -> !overrides.lift(NeverEmpty.RULE, hidden))
          .limit(Occlusion.MOST_LISTED)
          .map(hidden -> Occlusion.refusal(hidden, change.owner()))
          .forEach(refusals::add);
    }
  }

  /// An alias holds what it held. It is judged where that leads to other addresses than before.
  private void judgeAlias(NameState alias, List<Refusal.GuardBroken> refusals) {
    GuardedChange change = guarded(alias, alias.contents(), 0);
    if (!change.reached().equals(change.reachable())) {
      judge(alias, change, refusals);
    }
  }

  private GuardedChange guarded(NameState before, RecordSets next, int lostLately) {
    RecordSets contents = before.contents();
    return new GuardedChange(
        before.settings(),
        overrides.answersOf(contents),
        overrides.answersOf(next),
        AliasResolver.of(live, contents),
        reachable(contents, next),
        lostLately);
  }

  /// An alias may be led out of the store, to addresses nobody here can count. But where it stays
  /// as it is, and a new delegation or DNAME hides what it led to, it reaches nothing.
  private ReachableAddresses reachable(RecordSets contents, RecordSets next) {
    ReachableAddresses reach = AliasResolver.of(after, next);
    boolean isHidden =
        reach.outside()
            && next.aliasTarget().equals(contents.aliasTarget())
            && AliasResolver.isHidden(live, after, next);
    return isHidden ? ReachableAddresses.NOTHING : reach;
  }

  private void judge(NameState name, GuardedChange change, List<Refusal.GuardBroken> refusals) {
    for (Guard guard : Guards.OF_ENDPOINTS) {
      Optional<Guard.Violation> found = guard.judge(change);
      if (found.isPresent() && !overrides.lift(guard.rule(), name.owner(), change)) {
        refusals.add(
            new Refusal.GuardBroken(
                name.owner(), found.get(), setBy(guard, name), Optional.empty()));
      }
    }
  }

  private static Refusal.SetBy setBy(Guard guard, NameState name) {
    ZoneSettings zone = name.zone().orElseThrow().settings();
    if (guard.isSetIn(zone.guardsAt().getOrDefault(name.owner(), GuardSettings.NONE))) {
      return Refusal.SetBy.ENDPOINT;
    }
    return guard.isSetIn(zone.guards()) ? Refusal.SetBy.ZONE : Refusal.SetBy.DEFAULT;
  }

  private int lostLately(Optional<Endpoint> endpoint, GuardSettings settings) {
    Optional<VelocityLimit> limit = settings.velocity();
    return limit.isEmpty() || endpoint.isEmpty()
        ? 0
        : endpoint.get().removals().within(limit.get().window(), now);
  }

  /// `change`, once it is written, with what the endpoint loses by it counted; empty where
  /// `velocity` is not set or there is nothing to count.
  static Optional<EndpointUpdate> counted(
      Zones live, Zones after, EndpointUpdate change, Instant now) {
    Optional<VelocityLimit> limit = change.before().settings().velocity();
    if (limit.isEmpty()) {
      return Optional.empty();
    }
    ReachableAddresses reached = AliasResolver.of(live, change.before().contents());
    int lost = reached.lost(AliasResolver.of(after, change.contents()));
    Endpoint endpoint = change.after();
    Endpoint counted = endpoint.with(endpoint.removals().with(lost, limit.get().window(), now));
    return counted == endpoint
        ? Optional.empty()
        : Optional.of(new EndpointUpdate(change.written(), counted));
  }
}
