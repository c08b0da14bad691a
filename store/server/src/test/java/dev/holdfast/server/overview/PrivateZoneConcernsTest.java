package dev.holdfast.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.call.MemberReports;
import dev.holdfast.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Goal: the overview names a node that lacks a private zone of the others.
class PrivateZoneConcernsTest {
  private static StatusResponse node(String id, String... zones) {
    return StatusResponse.newBuilder().setNodeId(id).addAllPrivateZones(List.of(zones)).build();
  }

  @Test
  void reportsTheNodeAtWhichAZoneIsPublic() {
    Concerns concerns = new Concerns();
    MemberReports oneSilent = new MemberReports(new TreeMap<>(Map.of("n3", Optional.empty())));

    PrivateZoneConcerns.add(
        oneSilent.with(node("n1", "corp.", "lab.")).with(node("n2", "lab.")), concerns);

    assertThat(concerns.listed())
        .extracting(it -> it.getTitle() + ". " + it.getCause())
        .containsExactly(
            "Private zones are public at n2. Only other nodes restrict these zones: corp.");
  }

  @Test
  void reportsTheNodeThatPublishesParentRecordsButNotOneOfAnEarlierRelease() {
    Concerns concerns = new Concerns();

    PrivateZoneConcerns.add(
        new MemberReports(new TreeMap<>())
            .with(node("n1", "corp.").toBuilder().setHidesParentRecords(true).build())
            .with(node("n2", "corp.").toBuilder().setHidesParentRecords(false).build())
            .with(node("n3", "corp.")),
        concerns);

    assertThat(concerns.listed())
        .extracting(it -> it.getTitle())
        .containsExactly("Parent records are public at n2");
  }

  @Test
  void reportsTheNodeThatLacksAnInternalNetwork() {
    Concerns concerns = new Concerns();
    StatusResponse complete = node("n1").toBuilder().addInternalNetworks("10.0.0.0/8").build();

    PrivateZoneConcerns.add(
        new MemberReports(new TreeMap<>()).with(complete).with(node("n2")), concerns);

    assertThat(concerns.listed())
        .extracting(it -> it.getTitle() + ". " + it.getCause())
        .containsExactly(
            "Internal networks are missing at n2. Only other nodes keep outside senders from claiming 10.0.0.0/8");
  }
}
