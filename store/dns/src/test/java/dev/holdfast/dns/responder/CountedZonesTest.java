package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import org.junit.jupiter.api.Test;

class CountedZonesTest {
  @Test
  void zonesBeyondTheLimitShareOneNumber() {
    CountedZones zones = new CountedZones();
    for (int i = 0; i < CountedZones.MAX + 5; i++) {
      assertThat(zones.number(DomainName.of("zone%d.".formatted(i))))
          .isEqualTo(Math.min(i, CountedZones.OTHER));
    }

    assertThat(zones.number(DomainName.of("zone7."))).isEqualTo(7);
    assertThat(zones.numbers()).hasSize(CountedZones.MAX);
  }
}
