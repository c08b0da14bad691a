package dev.holdfast.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import dev.holdfast.client.NodeReport;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.Expiry;
import dev.holdfast.v1.ExpiryKind;
import dev.holdfast.v1.StatusResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusTextTest {

  private static StatusResponse.Builder node(String id) {
    return StatusResponse.newBuilder()
        .setNodeId(id)
        .setVersion("0.2.0")
        .setCommit("0123abcd")
        .setNewestFormatVersion(6);
  }

  private static String text(StatusResponse.Builder... nodes) {
    return StatusText.of(
        Stream.of(nodes)
            .<NodeReport>map(node -> new NodeReport.Answered("127.0.0.1:1", node.build()))
            .toList(),
        Optional.empty(),
        List.of(),
        false);
  }

  @Test
  void showsWhichReleaseEachNodeRuns() {
    var old = node("n2").setVersion("0.1.0-SNAPSHOT").clearCommit().setNewestFormatVersion(5);

    assertThat(text(node("n1"), old, node("n3")).lines())
        .endsWith(
            "n1, n3: version 0.2.0, commit 0123abcd, reads formats up to 6.",
            "n2: version 0.1.0-SNAPSHOT, commit unknown, reads formats up to 5.");
  }

  @Test
  void countsDeletedNamesApartFromLiveOnes() {
    assertThat(text(node("n1").setEndpointCount(5).setDeletedNameCount(3)))
        .contains("2 names, 3 deleted names, 0 sealed plans");
    assertThat(text(node("n1").setEndpointCount(5))).contains("5 names, 0 sealed plans");
  }

  @Test
  void showsThatTheCountOfDriftIsOldOrMissing() {
    var late = node("n1").setDriftLag(Duration.newBuilder().setSeconds(75));

    assertThat(text(late)).endsWith("n1 has not counted the drift yet.");
    assertThat(text(late.setDrift(DriftSummary.getDefaultInstance())))
        .endsWith("n1 is still counting the drift. This is its count of 1m15s ago.");
    assertThat(text(late.clearDriftLag())).doesNotContain("drift");
  }

  @Test
  void showsAnEntryThatANodeCannotApply() {
    var stopped = node("n1");
    stopped
        .getFailedEntryBuilder()
        .setIndex(7)
        .setCommand("CleanUp")
        .setCaller("ada")
        .setCause("a bug");

    assertThat(text(stopped))
        .startsWith("STOPPED: n1 cannot apply the log entry at index 7 (CleanUp by ada): a bug")
        .containsPattern("n1 +stopped");
  }

  @Test
  void listsOnlyWhatExpiresSoon() {
    var valid = Expiry.newBuilder().setKind(ExpiryKind.EXPIRY_KIND_NODE).setName("n1");
    valid.getBeganAtBuilder().setSeconds(1);
    Expiry soon = valid.clone().setName("n2").setNeedsAttention(true).build();

    assertThat(ExpiryText.of(ExpiryText.expiringSoon(List.of(valid.build())))).isEmpty();
    assertThat(ExpiryText.expiringSoon(List.of(valid.build(), soon))).containsExactly(soon);
  }
}
