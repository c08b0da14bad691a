package dev.holdfast.chaos.bench.apply;

import dev.holdfast.chaos.measure.Table;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.stream.IntStream;

/// Measures the heap for an endpoint with four A and four AAAA addresses, and what its history and
/// a plan that names it add.
///
/// ```
/// ./mvnw -q -Pbenchmark -pl chaos -am process-test-classes -Dbenchmark=apply.HeapPerEndpoint
/// ```
public final class HeapPerEndpoint {

  private static final int ENDPOINTS = 1_000_000;

  /// Below the limit for the staged contents of one caller.
  private static final int PLAN_ENDPOINTS = 250_000;

  private static final int NOISE = 1 << 16;

  /// Octets per endpoint.
  ///
  /// @param live with one live version, no history and no plan
  /// @param earlier for each earlier version in its history
  /// @param plan for a kept plan with the live contents
  record Weights(long live, long earlier, long plan) {}

  private HeapPerEndpoint() {}

  public static void main(String[] args) {
    int endpoints = args.length > 0 ? Integer.parseInt(args[0]) : ENDPOINTS;
    Weights weights = measure(endpoints);
    System.out.print(
        Table.heading("bytes of heap per endpoint, of " + endpoints, "")
            + Table.row("live, A and AAAA with 4 addresses each", "" + weights.live())
            + Table.row("each earlier version in its history adds", "" + weights.earlier())
            + Table.row("a kept plan that is live adds", "" + weights.plan()));
  }

  static Weights measure(int endpoints) {
    LoadedStore.of(1_000);
    long empty = used();
    LoadedStore store = LoadedStore.of(endpoints);
    long live = used() - empty;
    store.put(endpoints, 1);
    long earlier = used() - empty - live;
    for (int from = 0; from < endpoints; from += PLAN_ENDPOINTS) {
      int to = Math.min(from + PLAN_ENDPOINTS, endpoints);
      store.enact(store.seal(IntStream.range(from, to).toArray(), 2));
    }
    long plan = used() - empty - live - 2 * earlier;
    Reference.reachabilityFence(store);
    return new Weights(live / endpoints, earlier / endpoints, plan / endpoints);
  }

  /// Used heap after garbage collection. Some garbage takes several collections.
  private static long used() {
    long least = Long.MAX_VALUE;
    int inVain = 0;
    while (inVain < 3) {
      System.gc();
      long now = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
      inVain = now < least - NOISE ? 0 : inVain + 1;
      least = Math.min(least, now);
    }
    return least;
  }
}
