package dev.holdfast.dns.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: the binary search agrees with a test of each network, also at their borders.
class AddressRangesTest {
  private static final byte[] OCTETS = {0, 0, 1, 127, -128, -2, -1, -1};
  private final Random random = new Random(1);

  private Rdata address() {
    byte[] octets = new byte[random.nextBoolean() ? 4 : 16];
    for (int i = 0; i < octets.length; i++) {
      octets[i] =
          i > 2 && i < octets.length - 1 ? octets[2] : OCTETS[random.nextInt(OCTETS.length)];
    }
    return Rdata.of(octets);
  }

  @Test
  void findsTheNetworksOfEveryAddress() {
    for (int round = 0; round < 100; round++) {
      List<Network> networks =
          Stream.generate(this::address)
              .limit(round)
              .map(it -> Network.around(it, random.nextInt(8 * it.length() + 1)))
              .toList();
      Function<Rdata, List<Network>> around =
          address -> networks.stream().filter(it -> it.holds(address)).toList();
      AddressRanges<List<Network>> ranges = new AddressRanges<>(networks, around);

      Stream.generate(this::address)
          .limit(100)
          .forEach(it -> assertThat(ranges.at(it.toBytes())).isEqualTo(around.apply(it)));
    }
  }
}
