package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.StateSum;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.Replay;
import dev.holdfast.protocol.state.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// Compares the state checksums of the nodes with each other and with that of the log.
public final class SumJudge implements Replay.Audience {

  private static final String NAME = "state sums";

  static final String EQUAL = "states are equal at equal index";
  static final String LOG = "states are those of the log";

  private static final String BETWEEN_NODES = "indexes compared between nodes";
  private static final String WITH_LOG = "indexes compared with the log";

  /// The counts of comparisons.
  public static final List<String> COMPARED = List.of(BETWEEN_NODES, WITH_LOG);

  private final JudgeResultBuilder resultBuilder = new JudgeResultBuilder();
  private final Map<Long, List<StateSum>> reported = new HashMap<>();
  private State state = State.EMPTY;
  private dev.holdfast.replica.codec.StateSum sum =
      dev.holdfast.replica.codec.StateSum.of(State.EMPTY);

  private SumJudge() {}

  public static JudgeResult judge(History history, CommittedLog log) {
    SumJudge judge = new SumJudge();
    for (StateSum one : history.all(StateSum.class)) {
      judge.reported.computeIfAbsent(one.index(), _ -> new ArrayList<>()).add(one);
    }
    judge.reported.values().forEach(judge::compare);
    Replay.of(log, judge);
    return judge.resultBuilder.judgeResult(NAME);
  }

  private void compare(List<StateSum> here) {
    resultBuilder.count("sums reported", here.size());
    for (StateSum other : here) {
      if (!other.sum().equals(here.getFirst().sum())) {
        resultBuilder.found(EQUAL, "the sums differ", here.getFirst(), other);
        return;
      }
    }
    if (here.stream().map(StateSum::node).distinct().count() > 1) {
      resultBuilder.count(BETWEEN_NODES);
    }
  }

  @Override
  public void reached(long index, State reached) {
    sum = sum.plus(dev.holdfast.replica.codec.StateSum.difference(state, reached));
    state = reached;
    List<StateSum> here = reported.remove(index);
    if (here == null) {
      return;
    }
    resultBuilder.count(WITH_LOG);
    String expectedValue = HexFormat.of().formatHex(sum.digest().toBytes());
    here.stream()
        .filter(one -> !one.sum().equals(expectedValue))
        .findFirst()
        .ifPresent(one ->
            resultBuilder.found(
                LOG, "the log gives %s at index %d".formatted(expectedValue, index), one));
  }
}
