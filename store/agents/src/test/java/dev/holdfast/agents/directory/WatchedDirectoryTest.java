package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Which files are read, and that trouble with the files of one zone stays in that zone.
class WatchedDirectoryTest extends DirectoryFixture {

  private static final DirectoryContents.Zone GOOD =
      new DirectoryContents.Zone(true, Optional.empty());
  private static final String BAD = "api: {type: A, value: 192.0.2.1}\nwww: {type: A, value: x}\n";
  private static final String DELEGATION =
      "eu: {type: NS, value: ns.eu.example.}\n" + entry("ns.eu", 53) + entry("www", 1);

  @Test
  void returnsTheSameObjectUntilTheContentsChange() throws Exception {
    write("eu.example.yaml", entry("www", 1));
    write("us.example.zone", APEX + "www 60 A 192.0.2.1\n");
    start();
    DirectoryContents first = poll();
    assertThat(first.zones().values()).containsExactly(GOOD, GOOD);
    write("eu.example.yaml", "# A comment.\n" + entry("www", 1));
    write("us.example.zone", APEX + "; A comment.\nwww 60 A 192.0.2.1\n");
    write("notes", "call the registrar");
    assertThat(poll()).isSameAs(first);
    for (int i = 2; i < 9; i++) {
      write("eu.example.yaml", entry("www", i));
      assertThat(addresses(poll(), "www.eu.example.")).containsExactly(i);
    }
  }

  @Test
  void aBadFileKeepsItsLastGoodContentsAndOtherZonesGoOn() throws Exception {
    write("eu.example.yaml", entry("www", 1));
    write("us.example.yaml", BAD);
    start();
    DirectoryContents read = poll();
    assertThat(names(read)).containsExactly("www.eu.example.");
    assertThat(zone(read, "us.example.").isRead()).isFalse();
    assertThat(zone(read, "us.example.").problem().orElseThrow()).contains("us.example.yaml:2: ");

    write("eu.example.yaml", BAD);
    write("us.example.yaml", entry("www", 2));
    poll();
    now = now.plusSeconds(100);
    read = poll();
    assertThat(names(read)).containsExactly("www.eu.example.", "www.us.example.");
    assertThat(zone(read, "eu.example.").isRead()).isTrue();
    assertThat(zone(read, "eu.example.").problem()).isPresent();
    assertThat(zone(read, "us.example.")).isEqualTo(GOOD);
    assertThat(logged("Nothing is proposed for zone eu.example.")).hasSize(1);
    assertThat(logged("eu.example.yaml:2: ")).hasSize(1);
  }

  @Test
  void aBadChildAtTheStartKeepsItsApexFromTheParentsDelegation() throws Exception {
    write("example.yaml", DELEGATION + entry("a.us", 1));
    write("eu.example.yaml", BAD);
    write("us.example.yaml", BAD);
    start();
    assertThat(names(poll()))
        .containsExactly(
            "eu.example.@example.",
            "ns.eu.example.@example.",
            "a.us.example.@example.",
            "www.example.");
    write("eu.example.yaml", "'': {type: NS, value: ns.eu.example.}\n" + entry("ns", 54));
    write("us.example.yaml", entry("b", 1));
    assertThat(poll().contents().endpoints()).isEqualTo(PlanDirectory.read(directory).endpoints());
    assertThat(logged("no longer")).isEmpty();
  }

  @Test
  void logsThatThePoolOfGlueIsNotChecked() throws Exception {
    write("eu.example.yaml", "'': {type: NS, value: ns.eu.example.}\n");
    write(
        "example.yaml",
        """
        eu: {type: NS, value: ns.eu.example.}
        ns.eu: {type: A, value: 127.0.0.1,
          dynamic: {pools: {main: {values: [{value: 127.0.0.1}]}}, rules: [{pool: main}]}}
        """);
    start();
    DirectoryContents read = poll();
    assertThat(names(read)).contains("ns.eu.example.@example.");
    assertThat(read.contents().pools()).isEmpty();
    assertThat(logged("ns.eu.example. is glue of a delegation")).isNotEmpty();
  }

  @Test
  void aLargeFileIsReadWhileOtherZonesGoOn() throws Exception {
    Path large = write("us.example.yaml", entry("www", 1) + "# A comment.\n".repeat(50_000));
    CompletableFuture<Void> end = new CompletableFuture<>();
    AtomicInteger stamped = new AtomicInteger();
    // The second stamp is the last step of the read.
    stamps =
        file -> {
          if (file.equals(large) && stamped.incrementAndGet() == 2) {
            end.join();
          }
          return FileStamp.of(file);
        };
    start();
    pollUntil(_ -> stamped.get() == 2);
    write("eu.example.yaml", entry("www", 2));
    assertThat(zone(pollUntil("www.eu.example.", 2), "us.example."))
        .isEqualTo(new DirectoryContents.Zone(false, Optional.empty()));
    end.complete(null);
    pollUntil("www.us.example.", 1);
  }

  @Test
  void aNewBadChildTakesNoNameFromItsParent() throws Exception {
    write("example.yaml", entry("www.eu", 1));
    start();
    poll();
    write("eu.example.yaml", BAD);
    poll();
    write("example.yaml", entry("www.eu", 2));
    assertThat(addresses(poll(), "www.eu.example.")).containsExactly(2);
  }

  @Test
  void aNameInTwoZonesStopsTheZoneThatAddedIt() throws Exception {
    write("example.yaml", entry("www.eu", 1));
    write("eu.example.yaml", entry("api", 1));
    start();
    poll();
    write("eu.example.yaml", entry("api", 2) + entry("www", 2));
    poll();
    write("example.yaml", entry("www.eu", 3));
    DirectoryContents read = poll();
    assertThat(zone(read, "example.")).isEqualTo(GOOD);
    assertThat(zone(read, "eu.example.").problem().orElseThrow())
        .contains(
            "eu.example.yaml: www.eu.example. is also in " + directory.resolve("example.yaml"));
    assertThat(addresses(read, "www.eu.example.@example.")).containsExactly(3);
    assertThat(addresses(read, "api.eu.example.")).containsExactly(1);

    write("example.yaml", "");
    read = poll();
    assertThat(read.zones().values()).containsExactly(GOOD, GOOD);
    assertThat(addresses(read, "www.eu.example.")).containsExactly(2);
  }

  @Test
  void aNameInTwoZonesAtTheStartIsTakenFromNeither() throws Exception {
    write("example.yaml", entry("www.eu", 1));
    write("eu.example.yaml", entry("www", 2));
    write("us.example.yaml", entry("www", 3));
    start();
    assertThat(names(poll())).containsExactly("www.us.example.");
  }

  @Test
  void looksAtNoOtherFiles() throws Exception {
    write("eu.example.yaml", entry("www", 1));
    write(".git/objects/x.yaml", BAD);
    write("old/us.example.yaml", BAD);
    write("README.md", "Plans of the platform team.");
    write("a..b.yaml", BAD);
    Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
    Set<Path> stamped = ConcurrentHashMap.newKeySet();
    stamps =
        file -> {
          stamped.add(file);
          return FileStamp.of(file);
        };
    start();
    assertThat(poll().zones().values()).containsExactly(GOOD);
    pollUntil(_ -> !logged("Ignored, because they are not plan files: ").isEmpty());
    poll();
    assertThat(stamped).containsOnly(directory, directory.resolve("eu.example.yaml"));
    assertThat(logged("README.md")).hasSize(1);
    assertThat(logged("old: the directory is ignored")).hasSize(1);
    assertThat(logged("a..b.yaml is ignored")).hasSize(1);
  }

  @Test
  void aNamedPipeOrABrokenLinkIsAProblemOfItsZone() throws Exception {
    write("eu.example.yaml", entry("www", 1));
    makePipe(directory.resolve("us.example.yaml"));
    Files.createSymbolicLink(directory.resolve("asia.example.yaml"), Path.of("nowhere"));
    Files.createSymbolicLink(directory.resolve("loop.example.yaml"), Path.of("loop.example.yaml"));
    start();
    DirectoryContents read = poll();
    assertThat(zone(read, "eu.example.")).isEqualTo(GOOD);
    assertThat(zone(read, "us.example.").problem().orElseThrow()).contains("not a regular file");
    assertThat(zone(read, "asia.example.").problem().orElseThrow()).contains("symbolic link");
    assertThat(zone(read, "loop.example.").problem().orElseThrow()).contains("cannot be read");
    Files.delete(directory.resolve("us.example.yaml"));
    assertThat(zone(poll(), "us.example.")).isNull();
  }

  /// The pipes get the stamp of a regular file, so that opening them hangs.
  @Test
  void aReadThatHangsIsStartedOnceAndStopsNoOtherZone() throws Exception {
    FileStamp regular = FileStamp.of(write("eu.example.yaml", entry("www", 1)));
    List<Path> pipes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      pipes.add(makePipe(directory.resolve("hung" + i + ".example.yaml")));
    }
    AtomicInteger started = new AtomicInteger();
    stamps =
        file -> {
          FileStamp stamp = FileStamp.of(file);
          if (stamp.kind() != FileStamp.Kind.UNUSABLE) {
            return stamp;
          }
          started.incrementAndGet();
          return regular;
        };
    Path keep = Files.createDirectory(temporary.resolve("pipes"));
    for (Path pipe : pipes) {
      Files.createLink(keep.resolve(pipe.getFileName()), pipe);
    }
    start();
    try {
      pollUntil(_ -> started.get() == pipes.size());
      write("eu.example.yaml", entry("www", 2));
      assertThat(zone(pollUntil("www.eu.example.", 2), "hung0.example.").problem()).isEmpty();
      now = now.plusSeconds(10);
      assertThat(zone(watched.poll(), "hung0.example.").problem().orElseThrow())
          .contains("hung0.example.yaml: reading it has not ended after 10 s");
      assertThat(started).hasValue(pipes.size());

      rename("hung0.example.yaml", entry("www", 3));
      assertThat(zone(pollUntil("www.hung0.example.", 3), "hung0.example.")).isEqualTo(GOOD);
    } finally {
      for (Path pipe : pipes) {
        new java.io.RandomAccessFile(keep.resolve(pipe.getFileName()).toFile(), "rw").close();
      }
    }
  }

  @Test
  void aDirectoryThatHangsOrIsMissingLeavesEverythingAsItWas() throws Exception {
    write("eu.example.yaml", entry("www", 1));
    start();
    DirectoryContents first = poll();
    Path aside = Files.move(directory, temporary.resolve("aside"));
    DirectoryContents read = poll();
    assertThat(read.problem()).contains(directory + ": it does not exist");
    assertThat(read.contents()).isSameAs(first.contents());
    assertThat(read.zones()).isSameAs(first.zones());
    assertThat(poll()).isSameAs(read);
    Files.move(aside, directory);
    write("eu.example.yaml", entry("www", 2));
    assertThat(addresses(poll(), "www.eu.example.")).containsExactly(2);

    CompletableFuture<Void> answer = new CompletableFuture<>();
    stamps = file -> answer.thenApply(_ -> FileStamp.of(file)).join();
    assertThat(watched.poll().problem()).isEmpty();
    now = now.plusSeconds(10);
    read = watched.poll();
    assertThat(read.problem().orElseThrow()).contains("has not ended after 10 s");
    assertThat(addresses(read, "www.eu.example.")).containsExactly(2);
    answer.complete(null);
    pollUntil(again -> again.problem().isEmpty());
    assertThat(logged("The plan files cannot be read")).hasSize(2);
  }

  @Test
  void readsASingleFileAndASingleSplitZone() throws Exception {
    Path file = write("eu.example.yaml", entry("www", 1));
    write("us.example./www.yaml", entry("www", 1));
    start(file, Duration.ZERO, FileEvents.ofSystem());
    assertThat(names(poll())).containsExactly("www.eu.example.");
    rename("eu.example.yaml", entry("api", 1));
    assertThat(names(poll())).containsExactly("api.eu.example.");

    start(directory.resolve("us.example."), Duration.ZERO, FileEvents.ofSystem());
    assertThat(names(poll())).containsExactly("www.us.example.");
    write("us.example./api.yaml", entry("api", 1));
    write("us.example./.draft.yaml", entry("draft", 1));
    write("us.example./old.yml", entry("old", 1));
    Files.createSymbolicLink(directory.resolve("us.example./.#api.yaml"), Path.of("ada@host"));
    assertThat(names(poll())).containsExactly("api.us.example.", "www.us.example.");
    assertThat(logged("old.yml: the file is ignored")).hasSize(1);

    start(write("notes", ""), Duration.ZERO, FileEvents.ofSystem());
    assertThat(poll().problem().orElseThrow()).contains("a plan file is named after its zone");
  }

  @Test
  void followsIncludesAndFindsOneThatWasMissing() throws Exception {
    write("eu.example.zone", APEX + "$INCLUDE parts/hosts\n");
    start();
    assertThat(zone(poll(), "eu.example.").problem().orElseThrow()).contains("no such file");
    write("parts/hosts", "www 60 A 192.0.2.1\n");
    now = now.plus(Duration.ofMinutes(10));
    assertThat(addresses(poll(), "www.eu.example.")).containsExactly(1);
    write("parts/hosts", "www 60 A 192.0.2.2\n");
    assertThat(addresses(poll(), "www.eu.example.")).containsExactly(2);
  }

  @Test
  void logsRemarksNamesThatLeftAndAnEmptyDirectoryOnce() throws Exception {
    write("eu.example.yaml", entry("www.eu.example", 1) + entry("api", 1));
    start();
    poll();
    write("eu.example.yaml", entry("www.eu.example", 1) + entry("api", 2));
    poll();
    Files.delete(directory.resolve("eu.example.yaml"));
    poll();
    assertThat(poll().zones()).isEmpty();
    assertThat(logged("names are relative to the zone")).hasSize(1);
    assertThat(logged("no longer in the plan files")).singleElement().asString().contains("api.eu");
    assertThat(logged("The plan files contain no names")).hasSize(1);
  }

  private static Path makePipe(Path path) throws IOException, InterruptedException {
    Program.of("mkfifo", path.toString()).output();
    return path;
  }
}
