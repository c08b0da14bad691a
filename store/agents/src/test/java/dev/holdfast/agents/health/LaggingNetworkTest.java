package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.health.BackendState.Health;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.protocol.selection.Selection;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.FailurePolicy.Action;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Replays what followed the incident of October 2025: all backends work, but the network behind
/// them lags, so their checks pass and fail in turn. Each result is one step of a virtual clock.
class LaggingNetworkTest {

  private static final int BACKENDS = 20;
  private static final int CHECKS_IN_FOUR_HOURS = 4 * 360;

  /// After a check that passed, the next one fails this often.
  private static final double BEGINS_TO_FAIL = 0.3;

  /// After a check that failed, the next one fails this often.
  private static final double FAILS_AGAIN = 0.5;

  private static final FailurePolicy NO_MIN_SHARE = new FailurePolicy(0, Action.FAIL_OPEN);

  /// @param changes of the answer
  /// @param mostRemoved addresses that were missing at one time
  private record Result(int changes, int mostRemoved) {}

  private final List<Pool.Member> members =
      IntStream.rangeClosed(1, BACKENDS).mapToObj(LaggingNetworkTest::member).toList();
  private final RecordSet all =
      new RecordSet(RecordType.A, 60, members.stream().map(Pool.Member::value).toList());

  /// docs/reference/plan-files.md has these figures.
  @Test
  void dampingReducesChangesAndRemovedCapacity() {
    List<Result> results =
        List.of(
            replay(1, 1, NO_MIN_SHARE),
            replay(Schedule.RISE, Schedule.FALL, FailurePolicy.STANDARD),
            replay(20, 10, new FailurePolicy(80, Action.FAIL_OPEN)));
    assertThat(results)
        .containsExactly(new Result(10_895, 15), new Result(1_005, 10), new Result(5, 4));
  }

  private Result replay(int rise, int fall, FailurePolicy policy) {
    Random random = new Random(20_251_020);
    List<BackendState> states = members.stream().map(_ -> new BackendState(rise, fall)).toList();
    states.forEach(state -> state.add(true, 1));
    boolean[] failing = new boolean[BACKENDS];
    PooledSet set =
        new PooledSet(
            all,
            List.of(new Pool("main", members)),
            policy,
            List.of(),
            new Options(Protocol.TCP, 80, "", ""));
    RecordSet published = all;
    Result result = new Result(0, 0);
    for (int check = 0; check < CHECKS_IN_FOUR_HOURS * BACKENDS; check++) {
      int backend = check % BACKENDS;
      failing[backend] = random.nextDouble() < (failing[backend] ? FAILS_AGAIN : BEGINS_TO_FAIL);
      states.get(backend).add(!failing[backend], 1);
      RecordSet now =
          Selection.of(set, down(states), Optional.of(published), _ -> true).orElseThrow();
      if (!now.equals(published)) {
        published = now;
        int removed = BACKENDS - now.rdata().size();
        result = new Result(result.changes() + 1, Math.max(result.mostRemoved(), removed));
      }
    }
    return result;
  }

  private Map<Rdata, Fact> down(List<BackendState> states) {
    return IntStream.range(0, BACKENDS)
        .filter(backend -> states.get(backend).health() == Health.DOWN)
        .mapToObj(members::get)
        .collect(
            Collectors.toMap(
                Pool.Member::value, _ -> new Fact(Fact.Health.DOWN, 0, Fact.Drained.NO)));
  }

  private static Pool.Member member(int last) {
    Rdata address = RdataText.parse(RecordType.A, "192.0.2." + last);
    return new Pool.Member(address, 1, Pool.Status.OBEY);
  }
}
