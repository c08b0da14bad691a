package dev.holdfast.chaos.commits;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.AnswerJudge;
import dev.holdfast.chaos.answer.Observation;
import dev.holdfast.chaos.answer.Observer;
import dev.holdfast.chaos.answer.Question;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.answer.Tally;
import dev.holdfast.chaos.answer.Target;
import dev.holdfast.chaos.cluster.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Queries every node for the names of the [PlanRepository], and checks each answer when it
/// arrives.
final class CommitAnswers implements AutoCloseable {

  private static final Observer.Pace PACE =
      new Observer.Pace(Duration.ofMillis(10), Duration.ofMillis(500));

  /// The answer of a node that has just started, and is not up to date.
  private static final Answer NOT_YET = new Answer.Unexpected("SERVFAIL");

  private static final int MAX_BREACHES = 20;

  private record QueryKey(String node, Question question) {}

  private final AnswerJudge judge = new AnswerJudge();
  private final Map<QueryKey, Answer> latest = new HashMap<>();
  private final List<String> breaches = new ArrayList<>();
  private final Observer observer;

  CommitAnswers(Stopwatch stopwatch) {
    this.observer =
        Observer.of(
            PlanRepository.LABELS.stream().map(CommitAnswers::question).toList(),
            PACE,
            stopwatch,
            this::check);
  }

  private static Question question(String label) {
    return new Question(label + "." + PlanRepository.ZONE, Question.Family.A);
  }

  void addNode(NodeProcess node) {
    observer.begin(new Target(node.id(), node.dnsAddress(), Target.Transport.UDP));
  }

  /// The answers of a node count from its first addresses on, because the first commit has to go
  /// live before.
  private synchronized void check(Observation seen) {
    QueryKey queryKey = new QueryKey(seen.node(), seen.question());
    Answer answer = seen.answer();
    if (answer instanceof Answer.Silence
        || answer.equals(NOT_YET)
        || !(answer instanceof Answer.Addresses || latest.containsKey(queryKey))) {
      return;
    }
    Answer before = latest.put(queryKey, answer);
    if (!judge.weigh(seen) && !answer.equals(before) && breaches.size() < MAX_BREACHES) {
      breaches.add(
          String.format(
              Locale.ROOT,
              "%8.3f s  %s answered %s with %s after %s",
              seen.at().toNanos() / 1e9,
              seen.node(),
              seen.question().name(),
              text(answer),
              text(before)));
    }
  }

  private static String text(Answer answer) {
    return answer instanceof Answer.Addresses(long commit) ? "commit " + commit : answer.toString();
  }

  synchronized boolean showLaterThan(int commit) {
    return latest.values().stream()
        .anyMatch(it -> it instanceof Answer.Addresses(long live) && live > commit);
  }

  /// A line for each name that one of `nodes` does not answer as the files of `commit` have it.
  synchronized List<String> differencesFrom(int commit, List<NodeProcess> nodes) {
    List<String> differences = new ArrayList<>();
    for (NodeProcess node : nodes) {
      for (String label : PlanRepository.LABELS) {
        Answer wanted = new Answer.Addresses(PlanRepository.lastChange(label, commit));
        Answer given =
            latest.getOrDefault(new QueryKey(node.id(), question(label)), new Answer.Silence());
        if (!given.equals(wanted)) {
          differences.add(
              "%s still answers %s with %s instead of %s"
                  .formatted(node.id(), question(label).name(), text(given), text(wanted)));
        }
      }
    }
    return differences;
  }

  synchronized Tally tally() {
    return judge.tally();
  }

  synchronized List<String> breaches() {
    return List.copyOf(breaches);
  }

  @Override
  public void close() {
    observer.close();
  }
}
