package dev.holdfast.chaos.delayed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.answer.Tally;
import dev.holdfast.v1.AuditEntry;
import java.util.List;

/// Checks a cluster after a late enactor has ended its pass.
record LateEnactorChecks(DelayedEnactorCluster fixture) {

  /// Holds one enactor, releases it after `release`, and checks the result.
  void holdOne(Release release, Mode mode, Hold hold) throws Exception {
    release.before(fixture);
    HeldEnactor late = fixture.hold(mode, hold);
    release.happen(fixture, List.of(late));
    releaseAndCheck(release, late);
    fixture.letAllGo();
    answersAreRight();
  }

  void releaseAndCheck(Release release, HeldEnactor late) throws Exception {
    late.letGo();
    late.awaitDone(DelayedEnactorCluster.TIMEOUT);

    fixture.awaitLive();
    answersAreRight();
    assertThat(fixture.isSealed(fixture.newest())).as("the newest plan is still there").isTrue();
    assertRefusalsAreAudited(release, late);
  }

  void answersAreRight() {
    Tally tally = fixture.answers();
    assertThat(tally.emptyAnswers()).as("%s", tally).isZero();
    assertThat(tally.backwardAnswers()).as("%s", tally).isZero();
    assertThat(tally.unexpectedAnswers()).as("%s", tally).isZero();
    assertThat(tally.answersByNode()).hasSize(3);
    assertThat(tally.fewestOfANode()).isPositive();
  }

  /// Each late write was refused by the expected rule. If its plan is deleted, the enactor stops
  /// after the first refusal.
  private void assertRefusalsAreAudited(Release release, HeldEnactor late)
      throws InterruptedException {
    List<String> refusals =
        fixture.record(late.name()).stream()
            .filter(entry -> entry.getCommand().equals("EnactPlan"))
            .filter(entry -> entry.getReason().startsWith("plan " + late.generation()))
            .map(AuditEntry::getRefusalsList)
            .filter(list -> !list.isEmpty())
            .map(list -> list.getFirst())
            .toList();
    int writesLeft = late.hold().writesLeft(late.mode());
    boolean gone = !fixture.isSealed(late.generation());
    assertThat(refusals).hasSize(gone ? Math.min(1, writesLeft) : writesLeft);
    String rule =
        switch (release) {
          case AFTER_A_RESTORE_FROM_BACKUP -> "plan-not-found";
          default -> gone ? "plan-cleaned" : "stale-generation";
        };
    assertThat(refusals).allSatisfy(refusal -> assertThat(refusal).contains(rule));
  }
}
