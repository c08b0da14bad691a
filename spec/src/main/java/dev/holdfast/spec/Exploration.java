package dev.holdfast.spec;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// Takes random walks through models that are too large to visit completely, for a given time.
///
/// The models run in parallel, one per CPU, and share the time equally. The seed decides their
/// order, so short runs with different seeds reach different models. The walks through one model
/// depend only on the seed, so a run of that model alone repeats its finding.
public final class Exploration {

  /// With less time for a model, TLC would mostly parse modules.
  private static final Duration MIN_SHARE = Duration.ofSeconds(2);

  /// The walks through one model, which end at the first finding.
  public record Result(Model model, CheckRun.Outcome outcome) {

    public boolean holds() {
      return outcome.found() instanceof TlcResult.Held;
    }
  }

  private record Turn(Model model, Duration time) {}

  private final Queue<Model> waiting;
  private final int lanes;
  private final long endNanos;
  private final Consumer<Result> listener;
  private final List<Result> results = new ArrayList<>();
  private boolean hasStarted;

  private Exploration(List<Model> models, Duration time, Consumer<Result> listener) {
    this.waiting = new ArrayDeque<>(models);
    this.lanes = Math.min(Runtime.getRuntime().availableProcessors(), models.size());
    this.endNanos = System.nanoTime() + time.toNanos();
    this.listener = listener;
  }

  /// The models of those checks that must hold and have a bound to raise. An induction is left out,
  /// because it takes only one step from each state.
  public static List<Model> models(List<Check> checks) {
    return checks.stream()
        .filter(check -> check.expected() instanceof Expectation.Holds && !check.isInduction())
        .flatMap(check -> Model.builtIn(check.configuration()).stream())
        .filter(model -> !model.bounds().isEmpty())
        .map(Model::withHigherBounds)
        .toList();
  }

  /// Returns the results of the models that the time was enough for.
  ///
  /// @param models at least one
  /// @param listener receives one result at a time, as soon as it is known
  public static List<Result> run(
      List<Model> models, Duration time, long seed, Consumer<Result> listener)
      throws InterruptedException {
    List<Model> shuffled = new ArrayList<>(models);
    Collections.shuffle(shuffled, new Random(seed));
    return new Exploration(shuffled, time, listener).run(seed);
  }

  private List<Result> run(long seed) throws InterruptedException {
    try (TlcPool pool = TlcPool.forLongUse();
        ExecutorService executor = Executors.newFixedThreadPool(lanes)) {
      Callable<Void> lane =
          () -> {
            for (Optional<Turn> turn = next(); turn.isPresent(); turn = next()) {
              Model model = turn.get().model();
              add(new Result(model, CheckRun.walks(model, turn.get().time(), seed, pool)));
            }
            return null;
          };
      for (Future<Void> ended : executor.invokeAll(Collections.nCopies(lanes, lane))) {
        Checker.result(ended);
      }
    }
    return List.copyOf(results);
  }

  private synchronized Optional<Turn> next() {
    Duration left = Duration.ofNanos(endNanos - System.nanoTime());
    if (waiting.isEmpty() || (hasStarted && left.isNegative())) {
      return Optional.empty();
    }
    hasStarted = true;
    Duration share = left.dividedBy(Math.ceilDiv(waiting.size(), lanes));
    return Optional.of(new Turn(waiting.remove(), Collections.max(List.of(share, MIN_SHARE))));
  }

  private synchronized void add(Result result) {
    results.add(result);
    listener.accept(result);
  }
}
