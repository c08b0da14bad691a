package dev.holdfast.dns.subnet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.dns.PlaceDatabaseFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Places come from a file that may change, vanish or be damaged while a node runs.
class PlaceFileTest {
  private static final Map<String, String> WORLD =
      Map.of(
          "10.0.0.0/24", "NA-US-KY",
          "10.0.1.0/24", "NA-US-CA",
          "10.0.2.0/23", "NA-CA",
          "10.0.4.0/24", "AS-CY",
          "255.0.0.0/8", "OC",
          "2001:db8::/48", "EU-DE");

  @TempDir Path folder;

  private PlaceFile world() throws IOException {
    return PlaceFile.of(Optional.of(PlaceDatabaseFile.write(file(), 1000, WORLD)));
  }

  private Path file() {
    return folder.resolve("places.mmdb");
  }

  private static String choice(PlaceFile places, String client, String... rules) {
    var selector =
        new VariantSelector(Varied.set(RecordType.A, "192.0.2.9", rules).asList().getFirst());
    var choice = selector.choose(ClientSubnet.of(Network.of(client)), places.get());
    return "%d /%d %s"
        .formatted(
            choice.variant(),
            choice.scopeBits(),
            selector.matched(choice, Network.of(client), places.get()))
        .strip();
  }

  private static String place(PlaceFile places, String client) {
    return places.get().describe(ClientSubnet.of(Network.of(client)));
  }

  @Test
  void scopeIsAsWideAsTheFinestKindOfPlaceInTheRulesAllows() throws IOException {
    PlaceFile places = world();

    assertThat(choice(places, "10.0.0.0/24", "NA -> 192.0.2.1")).isEqualTo("1 /22 NA");
    assertThat(choice(places, "10.0.0.0/24", "NA-US -> 192.0.2.1")).isEqualTo("1 /23 NA-US");
    assertThat(choice(places, "10.0.1.0/24", "NA-US-KY -> 192.0.2.1", "NA -> 192.0.2.2"))
        .isEqualTo("2 /24 NA");
    assertThat(choice(places, "2001:db8::/56", "EU -> 192.0.2.1")).isEqualTo("1 /48 EU");
    assertThat(choice(places, "255.255.255.255/32", "OC -> 192.0.2.1")).isEqualTo("1 /8 OC");
    assertThat(choice(places, "11.0.0.0/24", "NA -> 192.0.2.1")).isEqualTo("0 /8");
  }

  @Test
  void aSubnetBeatsAnEarlierPlace() throws IOException {
    assertThat(choice(world(), "10.0.0.0/24", "NA -> 192.0.2.1", "10.0.0.0/8 -> 192.0.2.2"))
        .isEqualTo("2 /8 10.0.0.0/8");
  }

  @Test
  void aCountryMatchesOnAnyContinent() throws IOException {
    assertThat(choice(world(), "10.0.4.0/24", "EU-CY -> 192.0.2.1")).isEqualTo("1 /24 EU-CY");
  }

  @Test
  void keepsTheLastGoodTableWhileTheFileIsDamagedOrMissing() throws IOException {
    PlaceFile places = world();
    byte[] whole = Files.readAllBytes(file());

    Files.write(file(), Arrays.copyOf(whole, whole.length / 2));
    places.reload();
    assertThat(places.problem()).isPresent();
    Arrays.fill(whole, 0, 64, (byte) 0);
    Files.write(file(), whole);
    places.reload();
    assertThat(places.problem()).as("a search tree with a loop").isPresent();
    PlaceDatabaseFile.write(file(), 1500, Map.of("10.0.0.0/8", ""));
    places.reload();
    assertThat(places.problem().orElseThrow()).contains("no network in it has a continent");
    Files.delete(file());
    places.reload();
    assertThat(places.problem().orElseThrow()).contains("does not exist");
    assertThat(place(places, "10.0.0.1/32")).isEqualTo("NA-US-KY");

    PlaceDatabaseFile.write(file(), 2000, Map.of("10.0.0.0/8", "EU-FR"));
    places.reload();
    assertThat(places.problem()).isEmpty();
    assertThat(place(places, "10.0.0.1/32")).isEqualTo("EU-FR");
    assertThat(places.get().builtAt()).contains(Instant.ofEpochSecond(2000));
  }

  @Test
  void withoutATableGivesTheCatchAllForOnlyTheClientsSubnet() {
    PlaceFile places = PlaceFile.of(Optional.of(file()));

    assertThat(choice(places, "10.0.0.0/24", "NA -> 192.0.2.1")).isEqualTo("0 /24");
    assertThat(places.problem()).isPresent();
    assertThat(places.misses()).isEqualTo(1);
  }
}
