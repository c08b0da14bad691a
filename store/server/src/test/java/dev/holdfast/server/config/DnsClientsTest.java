package dev.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.transfer.Secondaries;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the settings for private zones and proxies mean what they state, or are errors.
class DnsClientsTest {
  private static final DomainName CORP = DomainName.of("corp.example.");
  private final TestNodeFile file =
      TestNodeFile.single()
          .with(
              "dns.private_zones",
              "Corp.Example = 10.0.0.0/8  fd00::/8, corp.example.=127.0.0.2/32");
  @TempDir private Path directory;

  @Test
  void joinsTheEntriesOfOneZone() {
    assertThat(file.load(directory).dns().clients().privateZones().networks())
        .hasToString("{corp.example.=[10.0.0.0/8, fd00::/8, 127.0.0.2/32]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dns.private_zones | corp.example. | needs a zone and its networks",
        "dns.private_zones | corp.example.= | needs a zone and its networks",
        "dns.private_zones | corp.example.=10.0.0.0/8, fd00::/8 | with spaces between the networks",
        "dns.private_zones | corp.example.=10.0.0.1/8 | write 10.0.0.0/8",
        "dns.private_zones | corp.example.=172.16/12 | as in 172.16.0.0/12",
        "dns.transfer_to | 192.168.1/24 | as in 192.168.1.0/24",
        "dns.transfer_to | corp.example.=127.0.0.3/32 | outside the networks of the private zone",
        "dns.notify | corp.example.=127.0.0.3:53 | outside the networks of the private zone",
        "dns.internal_networks | 10.0.0.1 | needs a prefix length",
        "dns.internal_networks | 10.0.0.0/8, 0.0.0.0/0 | makes every sender internal",
        "dns.proxies | ::/0 | lets every sender claim any address"
      })
  void reportsAMistakeWithItsKey(String key, String value, String cause) {
    assertThatThrownBy(() -> file.with(key, value).load(directory))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll(key, cause);
  }

  @Test
  void notifiesOnlyTheSecondariesWithinTheNetworks() {
    NodeConfig config = file.with("dns.notify", "127.0.0.2:53, 127.0.0.3:53").load(directory);
    var secondaries = Secondaries.addresses(() -> config);

    assertThat(secondaries.apply(CORP)).containsExactly(new InetSocketAddress("127.0.0.2", 53));
    assertThat(secondaries.apply(DomainName.of("example."))).hasSize(2);
  }
}
