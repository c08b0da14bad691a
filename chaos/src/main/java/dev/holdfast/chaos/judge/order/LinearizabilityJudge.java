package dev.holdfast.chaos.judge.order;

import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.JudgeResult;
import dev.holdfast.chaos.judge.JudgeResultBuilder;
import java.time.Duration;
import java.util.List;

/// Checks linearizability from the clients' records alone: searches for an order of the operations
/// that explains all responses. Each name is searched on its own, which is enough because
/// linearizability is local. A name is a register of record sets with a growing generation.
///
/// It covers puts and deletes with their preconditions, enactments of plans whose staging was
/// recorded, and linearizable reads. A search that exceeds its time is a failure.
public final class LinearizabilityJudge {

  private static final String NAME = "search";

  public static final String LINEARIZABLE = "some order explains what clients saw";
  public static final String IN_TIME = "the search ends in time";
  public static final String JUDGED = "every change says what it changes";

  /// The count of operations that were put in order.
  public static final String OPERATIONS = "operations";

  private static final int SHOWN = 8;

  private LinearizabilityJudge() {}

  /// @param timeout for all names together
  public static JudgeResult judge(History history, Duration timeout) {
    JudgeResultBuilder resultBuilder = new JudgeResultBuilder();
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    NameOperations operations = NameOperations.of(history);
    operations
        .withoutNames()
        .forEach(change ->
            resultBuilder.found(
                JUDGED, "the names or the contents of this change were not recorded", change));
    resultBuilder.count("names passed over", operations.passedOver().size());
    operations.byName().forEach((name, all) -> judge(name, all, deadlineNanos, resultBuilder));
    return resultBuilder.judgeResult(NAME);
  }

  private static void judge(
      String name,
      List<NameOperation> operations,
      long deadlineNanos,
      JudgeResultBuilder resultBuilder) {
    resultBuilder.count("names");
    resultBuilder.count(OPERATIONS, operations.size());
    resultBuilder.count(
        "of unknown outcome", operations.stream().filter(operation -> !operation.must()).count());
    switch (LinearizabilitySearch.run(operations, deadlineNanos)) {
      case LinearizabilitySearch.Result.Explained() -> {}
      case LinearizabilitySearch.Result.Unexplained(
              int done,
              Register register,
              List<NameOperation> stuck) ->
          resultBuilder.found(
              LINEARIZABLE,
              "at %s %d operations can be put in order and leave %s; then one of these must come, and none can"
                  .formatted(name, done, register),
              stuck.stream().limit(SHOWN).map(NameOperation::text).toArray());
      case LinearizabilitySearch.Result.OutOfTime(long nodes) ->
          resultBuilder.found(
              IN_TIME, "at %s it was given up after %d steps".formatted(name, nodes), name);
    }
  }
}
