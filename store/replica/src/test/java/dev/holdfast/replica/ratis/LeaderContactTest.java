package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.CandidateInfoProto;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class LeaderContactTest {

  /// The time of the last contact before a start comes from a file. It lies in the future if the
  /// wall clock was set back. `dns.max_age` then counts from the start.
  @Test
  void theAgeOfAContactInTheFutureCountsFromTheStart() {
    LeaderContact contact =
        new LeaderContact(
            RoleInfoProto::getDefaultInstance, _ -> true, Duration.ofDays(1).negated());

    await().atMost(TestTimeouts.WAIT).until(() -> contact.since().isPositive());
  }

  /// Ratis no longer has the time of the last contact when an election begins.
  @Test
  void keepsTheLastContactDuringAnElection() {
    AtomicReference<RoleInfoProto> role = new AtomicReference<>(following("n2"));
    LeaderContact contact = new LeaderContact(role::get, _ -> true, Duration.ofDays(1));
    assertThat(contact.since()).isLessThan(Duration.ofHours(1));

    role.set(
        RoleInfoProto.newBuilder()
            .setCandidateInfo(CandidateInfoProto.getDefaultInstance())
            .build());

    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> contact.since().compareTo(Duration.ofMillis(300)) > 0);
    assertThat(contact.since()).isLessThan(Duration.ofHours(1));
  }

  private static RoleInfoProto following(String leader) {
    return RoleInfoProto.newBuilder()
        .setFollowerInfo(
            FollowerInfoProto.newBuilder()
                .setLeaderInfo(
                    ServerRpcProto.newBuilder()
                        .setId(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(leader)))))
        .build();
  }
}
