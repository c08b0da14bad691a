package dev.holdfast.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import dev.holdfast.v1.Membership;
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
}
