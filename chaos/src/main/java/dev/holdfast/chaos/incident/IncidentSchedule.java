package dev.holdfast.chaos.incident;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.AnswerLog;
import dev.holdfast.chaos.answer.Observer;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.answer.Target;
import dev.holdfast.chaos.incident.side.Region;
import dev.holdfast.chaos.incident.side.ReleaseMoment;
import dev.holdfast.chaos.incident.side.Side;
import dev.holdfast.chaos.incident.timeline.AnswerSummary;
import dev.holdfast.chaos.incident.timeline.Line;
import dev.holdfast.chaos.incident.timeline.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/// The schedule of the replay. Each step happens on both sides at once, and their DNS servers are
/// queried throughout.
///
/// There are two acts. In each, enactor A reads a plan and is paused before it writes; the other
/// enactors apply newer plans until cleanup deletes the plan that A holds; and A is released. In
/// the first act that happens after the cleanup, in the second just when the cleanup begins. At the
/// end newer plans are proposed, to see whether the endpoint can be repaired.
public final class IncidentSchedule {

  /// Enough for the old protocol's cleanup to delete the plan that A holds.
  public static final int NEWER_PLANS = 10;

  private static final int RECOVERY_PLANS = 3;

  /// Questions to each server after each plan, and after each step.
  private static final int QUERIES_PER_PLAN = 12;

  private static final int QUERIES_PER_STEP = 50;

  private static final Observer.Pace PACE =
      new Observer.Pace(Duration.ofMillis(4), Duration.ofSeconds(1));

  private final List<? extends Side> sides;
  private final Timeline timeline;
  private final Stopwatch stopwatch;
  private int printed;

  /// A step on one side; returns its lines of the timeline.
  @FunctionalInterface
  private interface SideStep<T> {
    T play(Side side) throws Exception;
  }

  IncidentSchedule(List<? extends Side> sides, Timeline timeline, Stopwatch stopwatch) {
    this.sides = List.copyOf(sides);
    this.timeline = timeline;
    this.stopwatch = stopwatch;
  }

  /// @return all answers
  AnswerLog play() throws InterruptedException, TimeoutException {
    List<List<Line>> opened = onAll(Side::open);
    List<Target> targets = sides.stream().flatMap(side -> side.targets().stream()).toList();
    try (Observer observer = Observer.start(targets, Region.QUESTIONS, PACE, stopwatch)) {
      print(opened, observer.log());
      timeline.title("A falls behind, and comes back after cleanup has deleted its plan.");
      act(ReleaseMoment.AFTER_CLEAN_UP, observer.log());
      timeline.title("A falls behind again, and comes back just when cleanup begins.");
      act(ReleaseMoment.AT_CLEAN_UP, observer.log());
      timeline.title("Newer plans follow, as always. Is there a way forward?");
      for (int plan = 0; plan < RECOVERY_PLANS; plan++) {
        print(onAll(Side::recover), observer.log());
      }
      return observer.log();
    }
  }

  private void act(ReleaseMoment letLateGo, AnswerLog log)
      throws InterruptedException, TimeoutException {
    print(onAll(Side::holdLate), log);
    List<Long> first = onAll(Side::advance);
    List<Long> last = first;
    for (int plan = 1; plan < NEWER_PLANS; plan++) {
      log.awaitMore(nodes(), QUERIES_PER_PLAN);
      last = onAll(Side::advance);
    }
    List<List<Line>> advanced = new ArrayList<>();
    for (int i = 0; i < sides.size(); i++) {
      advanced.add(
          List.of(Line.plain("plans %d to %d: B and C apply them", first.get(i), last.get(i))));
    }
    print(advanced, log);
    print(onAll(side -> side.cleanUp(letLateGo)), log);
  }

  /// Prints the lines of each side, and then the answers of its servers, including some after the
  /// step.
  private void print(List<List<Line>> columns, AnswerLog log)
      throws InterruptedException, TimeoutException {
    Duration at = stopwatch.elapsed();
    log.awaitMore(nodes(), QUERIES_PER_STEP);
    List<List<Line>> withDig = new ArrayList<>();
    for (int i = 0; i < sides.size(); i++) {
      List<Line> lines = new ArrayList<>(columns.get(i));
      lines.add(AnswerSummary.line(answers(sides.get(i), log)));
      withDig.add(lines);
    }
    printed = log.size();
    timeline.row(at, withDig);
  }

  /// The answers of the side's servers since the last row.
  private Map<String, List<Answer>> answers(Side side, AnswerLog log) {
    Map<String, List<Answer>> answers = new LinkedHashMap<>();
    nodes(side).forEach(node -> answers.put(node, log.since(printed, node, Region.ENDPOINT)));
    return answers;
  }

  private List<String> nodes() {
    return sides.stream().flatMap(side -> nodes(side).stream()).toList();
  }

  static List<String> nodes(Side side) {
    return side.targets().stream().map(Target::node).toList();
  }

  private <T> List<T> onAll(SideStep<T> sideStep) throws InterruptedException {
    List<Callable<T>> tasks = new ArrayList<>();
    sides.forEach(side -> tasks.add(() -> sideStep.play(side)));
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      List<T> results = new ArrayList<>();
      for (Future<T> future : executor.invokeAll(tasks)) {
        results.add(future.get());
      }
      return results;
    } catch (ExecutionException failure) {
      throw UnfinishedIncidentException.because(failure.getCause());
    }
  }
}
