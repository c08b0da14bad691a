package dev.holdfast.dns.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.transfer.Secondary.State;
import dev.holdfast.dns.transfer.SecondaryClient.AnsweredSoa;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How a secondary's answers are judged. The zone begins with serial 10, at time 0.
class ZoneCopyTest {

  private static final DomainName APEX = DomainName.of("example.");

  private final ZoneCopy copy = new ZoneCopy(zone(10), 0);

  private static Zone zone(long serial) {
    return Zone.create(APEX, new Soa(60, APEX, APEX, 1, 1, 1, 1), 0).with(Serial.of(serial));
  }

  private static AnsweredSoa soa(long serial) {
    return new AnsweredSoa(Serial.of(serial), List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "10,CURRENT",
    "9,BEHIND",
    "11,AHEAD",
    "2026120100,AHEAD",
    "2147483658,AHEAD",
    "2147483659,BEHIND"
  })
  void onlyAnEqualSerialIsCurrent(long serial, State state) {
    copy.answered(soa(serial), Optional.empty(), 1);

    assertThat(copy.state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"9,BEHIND", "10,CURRENT", "20,CURRENT", "21,AHEAD"})
  void aCatalogMayHaveTheSerialOfANodeThatStartedLater(long serial, State state) {
    copy.answered(soa(serial), Optional.of(Serial.of(20)), 1);

    assertThat(copy.state()).isEqualTo(state);
  }

  @Test
  void aRefusedCatalogIsFineOnlyWhileItsNewestNotifyIsAcknowledged() {
    copy.queryFailed("QUERY gets REFUSED", true, 1);
    assertThat(copy.state()).isEqualTo(State.UNKNOWN);
    copy.notified(Serial.of(10));
    assertThat(copy.state()).isEqualTo(State.NOTIFIED);
    copy.changed(zone(11), 2);
    assertThat(copy.state()).isEqualTo(State.UNKNOWN);
    copy.notified(Serial.of(11));
    copy.notifyFailed("timeout", 5);

    assertThat(copy.state()).isEqualTo(State.UNKNOWN);
    assertThat(copy.delay(7)).isEqualTo(Duration.ofNanos(2));
  }

  @Test
  void aSecondaryThatStopsAnsweringIsNoLongerCurrent() {
    copy.answered(soa(10), Optional.empty(), 1);
    copy.queryFailed("QUERY gets SERVFAIL", false, 5);
    copy.queryFailed("QUERY gets SERVFAIL", false, 6);

    assertThat(copy.state()).isEqualTo(State.UNKNOWN);
    assertThat(copy.problem()).isEqualTo("QUERY gets SERVFAIL");
    assertThat(copy.delay(8)).isEqualTo(Duration.ofNanos(3));
  }

  @ParameterizedTest
  @CsvSource({"1,1", "0,100"})
  void inABusyZoneOnlyTheDelayOfASecondaryThatStandsStillGrows(int step, long delayNanos) {
    copy.answered(soa(10), Optional.empty(), 0);
    for (int now = 1; now <= 100; now++) {
      copy.changed(zone(10 + now), now);
      copy.answered(soa(10 + step * (now - 1L)), Optional.empty(), now);
    }

    assertThat(copy.state()).isEqualTo(State.BEHIND);
    assertThat(copy.delay(101)).isEqualTo(Duration.ofNanos(delayNanos));
  }
}
