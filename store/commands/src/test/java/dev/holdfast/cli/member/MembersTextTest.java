package dev.holdfast.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembersTextTest {

  @Test
  void showsAMemberThatNeverAnsweredThisLeader() {
    Membership.Builder members = Membership.newBuilder().setLeaderId("n2");
    members
        .addMembersBuilder()
        .setNodeId("n1")
        .setUnheardFor(Duration.newBuilder().setSeconds(125));
    members
        .addMembersBuilder()
        .setNodeId("n3")
        .setLag(4)
        .setHeardAgo(Duration.newBuilder().setSeconds(1));

    assertThat(MembersText.of(members.build()).lines())
        .anyMatch(line -> line.matches("n1 .* - +not since n2 leads, 2m5s .*"))
        .anyMatch(line -> line.matches("n3 .* 4 +1s ago .*"));
  }

  @Test
  void aVoterThatIsSilentOrMakesNoProgressCountsAsFailed() {
    Duration minute = Duration.newBuilder().setSeconds(60).build();
    Membership.Builder members = Membership.newBuilder().setLeaderId("n2");
    for (String id : List.of("n1", "n2", "n3")) {
      members.addMembersBuilder().setNodeId(id).setStanding(MemberProgress.Standing.STANDING_VOTER);
    }
    assertThat(MembersText.of(members.build())).endsWith("a majority is 2, so 1 may fail.");

    members.getMembersBuilder(0).setLag(1).setStalledFor(minute);
    assertThat(MembersText.of(members.build()))
        .contains("NO PROGRESS: n1 is behind, and has applied no log entry for 1m")
        .endsWith("a majority is 2, and n1 is silent or stalled, so all others are needed.");

    members.getMembersBuilder(0).clearStalledFor().setHeardAgo(minute);
    assertThat(MembersText.of(members.build())).doesNotContain("may fail", "NO PROGRESS");
  }
}
