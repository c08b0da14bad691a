package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.AnswerJudge;
import dev.holdfast.chaos.answer.Observation;
import dev.holdfast.chaos.answer.Observer;
import dev.holdfast.chaos.answer.Question;
import dev.holdfast.chaos.answer.Question.Family;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.answer.Tally;
import dev.holdfast.chaos.answer.Target;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.run.client.Zone;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Queries the external DNS server for every planned name, and judges its answers except while
/// somebody else has changed its records.
final class ProviderAnswers implements AutoCloseable {

  private static final Observer.Pace PACE =
      new Observer.Pace(Duration.ofMillis(10), Duration.ofMillis(500));
  private static final Duration NEVER = Duration.ofDays(1);

  /// An answer may have been on its way when the records were right again.
  private static final Duration ON_ITS_WAY = Duration.ofSeconds(1);

  /// BIND answers so until it has read its zones.
  private static final Answer LOADING = new Answer.Unexpected("SERVFAIL");

  private static final int MAX_BREACHES = 20;

  private final Stopwatch stopwatch;
  private final Observer observer;
  private final AnswerJudge judge = new AnswerJudge();
  private final List<String> breaches = new ArrayList<>();
  private Duration judgedFrom = Duration.ZERO;
  private boolean starting;

  private ProviderAnswers(Stopwatch stopwatch) {
    this.stopwatch = stopwatch;
    List<Question> questions =
        Zone.PLANNED.stream().map(name -> new Question(name, Family.A)).toList();
    this.observer = Observer.of(questions, PACE, stopwatch, this::saw);
  }

  static ProviderAnswers start(InetSocketAddress server, Stopwatch stopwatch) {
    ProviderAnswers answers = new ProviderAnswers(stopwatch);
    answers.observer.begin(new Target("outside", server));
    return answers;
  }

  private synchronized void saw(Observation seen) {
    if (starting && seen.answer().equals(LOADING)) {
      return;
    }
    starting &= seen.answer() instanceof Answer.Silence;
    if (seen.at().compareTo(judgedFrom) >= 0
        && !judge.weigh(seen)
        && breaches.size() < MAX_BREACHES) {
      breaches.add(seen.toString());
    }
  }

  /// The server is down and starts next. Until its first other answer it may answer that it loads.
  synchronized void expectStart() {
    starting = true;
  }

  synchronized void pause() {
    judgedFrom = NEVER;
  }

  synchronized void judgeAgain() {
    if (judgedFrom.equals(NEVER)) {
      judgedFrom = stopwatch.elapsed().plus(ON_ITS_WAY);
    }
  }

  /// @param behind names that did not get the newest plan
  synchronized Check check(List<String> behind) {
    Tally tally = judge.tally();
    List<String> against = new ArrayList<>(behind);
    against.addAll(breaches);
    if (tally.answers() == 0) {
      against.add("the external DNS server gave no answer");
    }
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("answers", tally.answers());
    counts.put("empty", tally.emptyAnswers());
    counts.put("backward", tally.backwardAnswers());
    counts.put("unexpected", tally.unexpectedAnswers());
    return Check.of(
        "outside server",
        "BIND, to which enactors copy the zone, answers neither empty nor with an older plan than"
            + " before, and has a newer plan after each fault.",
        counts,
        against);
  }

  @Override
  public void close() {
    observer.close();
  }
}
