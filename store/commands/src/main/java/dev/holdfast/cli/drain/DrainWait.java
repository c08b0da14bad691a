package dev.holdfast.cli.drain;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NodeReport;
import dev.holdfast.v1.DrainSummary;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.SurveyDrainRequest;
import dev.holdfast.v1.SurveyDrainResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Waits until the nodes have carried out a drain as far as they can.
public final class DrainWait {

  private static final Duration MIN_PAUSE = Duration.ofMillis(100);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

  /// A pause lasts this many times as long as the call before it, so that surveys of a large store
  /// leave most of a node's time to the drain.
  private static final int PAUSE_FACTOR = 3;

  private DrainWait() {}

  /// Surveys a drain until no name is pending, or until nothing has changed for `stallTimeout`.
  ///
  /// @return the last survey, which lists no names
  public static SurveyDrainResponse untilSettled(
      HoldfastClient client, long id, Duration stallTimeout, Consumer<DrainSummary> progress)
      throws InterruptedException {
    var request = SurveyDrainRequest.newBuilder().setId(id).setProgressOnly(true).build();
    DrainSummary last = DrainSummary.getDefaultInstance();
    long changedNanos = System.nanoTime();
    while (true) {
      long beganNanos = System.nanoTime();
      SurveyDrainResponse survey = client.drains().survey(request);
      if (!survey.getSummary().equals(last)) {
        last = survey.getSummary();
        changedNanos = System.nanoTime();
      }
      if (last.getPendingCount() == 0
          || System.nanoTime() - changedNanos > stallTimeout.toNanos()) {
        return survey;
      }
      progress.accept(last);
      pause(beganNanos);
    }
  }

  /// Sleeps between two calls, the first of which began at `beganNanos` and has just returned.
  public static void pause(long beganNanos) throws InterruptedException {
    long nanos = PAUSE_FACTOR * (System.nanoTime() - beganNanos);
    Thread.sleep(Duration.ofNanos(Math.clamp(nanos, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos())));
  }

  /// Waits until every node answers DNS from `revision` or a later one, or until no node that is
  /// behind has advanced for `stallTimeout`.
  ///
  /// @return the nodes that are still behind or do not answer, each with a few words on its state
  public static List<String> untilAnswered(
      HoldfastClient client, long revision, Duration stallTimeout) throws InterruptedException {
    List<String> last = List.of();
    long changedNanos = System.nanoTime();
    while (true) {
      List<String> behind =
          client.cluster().reports(StatusRequest.getDefaultInstance()).stream()
              .flatMap(report -> behind(report, revision).stream())
              .toList();
      if (!behind.equals(last)) {
        last = behind;
        changedNanos = System.nanoTime();
      }
      if (behind.isEmpty() || System.nanoTime() - changedNanos > stallTimeout.toNanos()) {
        return behind;
      }
      Thread.sleep(MIN_PAUSE);
    }
  }

  private static Optional<String> behind(NodeReport report, long revision) {
    return switch (report) {
      case NodeReport.Silent silent -> Optional.of(silent.address() + " does not answer");
      case NodeReport.Answered answered ->
          Optional.of(answered.status())
              .filter(status -> status.getDnsRevision() < revision)
              .map(status ->
                  "%s answers DNS from revision %d instead of %d"
                      .formatted(status.getNodeId(), status.getDnsRevision(), revision));
    };
  }
}
