package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.verdicts.Voting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: the store keeps a vote and its planner for as long as they are needed, and within a limit.
class VotersTest {

  private final StoreFixture store = new StoreFixture();

  @Test
  void aPlannerLosesItsVoteOnACheckThatItsReportLacks() {
    report("a", "team", "web", "mail");
    report("b", "team", "web", "mail");
    report("a", "team", "web");

    assertThat(votersOf("web")).containsExactly("a", "b");
    assertThat(votersOf("mail")).containsExactly("b");
  }

  @Test
  void aResultCountsOnlyIfItIsThePlannersVote() {
    report("a", "team", "web");

    assertThat(counts("a", "")).isTrue();
    assertThat(counts("a", "timeout")).isFalse();
    assertThat(counts("b", "")).isFalse();
  }

  @Test
  void aSilentPlannerIsForgottenWithItsLastCheck() {
    report("a", "team", "web");
    report("b", "team", "mail");
    store.pass(Duration.ofMinutes(5));
    report("c", "team", "shop");

    store.restore(Voting.forgetting(store.state(), List.of("web", "shop")));

    assertThat(store.state().verdicts().byCheck()).containsOnlyKeys("mail", "shop");
    assertThat(voters()).containsExactly("b", "c");
  }

  @Test
  void beyondTheLimitTheCallerWithMostPlannersLosesItsLongestSilentOne() {
    report("quiet", "other", "mail");
    report("z", "team", "web");
    for (int count = 2; count < Voting.MOST_VOTERS; count++) {
      store.pass(Duration.ofMinutes(5));
      report("p" + count, "team", "check " + count);
    }
    assertThat(voters()).contains("z");

    report("newest", "team", "shop");

    assertThat(voters()).hasSize((int) Voting.MOST_VOTERS).doesNotContain("z");
    assertThat(votersOf("web")).isEmpty();
    assertThat(votersOf("mail")).containsExactly("quiet");
    assertThat(votersOf("shop")).containsExactly("newest");
  }

  @Test
  void aPlannerIsLostOnlyIfItsSilenceCostsItAVote() {
    report("peer", "team", "web");
    report("gone", "team", "web");
    report("alone", "team", "mail");

    renew("peer", 5);

    assertThat(votersOf("web")).containsExactly("peer");
    assertThat(votersOf("mail")).containsExactly("alone");
    assertThat(voters())
        .filteredOn(
            it -> store.state().verdicts().voters().get(new Reporter(it, "team").key()).isLost())
        .containsExactly("gone");
  }

  @Test
  void aRestartedPlannerLosesOnlyItsOwnUnconfirmedVotes() {
    report("a", "team", "web", "mail");
    report("b", "team", "mail");
    store.pass(Duration.ofMinutes(5));
    report("a", "team", "web");

    renew("a", 5);

    assertThat(votersOf("mail")).containsExactly("b");
  }

  private void renew(String planner, int times) {
    for (int i = 0; i < times; i++) {
      store.pass(Duration.ofSeconds(15));
      store.apply(
          "team",
          "",
          new Command.ReportBackends(new Reporter(planner, "team").key(), List.of(), true));
    }
  }

  private boolean counts(String planner, String problem) {
    CheckResult result = new CheckResult(problem, 0, List.of(), store.now(), Optional.empty());
    return store.state().verdicts().counts(new Reporter(planner, "team").key(), "web", result);
  }

  private List<String> voters() {
    return store.state().verdicts().voters().keySet().stream()
        .map(it -> Reporter.of(it).planner())
        .toList();
  }

  private List<String> votersOf(String check) {
    return store.state().verdicts().ballots(check).stream()
        .flatMap(it -> it.votes().stream())
        .map(it -> Reporter.of(it.planner()).planner())
        .toList();
  }

  private void report(String planner, String caller, String... checks) {
    List<Backend> backends = Stream.of(checks).map(it -> new Backend(it, "", List.of())).toList();
    Command report = new Command.ReportBackends(new Reporter(planner, caller).key(), backends);
    assertThat(store.apply(caller, "", report).refusals()).isEmpty();
  }
}
