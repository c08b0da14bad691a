package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.NodeLog;
import dev.holdfast.chaos.judge.order.LinearizabilityJudge;
import dev.holdfast.chaos.judge.watch.WatchJudge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The records of a run: the clients' history, and the logs of the nodes.
record Run(List<Entry> entries, List<NodeLog> logs) {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  History history() {
    return History.of(entries);
  }

  CommittedLog log() {
    return CommittedLog.of(logs);
  }

  /// The same run with `changed` in place of `entry`.
  Run with(Entry entry, Entry changed) {
    return mapped(each -> each == entry ? changed : each);
  }

  Run without(Entry entry) {
    return new Run(entries.stream().filter(each -> each != entry).toList(), logs);
  }

  Run mapped(UnaryOperator<Entry> change) {
    return new Run(entries.stream().map(change).toList(), logs);
  }

  /// The same run with the entry repeated after itself.
  Run doubled(Entry entry) {
    List<Entry> all = new ArrayList<>(entries);
    all.add(all.indexOf(entry) + 1, entry);
    return new Run(all, logs);
  }

  Run with(List<NodeLog> changed) {
    return new Run(entries, changed);
  }

  <E extends Entry> List<E> all(Class<E> kind) {
    return history().all(kind);
  }

  JudgeResult witness() {
    return LogJudge.judge(history(), log());
  }

  JudgeResult search() {
    return LinearizabilityJudge.judge(history(), TIMEOUT);
  }

  JudgeResult watches() {
    return WatchJudge.judge(history(), log());
  }

  JudgeResult sessions() {
    return SessionJudge.judge(history());
  }

  JudgeResult sums() {
    return SumJudge.judge(history(), log());
  }

  List<JudgeResult> judgeResults() {
    return List.of(witness(), search(), watches(), sessions(), sums());
  }
}
