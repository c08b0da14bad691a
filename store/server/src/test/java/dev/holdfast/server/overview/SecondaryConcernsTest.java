package dev.holdfast.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.dns.transfer.Secondary.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.translation.zone.SecondaryMessages;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.StatusResponse;
import dev.holdfast.zone.Serial;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Which differences at secondaries need attention.
class SecondaryConcernsTest {

  private static Secondary copy(String zone, State state, int seconds) {
    return new Secondary(
        DomainName.of(zone),
        new InetSocketAddress("127.0.0.1", 53),
        Serial.of(7),
        Optional.of(Serial.of(state == State.AHEAD ? 9 : 5)),
        state,
        Duration.ofSeconds(seconds),
        "",
        Optional.empty());
  }

  private static List<Concern> concerns(Secondary... copies) {
    StatusResponse leader =
        StatusResponse.newBuilder()
            .addAllSecondaryDifferences(SecondaryMessages.lasting(List.of(copies)))
            .build();
    Concerns concerns = new Concerns();
    SecondaryConcerns.add(new MemberReports(new TreeMap<>()).with(leader), Instant.now(), concerns);
    return concerns.listed();
  }

  @Test
  void aShortDifferenceIsNoConcern() {
    assertThat(concerns(copy("a.", State.BEHIND, 59), copy("b.", State.AHEAD, 9))).isEmpty();
  }

  @Test
  void theZonesOfOneSecondaryShareAConcernThatShowsTheOldestDifference() {
    assertThat(concerns(copy("a.", State.BEHIND, 60), copy("b.", State.BEHIND, 90)))
        .singleElement()
        .returns("Secondary 127.0.0.1:53 is behind in 2 zones", Concern::getTitle)
        .returns("Zone b. has serial 7, and the secondary last answered 5.", Concern::getCause);
  }

  @Test
  void aZoneWhoseSerialCannotBeRaisedNeedsAForcedTransfer() {
    assertThat(concerns(copy("catalog.", State.AHEAD, 10)).getFirst().getNextStep())
        .contains("knotc zone-retransfer catalog.");
  }
}
