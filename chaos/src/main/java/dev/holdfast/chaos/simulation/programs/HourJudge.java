package dev.holdfast.chaos.simulation.programs;

import dev.holdfast.chaos.simulation.engine.Counter;
import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.guard.Guard;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Judges the updates of one hour, at whose beginning both budgets are full. It measures damage by
/// comparing the values of the lasting names with those at that beginning.
final class HourJudge {

  private static final Set<Situation> ALWAYS_PASSING =
      Set.of(Situation.CHALLENGE, Situation.LEASE, Situation.RETURNED, Situation.NEW_SERVICE);

  private final Zones beginning;
  private final Set<DomainName> lasting;
  private final boolean isCalm;
  private final Counter<Situation> counter;
  private final Set<DomainName> damaged = new TreeSet<>();
  private int largestSize;
  private int moves;
  private int endedServices;

  /// @param isCalm whether no faulty script runs
  HourJudge(State state, List<DomainName> lasting, boolean isCalm, Counter<Situation> counter) {
    this.beginning = state.zones();
    this.lasting = Set.copyOf(lasting);
    this.isCalm = isCalm;
    this.counter = counter;
    this.largestSize = zone(state).answering();
  }

  void accepted(Update update, State after) {
    counter.count(update.purpose());
    moves += update.purpose() == Situation.MOVE ? 1 : 0;
    endedServices += update.purpose() == Situation.ENDED_SERVICE ? 1 : 0;
    new Command.Branch(update.puts(), update.deletions())
        .owners()
        .filter(lasting::contains)
        .forEach(it -> compare(it, after.zones().contents(it)));

    // The store's share also refers to the names that are retired at the moment.
    largestSize = Math.max(largestSize, zone(after).answering() + deletions(after));
    int share = largestSize * Layout.PERCENT / 100;
    if (damaged.size() > changes(after) + deletions(after)) {
      throw new BreachException(
          "containment",
          "the budgets count %d changes and %d deletions, but these names have lost values: %s"
              .formatted(changes(after), deletions(after), damaged));
    }
    if (damaged.size() > share + Layout.DELETIONS.budget()) {
      throw new BreachException(
          "containment", "more names have lost values than both budgets allow: " + damaged);
    }
    if (changes(after) > share) {
      counter.count(Situation.OVERDRAWN);
    }
    if (changes(after) >= share && ALWAYS_PASSING.contains(update.purpose())) {
      counter.count(Situation.ROUTINE_WITHOUT_BUDGET);
    }
  }

  private void compare(DomainName owner, RecordSets live) {
    boolean isIntact =
        beginning.contents(owner).asList().stream()
            .allMatch(set ->
                live.find(set.type()).filter(it -> it.rdata().equals(set.rdata())).isPresent());
    // A name that looks like a challenge is one once it has no address.
    if (isIntact
        || counter.exempts(
            Situation.CHALLENGE_LOST,
            owner.beginsWith("_acme-challenge.") && !beginning.contents(owner).has(RecordType.A))) {
      damaged.remove(owner);
    } else {
      damaged.add(owner);
    }
  }

  void refused(Update update, State state, List<Refusal> refusals) {
    if (isCalm || ALWAYS_PASSING.contains(update.purpose())) {
      throw new BreachException("routine", "%s is refused: %s".formatted(update, refusals));
    }
    if (refusals.getFirst() instanceof Refusal.GuardBroken broken) {
      if (broken.violation() instanceof Guard.Violation.OverBudget over) {
        counter.count(Situation.REFUSED_FOR_NOW);
        judgeAdvice(update, state.at(over.fitsAt()), broken, true);
      } else if (broken.violation() instanceof Guard.Violation.TooManyChanged) {
        counter.count(Situation.REFUSED_FOR_GOOD);
        judgeAdvice(update, state.at(state.clock().plus(Duration.ofDays(30))), broken, false);
      }
    }
  }

  /// Repeats a refused update on a copy of the state, in which only time has passed.
  private static void judgeAdvice(Update update, State later, Refusal refusal, boolean mustFit) {
    boolean fits =
        Protocol.apply(later, Request.of("judge", update.command(later)), later.clock())
            .reply()
            .outcome()
            .refusals()
            .stream()
            .noneMatch(it -> it.rule().equals(refusal.rule()));
    if (fits != mustFit) {
      throw new BreachException(
          "true advice", "at %s, this refusal proves wrong: %s".formatted(later.clock(), refusal));
    }
  }

  /// After a calm hour, the budgets count exactly the moves and the ended services. A service is
  /// one retirement, and its TXT name is one change.
  void end(State state) {
    if (!isCalm) {
      return;
    }
    counter.count(Situation.CALM_HOUR);
    if (changes(state) != moves + endedServices || deletions(state) != endedServices) {
      throw new BreachException(
          changes(state) < moves + endedServices ? "containment" : "routine",
          "the budgets count %d changes and %d deletions for %d moves and %d ended services"
              .formatted(changes(state), deletions(state), moves, endedServices));
    }
  }

  private static int changes(State state) {
    return zone(state).spent().within(Layout.HOUR, state.clock());
  }

  private static int deletions(State state) {
    return zone(state)
        .settings()
        .retirement(Layout.ZONE)
        .orElseThrow()
        .spent()
        .within(Layout.DELETIONS.window(), state.clock());
  }

  private static Zone zone(State state) {
    return state.zones().find(Layout.ZONE).orElseThrow();
  }
}
