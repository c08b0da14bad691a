package dev.holdfast.chaos.bench.apply;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Step;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/// CleanUp that deletes 1 000 sealed plans of 100 endpoints each, which were never enacted, and
/// which a newer plan replaces at all their endpoints. They name 1 000 endpoints in all.
@State(Scope.Thread)
public class CleanUpBenchmark {

  static final int PLANS = 1_000;

  private static final int PLAN_ENDPOINTS = 100;

  /// How many endpoints the plans name together. It equals the size of the smallest zone, so that
  /// the plans are the same for all sizes.
  private static final int CONCERNED = 1_000;

  /// Whether the newer plan is live. If it is not, the endpoints are still older than the old
  /// plans, and only the newer plan shows that the old ones are not needed.
  public enum Newest {
    LIVE,
    SEALED
  }

  @Param({"1000", "100000", "1000000"})
  int endpoints;

  @Param Newest newest;

  private Round round;

  @Setup
  public void fill(BenchmarkParams run) {
    LoadedStore store = LoadedStore.shared(endpoints);
    int[] concerned = IntStream.of(Endpoints.drawn(endpoints)).limit(CONCERNED).toArray();
    int[] orders = Endpoints.drawn(CONCERNED);
    for (int plan = 0; plan < PLANS; plan++) {
      int from = plan * PLAN_ENDPOINTS;
      int[] planned = Arrays.copyOfRange(orders, from, from + PLAN_ENDPOINTS);
      store.seal(IntStream.of(planned).map(i -> concerned[i]).toArray(), 2);
    }
    long generation = store.seal(concerned, 3);
    if (newest == Newest.LIVE) {
      store.enact(generation);
    }
    Command.CleanUp cleanUp = new Command.CleanUp(1, Duration.ofDays(1), Optional.empty());
    round =
        new Round(store.state(), List.of(cleanUp), 1, CleanUpBenchmark::deletedAll)
            .warmedUp(run, 20);
  }

  private static boolean deletedAll(Outcome outcome) {
    return outcome instanceof Outcome.CleanedUp cleaned && cleaned.cleaned().size() == PLANS;
  }

  @Benchmark
  public Step cleanUp() {
    return round.apply();
  }
}
