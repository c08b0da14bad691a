package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.chaos.simulation.judge.CommandListener;
import dev.holdfast.chaos.simulation.judge.Sample;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A follower that has taken in a change shows the same as a follower that is built from the new
/// state. The compiler makes each follower decide about each kind of change, and this judge checks
/// the decisions.
///
/// At a sampled step, the followers first skip to the state before the command and are read, which
/// fills their caches. They then take in that command alone, with the time that has passed. A later
/// change would often hide the fault: a follower that ignores a new freeze is right again after the
/// next write of the frozen name.
public final class FollowersAgree implements CommandListener {

  public static final String PROMISE = "followers agree";

  /// The index of answers waits this long before a write makes it examine other held names again.
  private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

  /// A step after such a pause is a kind of its own, because something may have expired.
  private static final Duration LONG_PAUSE = Duration.ofMinutes(1);

  private record Kind(Class<?> command, boolean isRefused, boolean isAfterPause) {}

  private record Followed(String name, Supplier<Follower> builder, Follower follower) {
    Followed(String name, Supplier<Follower> builder) {
      this(name, builder, builder.get());
    }
  }

  private final Sample sample = new Sample(1);
  private final boolean isOn;
  private final Runnable onComparison;
  private List<Followed> followed = List.of();
  private Instant time = Instant.MIN;
  private Optional<BreachException> breach = Optional.empty();

  /// @param isOn whether this run compares at all. Many comparisons in a few runs cost the same as
  ///   a few in each run, and test followers with a longer history
  public FollowersAgree(boolean isOn, Runnable onComparison) {
    this.isOn = isOn;
    this.onComparison = onComparison;
  }

  /// Replaces all followers, as the restart of a node does.
  public void restart() {
    followed = List.of();
  }

  @Override
  public void carriedOut(State before, Request request, Step step) {
    if (!isOn || breach.isPresent() || before.zones().apexes().isEmpty()) {
      return;
    }
    State after = step.state();
    Kind kind =
        new Kind(
            request.command().getClass(),
            step.reply().outcome() instanceof Outcome.Refused,
            after.clock().isAfter(before.clock().plus(LONG_PAUSE)));
    if ((kind.isAfterPause() || !kind.isRefused())
        && sample.includes(kind, before, after.clock())) {
      onComparison.run();
      compare(before.at(time), request.command(), after);
    }
  }

  /// Reports the first difference. A run goes on after a difference, because no agent reads these
  /// followers. So a broken promise to clients is reported first, if the run has both.
  ///
  /// @throws BreachException if a follower has differed from a new one, or has failed
  public void requireNoneStale() {
    if (breach.isPresent()) {
      throw breach.get();
    }
  }

  private void compare(State before, Command command, State result) {
    if (followed.isEmpty()) {
      followed = all(before.zones().apexes().last());
    }
    State after = result.at(before.clock().plus(SETTLING_TIME));
    time = after.clock();
    for (Followed one : followed) {
      breach =
          difference(one, before, after)
              .map(what ->
                  new BreachException(
                      PROMISE,
                      "%s is wrong after %s at second %d, revision %d: %s"
                          .formatted(
                              one.name(),
                              command,
                              Duration.between(Timeline.BEGINNING, result.clock()).toSeconds(),
                              result.revision(),
                              what)));
      if (breach.isPresent()) {
        return;
      }
    }
  }

  private static List<Followed> all(DomainName privateZone) {
    return List.of(
        new Followed("AnswerIndex", Conditions::new),
        new Followed("WaitingNames or PlanObstacles", Waits::new),
        new Followed("DefinitionFeed", PlannerDefinitions::new),
        new Followed("DefinedPools", PoolsOfChecks::new),
        new Followed("AnswerCache", CachedAnswers::new),
        new Followed("CatalogZone or ZoneView", () -> new PublicZones(privateZone)));
  }

  private static Optional<String> difference(Followed one, State before, State after) {
    try {
      var _ = one.follower().read(before, after.zones());
      Map<?, ?> old = one.follower().read(after, before.zones());
      Map<?, ?> fresh = one.builder().get().read(after, before.zones());
      return Stream.concat(old.keySet().stream(), fresh.keySet().stream())
          .filter(key -> !Objects.equals(old.get(key), fresh.get(key)))
          .map(key ->
              "for %s it has %s, but a new one has %s".formatted(key, old.get(key), fresh.get(key)))
          .min(Comparator.naturalOrder());
    } catch (RuntimeException failure) {
      return Optional.of(failure + " at " + Stream.of(failure.getStackTrace()).limit(8).toList());
    }
  }
}
