package dev.holdfast.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.StatusResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a node may stop only if the cluster keeps a majority, and a faulty node can be repaired.
class StopRuleTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          well well well                  | n1 n2 n3
          well                            | ''
          well well                       | ''
          well silent well                | n2
          well leaderless well            | n2
          well failed well                | n2
          well stalled well               | n2
          well lagging well               | n2
          well almost-lagging well        | n1 n2 n3
          well unready well               | n2
          well alarmed well               | n2
          alarmed alarmed alarmed         | n1 n2 n3
          well alarmed alarmed            | n2 n3
          alarmed unready alarmed         | n2
          well unready silent             | n3
          well stalled stalled            | ''
          well well silent learner        | n3 n4
          well well promoting             | n3
          well well silent promoting      | n3
          well well well well silent      | n1 n2 n3 n4 n5
          well well well lagging silent   | n4 n5
          leaderless leaderless silent    | n3
          leaderless silent silent        | n2 n3
          well silent silent              | ''
          """)
  void aMajorityMustRemainThatIsAtLeastAsHealthy(String members, String mayStop) {
    assertThat(
            rule(List.of(members.split(" "))).decisions().stream()
                .filter(StopRule.Decision::mayStop)
                .map(StopRule.Decision::id)
                .collect(Collectors.joining(" ")))
        .isEqualTo(mayStop);
  }

  private static StopRule rule(List<String> states) {
    StatusResponse.Builder common =
        StatusResponse.newBuilder().setLeaderId("n1").setCommitIndex(5_000).setAppliedIndex(5_000);
    Map<String, String> byId = new TreeMap<>();
    for (String state : states) {
      String id = "n" + (byId.size() + 1);
      byId.put(id, state);
      common.addMembersBuilder().setNodeId(id).setLearner(state.matches("learner|promoting"));
      if (state.equals("alarmed")) {
        common.addAlarmsBuilder().setNodeId(id).setRule("memory-alarm");
      }
    }
    List<StatusResponse> answers = new ArrayList<>();
    Set<String> ready = new HashSet<>(byId.keySet());
    Membership.Builder ofLeader = Membership.newBuilder();
    byId.forEach((id, state) -> {
      StatusResponse.Builder status = common.clone().setNodeId(id);
      MemberProgress.Builder progress = ofLeader.addMembersBuilder().setNodeId(id);
      switch (state) {
        case "leaderless" -> status.clearLeaderId();
        case "failed" -> status.getFailedEntryBuilder().setIndex(5_001);
        case "stalled" -> progress.getStalledForBuilder().setSeconds(15);
        case "lagging" -> status.setCommitIndex(3_999).setAppliedIndex(3_999);
        case "almost-lagging" -> status.setAppliedIndex(4_000);
        case "unready" -> ready.remove(id);
        case "promoting" -> progress.setStanding(MemberProgress.Standing.STANDING_PROMOTING);
        default -> assertThat(state).isIn("well", "silent", "alarmed", "learner");
      }
      if (!state.equals("silent")) {
        answers.add(status.build());
      }
    });
    return new StopRule(answers, ready, ofLeader.build());
  }
}
