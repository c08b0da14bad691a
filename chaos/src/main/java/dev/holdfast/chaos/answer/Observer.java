package dev.holdfast.chaos.answer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// Queries all targets continuously and records their answers.
///
/// Each target gets its next question only after the last one was answered or timed out. So the
/// record has each node's answers in order, and an older plan after a newer one is a real step
/// back.
public final class Observer implements AutoCloseable {

  private final AnswerLog log = new AnswerLog();
  private final Consumer<Observation> seen;

  /// A virtual thread would wait until the busy clients of the same JVM release a carrier thread.
  /// It would then see few answers, and see a recovery late.
  private final ExecutorService askers =
      Executors.newThreadPerTaskExecutor(
          Thread.ofPlatform().name("dns-observer").daemon().factory());

  private final List<Future<?>> asking = new ArrayList<>();
  private final List<Question> questions;
  private final Pace pace;
  private final Stopwatch stopwatch;
  private volatile boolean closed;

  /// @param interval from an answer to the next question to the same target
  public record Pace(Duration interval, Duration timeout) {}

  private Observer(
      List<Question> questions,
      Pace pace,
      Stopwatch stopwatch,
      Optional<Consumer<Observation>> seen) {
    this.questions = List.copyOf(questions);
    this.pace = pace;
    this.stopwatch = stopwatch;
    this.seen = seen.orElse(log::add);
  }

  /// @param questions asked in turn, repeatedly
  public static Observer start(
      List<Target> targets, List<Question> questions, Pace pace, Stopwatch stopwatch) {
    Observer observer = new Observer(questions, pace, stopwatch, Optional.empty());
    targets.forEach(observer::begin);
    return observer;
  }

  /// Starts without targets and keeps no record.
  ///
  /// @param seen receives each observation, from several threads
  public static Observer of(
      List<Question> questions, Pace pace, Stopwatch stopwatch, Consumer<Observation> seen) {
    return new Observer(questions, pace, stopwatch, Optional.of(seen));
  }

  /// Adds a target.
  public synchronized void begin(Target target) {
    asking.add(askers.submit(() -> ask(target)));
  }

  public AnswerLog log() {
    return log;
  }

  private void ask(Target target) {
    try (Dig dig = Dig.at(target, pace.timeout())) {
      for (int turn = 0; !closed; turn++) {
        Question question = questions.get(turn % questions.size());
        Answer answer = dig.ask(question);
        seen.accept(new Observation(stopwatch.elapsed(), target.node(), question, answer));
        Thread.sleep(pace.interval());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException problem) {
      throw new UncheckedIOException(
          "cannot query %s at %s".formatted(target.node(), target.address()), problem);
    }
  }

  /// Returns when the last question has been answered or timed out.
  ///
  /// @throws IllegalStateException if querying a target ended early: the record then has a gap and
  ///   proves nothing
  @Override
  public void close() {
    closed = true;
    askers.close();
    for (Future<?> each : asking) {
      try {
        each.get();
      } catch (ExecutionException problem) {
        throw new IllegalStateException("the DNS observer failed", problem.getCause());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
