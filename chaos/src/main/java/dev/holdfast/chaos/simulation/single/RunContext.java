package dev.holdfast.chaos.simulation.single;

import dev.holdfast.chaos.simulation.engine.Counted;
import dev.holdfast.chaos.simulation.engine.Counter;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.chaos.simulation.follower.FollowersAgree;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The time, the log and the counts of one run.
///
/// @param <S> the situations that the run counts
public class RunContext<S extends Enum<S> & Counted> implements Counter<S> {

  private final Timeline timeline = new Timeline();
  private final boolean isLogged;
  private final boolean comparesFollowers;
  private final Map<S, Long> counts;
  private final Sampling<S> sampling;
  private final List<FollowersAgree> followers = new ArrayList<>();
  private EventLog eventLog;

  /// How a simulation samples and counts the checks that every [Store] makes.
  ///
  /// @param followersEvery the followers are compared in the seeds that are multiples of this prime
  public record Sampling<S>(S snapshotCopy, S followersCompared, int followersEvery) {}

  /// @param isLogged whether to keep a log of events
  public RunContext(Sampling<S> sampling, long seed, boolean isLogged) {
    this.comparesFollowers = seed % sampling.followersEvery() == 0;
    this.sampling = sampling;
    this.isLogged = isLogged;
    this.counts = new EnumMap<>(sampling.snapshotCopy().getDeclaringClass());
    this.eventLog = new EventLog(timeline, isLogged);
  }

  /// A store that runs on this context's time.
  public Store newStore(State first) {
    FollowersAgree ofStore =
        new FollowersAgree(comparesFollowers, () -> count(sampling.followersCompared()));
    followers.add(ofStore);
    return new Store(first, timeline::now, () -> count(sampling.snapshotCopy()), ofStore);
  }

  /// Call it at the end of the run. See [FollowersAgree#requireNoneStale].
  public void requireNoStaleFollower() {
    followers.forEach(FollowersAgree::requireNoneStale);
  }

  public final Timeline timeline() {
    return timeline;
  }

  public Instant now() {
    return timeline.now();
  }

  public void pass(Duration time) {
    timeline.after(time.toMillis() * 1000, "time passes", () -> {});
    timeline.step();
  }

  @Override
  public void count(S situation) {
    counts.merge(situation, 1L, Long::sum);
  }

  public Map<S, Long> counts() {
    return counts;
  }

  public EventLog eventLog() {
    return eventLog;
  }

  /// Ends the first run of a seed that has two. The log of a failure shows only the run that has
  /// failed.
  public void beginNextRun() {
    eventLog = new EventLog(timeline, isLogged);
  }
}
