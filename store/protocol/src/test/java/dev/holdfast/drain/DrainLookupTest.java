package dev.holdfast.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DrainLookupTest {

  @Test
  void theTableOfPrefixesFindsWhatASearchOfAllDrainsFinds() {
    Random random = new Random(1);
    Change by = new Change("someone", "", Instant.EPOCH, 1);
    Drains drains = Drains.NONE;
    for (long id = 1; id <= 300; id++) {
      Network network = Network.around(address(random), random.nextInt(33));
      drains =
          drains
              .with(
                  new Drain(
                      id, List.of(network), List.of(Scope.STORE), Optional.empty(), by, false))
              .without(random.nextLong(2 * id));
      Rdata address = address(random);

      assertThat(drains.holding(address))
          .containsExactlyInAnyOrderElementsOf(
              drains.byId().values().stream().filter(it -> it.holds(address)).toList());
    }
  }

  /// Addresses of both families with long common prefixes.
  private static Rdata address(Random random) {
    byte[] octets = new byte[random.nextBoolean() ? 4 : 16];
    for (int i = 0; i < 4; i++) {
      octets[i] = (byte) (random.nextInt(256) & 0x81);
    }
    return Rdata.of(octets);
  }
}
