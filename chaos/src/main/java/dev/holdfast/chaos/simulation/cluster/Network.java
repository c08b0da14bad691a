package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.chaos.simulation.engine.Timeline;
import java.util.HashSet;
import java.util.Set;

/// Carries messages with random delays, so that they arrive out of order. Some are lost, some
/// arrive twice, and a cut connection delivers nothing.
public final class Network {

  private record Direction(int from, int to) {}

  private final Timeline timeline;
  private final Tally tally;
  private final SeededRandom random;
  private final Set<Direction> cut = new HashSet<>();
  private double loss;
  private double duplication;
  private long slownessMicros;

  public Network(Timeline timeline, Tally tally, SeededRandom random) {
    this.timeline = timeline;
    this.tally = tally;
    this.random = random;
  }

  /// Sends a message; `delivery` runs when it arrives, if it does.
  public void send(int from, int to, String label, Runnable delivery) {
    if (random.happens(loss)) {
      tally.count(CoverageGoal.MESSAGE_LOST);
      return;
    }
    carry(from, to, label, delivery);
    if (random.happens(duplication)) {
      tally.count(CoverageGoal.MESSAGE_TWICE);
      carry(from, to, label, delivery);
    }
  }

  private void carry(int from, int to, String label, Runnable delivery) {
    long delay = random.skewed(100, 5_000) + random.skewed(0, slownessMicros);
    timeline.after(
        delay,
        label,
        () -> {
          if (isCut(from, to)) {
            tally.count(CoverageGoal.MESSAGE_CUT_OFF);
          } else {
            delivery.run();
          }
        });
  }

  public boolean isCut(int from, int to) {
    return !cut.isEmpty() && cut.contains(new Direction(from, to));
  }

  /// Drops everything from one network id to the other from here on.
  public void cut(int from, int to) {
    cut.add(new Direction(from, to));
  }

  public void join(int from, int to) {
    cut.remove(new Direction(from, to));
  }

  /// Ends all cuts, losses, repetitions and extra delays.
  public void heal() {
    cut.clear();
    loss = 0;
    duplication = 0;
    slownessMicros = 0;
  }

  public void loseShare(double share) {
    loss = share;
  }

  public void repeatShare(double share) {
    duplication = share;
  }

  /// The longest extra delay of a message.
  public void slowDown(long micros) {
    slownessMicros = micros;
  }
}
