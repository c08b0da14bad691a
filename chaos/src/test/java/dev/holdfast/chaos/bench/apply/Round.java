package dev.holdfast.chaos.bench.apply;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import java.util.List;
import java.util.function.Predicate;
import org.openjdk.jmh.infra.BenchmarkParams;

/// Applies commands one after the other, each to the state that the last one left, and returns to
/// the first state after a fixed number.
///
/// For every size of the store, the number of commands is the same, and no endpoint occurs twice in
/// a row. So neither the length of histories nor the use of caches differs between sizes.
final class Round {

  private final State first;
  private final List<Request> requests;
  private final int inARow;
  private final Predicate<Outcome> right;
  private State state;
  private int applied;

  /// @param inARow after how many commands the first state returns
  /// @param right whether an outcome is the expected one
  Round(State first, List<? extends Command> commands, int inARow, Predicate<Outcome> right) {
    this.first = first;
    this.requests = commands.stream().map(LoadedStore::decoded).toList();
    this.inARow = inARow;
    this.right = right;
    this.state = first;
  }

  /// Applies as many commands as the compiler needs to finish. A warm-up by time would be too short
  /// on a busy machine. A run without a warm-up needs no compiler, so it only goes on until the
  /// first state has returned.
  Round warmedUp(BenchmarkParams run, int commands) {
    int count = run.getWarmup().getCount() == 0 ? inARow + 1 : commands;
    for (int i = 0; i < count; i++) {
      apply();
    }
    return this;
  }

  Step apply() {
    Request request = requests.get(applied % requests.size());
    Step step = Protocol.apply(state, request, LoadedStore.STAMP);
    if (!right.test(step.reply().outcome())) {
      throw new IllegalStateException(
          "%s came to %s".formatted(request.command(), step.reply().outcome()));
    }
    applied++;
    state = applied % inARow == 0 ? first : step.state();
    return step;
  }
}
