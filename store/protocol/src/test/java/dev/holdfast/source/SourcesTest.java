package dev.holdfast.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SourcesTest {

  /// Files can have a delegation before their zone is created, and an operator can ask about it.
  @Test
  void findsTheHeadOfAParentThatIsNoZoneOfTheStore() {
    Head head =
        Head.first(new Version(1, Checkout.NONE, false), new Change("ada", "", Instant.EPOCH, 1));
    SourceZone parent = SourceZone.of("dns", DomainName.of("example."), head, 1);
    DomainName delegation = DomainName.ofEndpoint("corp.example.@example.");

    assertThat(Sources.NONE.with(parent).onSideOf(Zones.NONE.at(delegation), Zones.NONE))
        .containsExactly(parent);
  }
}
