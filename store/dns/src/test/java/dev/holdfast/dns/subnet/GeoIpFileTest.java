package dev.holdfast.dns.subnet;

import static org.assertj.core.api.Assertions.assertThat;

import com.maxmind.db.Reader;
import com.sun.management.ThreadMXBean;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.dns.GeoIpDatabaseFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Places come from a file that may change, vanish or be damaged while a node runs.
class GeoIpFileTest {
  private static final Map<String, String> WORLD =
      Map.of(
          "10.0.0.0/24", "NA-US-KY",
          "10.0.1.0/24", "NA-US-CA",
          "10.0.2.0/23", "NA-CA",
          "10.0.4.0/24", "AS-CY",
          "255.0.0.0/8", "OC",
          "2001:db8::/48", "EU-DE");

  @TempDir Path directory;

  private GeoIpFile world() throws IOException {
    return GeoIpFile.of(Optional.of(GeoIpDatabaseFile.write(file(), 1000, WORLD)));
  }

  private Path file() {
    return directory.resolve("places.mmdb");
  }

  private static String choice(GeoIpFile geoIp, String client, String... rules) {
    var selector =
        new VariantSelector(Varied.set(RecordType.A, "192.0.2.9", rules).asList().getFirst());
    var choice = selector.choose(Network.of(client), geoIp.get());
    return "%d /%d %s"
        .formatted(
            choice.variant(),
            choice.scopeBits(),
            selector.matched(choice, Network.of(client), geoIp.get()))
        .strip();
  }

  private static String location(GeoIpFile geoIp, String client) {
    return geoIp.get().describe(ClientSubnet.of(Network.of(client)));
  }

  @Test
  void scopeIsAsWideAsTheFinestKindOfLocationInTheRulesAllows() throws IOException {
    GeoIpFile geoIp = world();

    assertThat(choice(geoIp, "10.0.0.0/24", "NA -> 192.0.2.1")).isEqualTo("1 /22 NA");
    assertThat(choice(geoIp, "10.0.0.0/24", "NA-US -> 192.0.2.1")).isEqualTo("1 /23 NA-US");
    assertThat(choice(geoIp, "10.0.1.0/24", "NA-US-KY -> 192.0.2.1", "NA -> 192.0.2.2"))
        .isEqualTo("2 /24 NA");
    assertThat(choice(geoIp, "2001:db8::/56", "EU -> 192.0.2.1")).isEqualTo("1 /48 EU");
    assertThat(choice(geoIp, "255.255.255.255/32", "OC -> 192.0.2.1")).isEqualTo("1 /8 OC");
    assertThat(choice(geoIp, "11.0.0.0/24", "NA -> 192.0.2.1")).isEqualTo("0 /8");
  }

  @Test
  void aSubnetBeatsAnEarlierLocation() throws IOException {
    assertThat(choice(world(), "10.0.0.0/24", "NA -> 192.0.2.1", "10.0.0.0/8 -> 192.0.2.2"))
        .isEqualTo("2 /8 10.0.0.0/8");
  }

  @Test
  void aCountryMatchesOnAnyContinent() throws IOException {
    assertThat(choice(world(), "10.0.4.0/24", "EU-CY -> 192.0.2.1")).isEqualTo("1 /24 EU-CY");
  }

  @Test
  void keepsTheLastGoodTableWhileTheFileIsDamagedOrMissing() throws IOException {
    GeoIpFile geoIp = world();
    byte[] whole = Files.readAllBytes(file());

    Files.write(file(), Arrays.copyOf(whole, whole.length / 2));
    geoIp.reload();
    assertThat(geoIp.problem()).isPresent();
    Arrays.fill(whole, 0, 64, (byte) 0);
    Files.write(file(), whole);
    geoIp.reload();
    assertThat(geoIp.problem()).as("a search tree with a loop").isPresent();
    GeoIpDatabaseFile.write(file(), 1500, Map.of("10.0.0.0/8", ""));
    geoIp.reload();
    assertThat(geoIp.problem().orElseThrow()).contains("no network in it has a continent");
    Files.delete(file());
    geoIp.reload();
    assertThat(geoIp.problem().orElseThrow()).contains("does not exist");
    assertThat(location(geoIp, "10.0.0.1/32")).isEqualTo("NA-US-KY");

    GeoIpDatabaseFile.write(file(), 2000, Map.of("10.0.0.0/8", "EU-FR"));
    geoIp.reload();
    assertThat(geoIp.problem()).isEmpty();
    assertThat(location(geoIp, "10.0.0.1/32")).isEqualTo("EU-FR");
    assertThat(geoIp.get().builtAt()).contains(Instant.ofEpochSecond(2000));
  }

  @Test
  void withoutATableGivesTheDefaultRuleForOnlyTheClientsSubnet() {
    GeoIpFile geoIp = GeoIpFile.of(Optional.of(file()));

    assertThat(choice(geoIp, "10.0.0.0/24", "NA -> 192.0.2.1")).isEqualTo("0 /24");
    assertThat(geoIp.problem()).isPresent();
    assertThat(geoIp.misses()).isEqualTo(1);
  }

  /// MaxMind's own reader confirms that the file has the real format.
  @ParameterizedTest
  @CsvSource({"24,0", "24,70000", "28,17000000", "32,600000"})
  void readsEachSizeOfRecordsAndPointers(int recordBits, int offset) throws IOException {
    GeoIpFile geoIp =
        GeoIpFile.of(Optional.of(GeoIpDatabaseFile.write(file(), 1, WORLD, recordBits, offset)));

    try (Reader library = new Reader(file().toFile())) {
      for (var network : WORLD.entrySet()) {
        InetAddress address =
            InetAddress.getByAddress(Network.of(network.getKey()).base().toBytes());
        assertThat(library.get(address, Map.class).toString())
            .contains(network.getValue().split("-", -1));
        assertThat(location(geoIp, network.getKey())).isEqualTo(network.getValue());
      }
    }
  }

  @Test
  void aLargeFileTakesAlmostNoHeap() throws IOException {
    GeoIpFile geoIp = world();
    Map<String, String> many = new HashMap<>();
    for (int i = 0; i < 1 << 16; i++) {
      many.put("10." + (i >> 8) + "." + (i & 0xff) + ".0/24", i % 2 == 0 ? "EU-DE" : "NA-US");
    }
    GeoIpDatabaseFile.write(file(), 2000, many);
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    long before = threads.getCurrentThreadAllocatedBytes();
    geoIp.reload();
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertThat(allocated).isLessThan(Files.size(file()));
    assertThat(location(geoIp, "10.200.1.0/24")).isEqualTo("NA-US");
  }

  @Test
  void aFileWithAnyWrongByteIsRejectedOrUsable() throws IOException {
    byte[] whole = Files.readAllBytes(GeoIpDatabaseFile.write(file(), 1, WORLD, 24, 0));
    Random random = new Random(1);
    for (int at = 0; at < whole.length; at++) {
      byte[] damaged = whole.clone();
      damaged[at] = (byte) random.nextInt();
      Path path = Files.write(directory.resolve("damaged-" + at), damaged);
      try {
        GeoIpTable geoIp = GeoIpDatabase.read(path);
        WORLD.keySet().forEach(it -> geoIp.describe(ClientSubnet.of(Network.of(it))));
      } catch (IOException rejected) {
        assertThat(rejected).hasMessageMatching("it is damaged.*|no network.*");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "100.64.7.0/24,1,10",
    "192.168.1.0/24,1,16",
    "fd00::/56,1,7",
    "172.16.0.0/24,3,16",
    "10.0.0.0/24,2,22",
    "192.169.0.0/24,0,16"
  })
  void aPrivateSubnetThatNeitherRuleNorFileNamesHasTheLocationOfItsResolver(
      String client, int variant, int scope) throws IOException {
    var sets =
        Varied.set(
            RecordType.A,
            "192.0.2.9",
            "EU -> 192.0.2.1",
            "NA -> 192.0.2.2",
            "172.16.0.0/16 -> 192.0.2.3");
    byte[] inEurope = InetAddress.ofLiteral("2001:db8::53").getAddress();

    assertThat(
            new VariantSelector(sets.asList().getFirst())
                .choose(ClientSubnet.of(Network.of(client)), inEurope, world().get()))
        .isEqualTo(new VariantSelector.Choice(variant, scope));
  }

  @Test
  void reportsARuleForAProvinceUntilTheFileHasProvinces() throws IOException {
    GeoIpFile geoIp =
        GeoIpFile.of(
            Optional.of(GeoIpDatabaseFile.write(file(), 1, Map.of("10.0.0.0/8", "NA-US"))));

    choice(geoIp, "10.0.0.0/24", "NA-US -> 192.0.2.1");
    location(geoIp, "10.0.0.0/24");
    assertThat(geoIp.get().hasMissedProvince()).isFalse();
    choice(geoIp, "10.0.0.0/24", "NA-US-KY -> 192.0.2.1");
    assertThat(geoIp.get().hasMissedProvince()).isTrue();

    GeoIpDatabaseFile.write(file(), 2, WORLD);
    geoIp.reload();
    choice(geoIp, "10.0.0.0/24", "NA-US-KY -> 192.0.2.1");
    assertThat(geoIp.get().hasMissedProvince()).isFalse();
  }
}
