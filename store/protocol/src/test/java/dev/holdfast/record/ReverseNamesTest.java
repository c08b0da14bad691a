package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a PTR record is matched with its address, also in a classless zone.
final class ReverseNamesTest {

  @ParameterizedTest
  @CsvSource({
    "7.2.0.192.in-addr.arpa., 192.0.2.7, true",
    "7.0/26.2.0.192.in-addr.arpa., 192.0.2.7, true",
    "200.192-255.2.0.192.in-addr.arpa., 192.0.2.200, true",
    "70.64/26.2.0.192.in-addr.arpa., 192.0.2.7, false",
    "7.0/26.3.0.192.in-addr.arpa., 192.0.2.7, false",
    "7.a.b.2.0.192.in-addr.arpa., 192.0.2.7, false",
    "8.2.0.192.in-addr.arpa., 192.0.2.7, false",
    "a.f.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.8.b.d.0.1.0.0.2.ip6.arpa., 2001:db8::fa, true",
    "184.x.f.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.8.b.d.0.1.0.0.2.ip6.arpa., 2001:db8::fa, false"
  })
  void aNameStandsOnlyForItsOwnAddress(String name, String address, boolean isOf) {
    Rdata value = Rdata.of(InetAddress.ofLiteral(address).getAddress());

    assertThat(ReverseNames.isOf(DomainName.of(name), value)).isEqualTo(isOf);
  }
}
