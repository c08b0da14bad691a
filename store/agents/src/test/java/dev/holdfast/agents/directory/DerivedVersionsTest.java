package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.git.TestClone;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A planner's reverse zone follows the forward files, in its records and in its version.
class DerivedVersionsTest extends DirectoryFixture {
  private static final String REVERSE = "2.0.192.in-addr.arpa.";
  private static final String A = "plans/a.example.yaml";
  private static final String B = "plans/b.example.yaml";

  private static PlanSource source(Path plans) {
    return PlanSource.of(plans).withAutoPtr(Set.of(DomainName.of(REVERSE)));
  }

  private void follow(Path plans) {
    start(source(plans), Duration.ZERO, Optional.empty());
  }

  /// The last octet of each address that has a PTR record.
  private static List<String> hosts(DirectoryContents read) {
    return names(read).stream()
        .filter(it -> it.endsWith(REVERSE))
        .map(it -> it.substring(0, it.indexOf('.')))
        .toList();
  }

  private static String version(DirectoryContents read) {
    return zone(read, REVERSE) == null ? "none" : FilesCheckoutTest.text(zone(read, REVERSE));
  }

  /// The subject of each commit lists its hosts, and no poll may call other hosts that commit.
  private void awaitVersion(Path plans, String expected) throws IOException {
    pollUntil(read -> {
      if (version(read).matches("[0-9,]+")) {
        assertThat(String.join(",", hosts(read))).isEqualTo(version(read));
      }
      return version(read).equals(expected);
    });
    PlanDirectory once = PlanDirectory.of(source(plans));
    var _ = once.read();
    try (FilesCheckout checkout = FilesCheckout.of(once, (_, _, _, _) -> false)) {
      assertThat(FilesCheckoutTest.text(checkout.zones().get(DomainName.of(REVERSE))))
          .isEqualTo(expected);
    }
  }

  @Test
  void theReverseZoneIsEditedIfAForwardFileIsEditedAddedOrDeleted() throws Exception {
    TestClone clone = TestClone.init(temporary.resolve("clone"));
    clone.write(A, entry("www", 1)).write(B, entry("www", 2)).commit("1,2");
    follow(clone.plans());
    awaitVersion(clone.plans(), "1,2");

    clone.write(A, entry("www", 3));
    awaitVersion(clone.plans(), "1,2 edited");
    clone.commit("2,3");
    awaitVersion(clone.plans(), "2,3");

    clone.write("plans/c.example.yaml", entry("www", 4));
    awaitVersion(clone.plans(), "2,3 edited");
    clone.commit("2,3,4");
    awaitVersion(clone.plans(), "2,3,4");

    Files.delete(clone.root().resolve(B));
    awaitVersion(clone.plans(), "2,3,4 edited");
    clone.commit("3,4");
    awaitVersion(clone.plans(), "3,4");
  }

  @Test
  void aCommitWithABrokenForwardFileGivesTheReverseZoneNoVersion() throws Exception {
    TestClone clone = TestClone.init(temporary.resolve("clone"));
    clone.write(A, entry("www", 1)).write(B, entry("www", 2)).commit("1,2");
    follow(clone.plans());
    awaitVersion(clone.plans(), "1,2");

    clone.write(A, entry("www", 300)).write(B, entry("www", 3)).commit("broken");
    DirectoryContents read = pollUntil(it -> version(it).contains("192.0.2.300"));

    assertThat(zone(read, REVERSE).checkout()).isEmpty();
    assertThat(hosts(read)).containsExactly("1", "3");
    clone.write(A, entry("www", 4)).commit("3,4");
    awaitVersion(clone.plans(), "3,4");
  }

  @Test
  void aBrokenForwardFileTakesNoRecordAwayEvenAtTheStart() throws Exception {
    write("a.example.yaml", entry("www", 300));
    write("b.example.yaml", entry("www", 2));
    write(REVERSE + "yaml", "'9': {type: PTR, value: gw.example.}");
    follow(directory);

    DirectoryContents held = pollUntil(read -> version(read).contains("192.0.2.300"));
    assertThat(zone(held, REVERSE).isRead()).isFalse();
    assertThat(hosts(held)).isEmpty();

    rename("a.example.yaml", entry("www", 1));
    pollUntil(read -> hosts(read).equals(List.of("1", "2", "9")));
    rename("a.example.yaml", "www: {");
    rename("b.example.yaml", entry("www", 3));
    pollUntil(read ->
        zone(read, "a.example").problem().isPresent()
            && hosts(read).equals(List.of("1", "3", "9"))
            && version(read).equals("no order"));
  }

  @Test
  void aMistakeInTheConfigurationTakesNoRecordAway() throws Exception {
    String configuration =
        """
        manager: {auto_arpa: {ttl: %s}}
        providers: {files: {class: octodns.provider.yaml.YamlProvider, directory: zones}}
        zones: {a.example.: {sources: [files]}, 2.0.192.in-addr.arpa.: {sources: [auto-arpa]}}
        """;
    write("zones/a.example.yaml", entry("www", 1));
    Path file = write("main.yaml", configuration.formatted("60"));
    start(
        new PlanSource(file, directory, OptionalInt.empty(), false),
        Duration.ZERO,
        Optional.empty());
    DirectoryContents good = pollUntil(read -> hosts(read).equals(List.of("1")));

    rename("main.yaml", configuration.formatted("soon"));
    DirectoryContents held =
        pollUntil(read -> zone(read, REVERSE).problem().orElse("").contains("'soon'"));

    assertThat(held.contents().endpoints()).isEqualTo(good.contents().endpoints());
  }

  @Test
  void anEmptiedDirectoryHasNoZonesAtAll() throws Exception {
    Path file = write("a.example.yaml", entry("www", 1));
    follow(directory);
    pollUntil(read -> hosts(read).equals(List.of("1")));

    Files.delete(file);

    assertThat(pollUntil(read -> zone(read, "a.example") == null).zones()).isEmpty();
  }

  @Test
  void aChangeVisitsOnlyItsOwnNames() throws Exception {
    String others =
        IntStream.range(0, 1000)
            .mapToObj(i -> entry("h" + i, i % 100))
            .collect(Collectors.joining());
    write("a.example.yaml", others + entry("www", 200));
    follow(directory);
    pollUntil(read -> hosts(read).contains("200"));
    long before = watched.namesSearchedForAddresses();

    rename("a.example.yaml", others + entry("www", 201));
    pollUntil(read -> hosts(read).contains("201") && !hosts(read).contains("200"));

    assertThat(watched.namesSearchedForAddresses() - before).isEqualTo(1);
  }

  @Test
  void afterAnyChangesThePlannerHasTheRecordsOfAFreshReading() throws Exception {
    Random random = new Random(1);
    write("a.example.yaml", entry("www", 1));
    follow(directory);
    for (int step = 0; step < 25; step++) {
      int host = random.nextInt(4);
      String file =
          List.of("a.example.", "b.example.", REVERSE, "0-1." + REVERSE).get(random.nextInt(4));
      if (!file.startsWith("a") && random.nextInt(4) == 0) {
        Files.deleteIfExists(directory.resolve(file + "yaml"));
      } else if (file.endsWith(REVERSE)) {
        String type = List.of("PTR", "NS", "TXT").get(random.nextInt(3));
        rename(file + "yaml", "'%d': {type: %s, value: x.example.}".formatted(host, type));
      } else {
        rename(file + "yaml", entry("www", host) + entry("h" + random.nextInt(2), 2));
      }
      var fresh = PlanDirectory.read(source(directory)).endpoints();
      pollUntil(read -> read.contents().endpoints().equals(fresh));
    }
  }
}
