package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Directories that are too large to scan at each poll. The rolling scan stands still with the
/// clock.
@Tag("thorough")
class LargeDirectoryTest extends DirectoryFixture {

  private static final int FILES = WatchedDirectory.SMALL_DIRECTORY + 50;
  private static final String NAME = "www.z7.example.";

  private final AtomicInteger stamped = new AtomicInteger();

  @Test
  void anIdleLookChecksNoPlanFileAndAChangeChecksOne() throws Exception {
    writeZones("", 1);
    start();
    DirectoryContents first = pollUntilQuiet();
    stamped.set(0);
    assertThat(poll()).isSameAs(first);
    assertThat(stamped).hasValue(0);
    rename("z7.example.yaml", entry("www", 2));
    assertThat(differences(first, pollUntil(NAME, 2))).containsExactly(NAME);
    assertThat(stamped).hasValueLessThan(FILES);
  }

  @Test
  void theRollingScanFindsAChangeWithoutAnEvent() throws Exception {
    writeZones("", 1);
    start(directory, Duration.ZERO, Optional.empty());
    pollUntilQuiet();
    write("z7.example.yaml", entry("www", 2));
    assertThat(addresses(poll(), NAME)).containsExactly(1);
    pollUntil(read -> {
      now = now.plusMillis(500);
      return addresses(read, NAME).equals(List.of(2));
    });
    rename("z7.example.yaml", entry("www", 3));
    pollUntil(NAME, 3);
  }

  @Test
  void theRollingScanDoesNotCountAsReading() throws Exception {
    writeZones("", 1);
    start();
    pollUntilQuiet();
    CompletableFuture<Void> end = new CompletableFuture<>();
    stamps =
        file -> {
          if (!file.equals(directory)) {
            stamped.incrementAndGet();
            end.join();
          }
          return FileStamp.of(file);
        };
    now = now.plusSeconds(1);
    try {
      pollUntil(_ -> stamped.get() > 0 && !watched.isReading());
    } finally {
      end.complete(null);
    }
  }

  @Test
  void noticesASwitchedLinkToTheDirectoryAtTheNextPoll() throws Exception {
    writeZones("first/", 1);
    writeZones("second/", 2);
    Path link = Files.createSymbolicLink(directory.resolve("current"), Path.of("first"));
    start(link, Duration.ZERO, FileEvents.ofSystem());
    pollUntilQuiet();
    switchLink(link, "second");
    assertThat(addresses(poll(), NAME)).containsExactly(2);
    pollUntilQuiet();
    write("second/z7.example.yaml", entry("www", 3));
    pollUntil(NAME, 3);
  }

  @Test
  void noticesTheSwitchedDataLinkOfKubernetes() throws Exception {
    writeZones("..1/", 1);
    writeZones("..2/", 2);
    Path link = Files.createSymbolicLink(directory.resolve("..data"), Path.of("..1"));
    for (int i = 0; i < FILES; i++) {
      String name = "z" + i + ".example.yaml";
      Files.createSymbolicLink(directory.resolve(name), Path.of("..data", name));
    }
    start();
    pollUntilQuiet();
    switchLink(link, "..2");
    pollUntil(NAME, 2);
  }

  @Test
  void aNewOrDeletedFileOfASplitZoneCostsThatFile() throws Exception {
    for (int i = 0; i < FILES; i++) {
      write("eu.example./e" + i + ".yaml", entry("e" + i, 1));
    }
    start();
    DirectoryContents first = pollUntilQuiet();
    long parsed = watched.entriesRead();
    stamped.set(0);
    rename("eu.example./www.yaml", entry("www", 2));
    Files.delete(directory.resolve("eu.example./e7.yaml"));
    DirectoryContents next = pollUntil(read -> differences(first, read).size() > 1);
    assertThat(differences(first, next)).containsExactly("e7.eu.example.", "www.eu.example.");
    assertThat(watched.entriesRead() - parsed).isEqualTo(1);
    assertThat(stamped).hasValueLessThan(FILES);
  }

  @Test
  void aChangedLineCostsItsEntryAlsoAfterAnError() throws Exception {
    String lines =
        IntStream.range(0, 2000).mapToObj(i -> entry("e" + i, 1)).collect(Collectors.joining());
    write("eu.example.yaml", lines);
    start();
    DirectoryContents first = poll();
    long parsed = watched.entriesRead();
    write("eu.example.yaml", lines.replace(entry("e7", 1), "e7: {type: B}\n"));
    assertThat(poll().contents()).isSameAs(first.contents());
    write("eu.example.yaml", lines.replace(entry("e7", 1), entry("e7", 2)));
    assertThat(differences(first, poll())).containsExactly("e7.eu.example.");
    assertThat(watched.entriesRead() - parsed).isEqualTo(1);
  }

  @Test
  void aZoneFileThatIsParsedAgainSharesItsUnchangedNames() throws Exception {
    String lines = APEX + "api 60 A 192.0.2.1\nwww 60 A 192.0.2.%d\n";
    write("eu.example.zone", lines.formatted(1));
    start();
    DirectoryContents first = poll();
    write("eu.example.zone", lines.formatted(2));
    assertThat(differences(first, poll())).containsExactly("www.eu.example.");
  }

  @Test
  void aPoolThatHasOnlyMovedIsNoChange() throws Exception {
    String pool =
        """
        www: {type: A, value: 127.0.0.1, octodns: {healthcheck: {port: %d}},
          dynamic: {pools: {main: {values: [{value: 127.0.0.1}]}}, rules: [{pool: main}]}}
        """;
    write("eu.example.yaml", pool.formatted(80));
    start();
    DirectoryContents first = poll();
    write("eu.example.yaml", "\n\n" + pool.formatted(80) + "# A comment.\n");
    assertThat(poll()).isSameAs(first);
    write("eu.example.yaml", pool.formatted(81));
    assertThat(poll().contents().changesSince(first.contents())).hasSize(1);
  }

  private void writeZones(String prefix, int address) throws IOException {
    for (int i = 0; i < FILES; i++) {
      write(prefix + "z" + i + ".example.yaml", entry("www", address));
    }
  }

  /// Looks until no plan file has been checked for so long that no second reading of a fresh file
  /// can be due.
  private DirectoryContents pollUntilQuiet() {
    stamps =
        file -> {
          stamped.addAndGet(file.toString().endsWith(".yaml") ? 1 : 0);
          return FileStamp.of(file);
        };
    AtomicInteger quiet = new AtomicInteger();
    return pollUntil(_ -> {
      boolean isQuiet = stamped.getAndSet(0) == 0 && !watched.isReading();
      return quiet.updateAndGet(polls -> isQuiet ? polls + 1 : 0) > 20;
    });
  }

  /// The names whose contents are other objects.
  private static List<String> differences(DirectoryContents before, DirectoryContents after) {
    List<String> names = new ArrayList<>();
    before
        .contents()
        .endpoints()
        .differences(after.contents().endpoints(), (owner, _, _) -> names.add(owner.toString()));
    return names;
  }
}
