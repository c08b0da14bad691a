package dev.holdfast.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.BackendCheck;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.PoolMember;
import dev.holdfast.v1.PooledRecordSet;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The last line of `plan diff` predicts what `plan enact` does.
class DiffTextTest {

  private static final String REFUSED =
      "Plan 7 would be refused as a whole, and nothing would change.";

  private final DiffPlanResponse.Builder diff = DiffPlanResponse.newBuilder().setWouldEnactCount(8);

  @Test
  void aRefusalOfTheWholeChangePromisesNoEndpoint() {
    diff.addChangeRefusals(Refusal.newBuilder().setMessage("too many"));

    assertThat(DiffText.of(7, diff, false).lines())
        .containsExactly("! Refused: too many.", REFUSED);
  }

  @Test
  void oneRefusedEndpointStopsOnlyAnAtomicEnactment() {
    diff.setWouldRefuseCount(1);

    assertThat(DiffText.of(7, diff, true)).isEqualTo(REFUSED);
    assertThat(DiffText.of(7, diff, false)).contains("would go live at 8 names");
  }

  @Test
  void neitherManyRefusalsNorHugeValuesHideAnotherCauseInAComment() {
    EndpointDiff.Builder huge = diff.addEndpointsBuilder().setName("huge.");
    huge.addRefusalsBuilder().setRule("size").setMessage("too large");
    var texts = huge.getPlannedBuilder().addRecordSetsBuilder().setType("TXT");
    for (int i = 0; i < 5_000; i++) {
      texts.addValues(i + "`".repeat(i == 0 ? 70_000 : 20));
      diff.addEndpointsBuilder()
          .setName("n" + i)
          .addRefusalsBuilder()
          .setRule("frozen")
          .setMessage("frozen");
    }
    diff.addEndpointsBuilder()
        .setName("www.")
        .addRefusalsBuilder()
        .setRule("ttl-range")
        .setMessage("too short");
    diff.addEndpointsBuilder()
        .setName("zoo.")
        .getLiveBuilder()
        .addRecordSetsBuilder()
        .setType("MX")
        .addValues("1 mx.");

    assertThat(ReviewComment.of("Summary", List.of("a warning"), DiffText.details(diff)))
        .hasSizeLessThan(65_536)
        .containsSubsequence(
            "! a warning", "huge.", "too large", "www.", "too short", "zoo.", "- 0 MX 1 mx.")
        .containsPattern("leaves out 4.?\\d{3} refusals, 0 deletions");
  }

  @Test
  void showsANewPoolAsThePlanFileHasIt() {
    EndpointDiff.Builder www = EndpointDiff.newBuilder().setName("www.").setChangesPools(true);
    PooledRecordSet.Builder set = www.getPlannedBuilder().getDefinitionBuilder().addPooledBuilder();
    set.setType("A").setTtlSeconds(30).addValues("192.0.2.1");
    set.setMinHealthyPercent(50).setPolicy(PooledRecordSet.Policy.POLICY_FAIL_OPEN);
    set.addPoolsBuilder()
        .setName("main")
        .addMembersBuilder()
        .setValue("192.0.2.1")
        .setWeight(1)
        .setStatus(PoolMember.Status.STATUS_OBEY);
    set.getCheckBuilder()
        .setProtocol(BackendCheck.Protocol.PROTOCOL_TCP)
        .setPort(443)
        .setRise(5)
        .setFall(3);

    assertThat(DiffText.of(www.build()).lines().skip(1))
        .containsExactly("  + 30 A values: [192.0.2.1]", "  + 30 A healthcheck: tcp://:443");
  }

  @Test
  void showsAChangeThatOnlyConcernsThePools() {
    EndpointDiff.Builder www = EndpointDiff.newBuilder().setName("www.").setChangesPools(true);

    assertThat(DiffText.of(www.setOutcome(Verdict.Outcome.OUTCOME_ENACTED).build()))
        .contains("would get another routing policy");
    www.setOutcome(Verdict.Outcome.OUTCOME_REFUSED)
        .addRefusals(Refusal.newBuilder().setMessage("frozen"));
    assertThat(DiffText.of(www.build()).lines())
        .endsWith("  ~ the routing policy changes", "  ! Refused: frozen.");
  }
}
