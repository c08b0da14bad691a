package dev.holdfast.agents.directory;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.WatchService;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// A watched directory with real files and real events. Its clock stands still unless a test
/// advances it.
abstract class DirectoryFixture {

  static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

  static final String APEX = "@ 60 NS ns1.example.net.\n";

  @TempDir Path temporary;

  Path directory;
  WatchedDirectory watched;
  volatile Instant now = Instant.now();
  volatile Function<Path, FileStamp> stamps = FileStamp::of;
  final List<String> log = new CopyOnWriteArrayList<>();

  private final Logger logger = (Logger) LoggerFactory.getLogger(WatchedDirectory.class);
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          log.add(event.getFormattedMessage());
        }
      };

  @BeforeEach
  void createDirectory() throws IOException {
    directory = Files.createDirectory(temporary.resolve("plans"));
    appender.start();
    logger.setLevel(ch.qos.logback.classic.Level.INFO);
    logger.addAppender(appender);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(appender);
    if (watched != null) {
      watched.close();
    }
  }

  void start() {
    start(directory, Duration.ZERO, FileEvents.ofSystem());
  }

  void start(Path planPath, Duration settle, Optional<WatchService> events) {
    start(PlanSource.of(planPath), settle, events);
  }

  void start(PlanSource planPath, Duration settle, Optional<WatchService> events) {
    if (watched != null) {
      watched.close();
    }
    watched =
        new WatchedDirectory(
            planPath,
            new WatchContext(
                settle, () -> now, new FileEvents(events, settle), file -> stamps.apply(file)));
  }

  /// One look, and more only if the machine was too slow for it.
  DirectoryContents poll() throws InterruptedException {
    DirectoryContents contents = watched.poll();
    return watched.isReading() ? pollUntil(_ -> !watched.isReading()) : contents;
  }

  DirectoryContents pollUntil(Predicate<DirectoryContents> condition) {
    return await()
        .atMost(WAIT_LIMIT)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(10))
        .until(watched::poll, condition);
  }

  static String entry(String name, int address) {
    return "%s: {type: A, value: 192.0.2.%d}\n".formatted(name, address);
  }

  /// Writes the file in place.
  Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /// Writes the file beside its destination and renames it at once.
  void rename(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Path beside = Files.writeString(file.resolveSibling(".new"), text);
    Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
  }

  static void switchLink(Path link, String target) throws IOException {
    Path next = Files.createSymbolicLink(link.resolveSibling("..next"), Path.of(target));
    Files.move(next, link, StandardCopyOption.ATOMIC_MOVE);
  }

  static List<String> names(DirectoryContents read) {
    return read.contents().endpoints().keySet().stream().map(DomainName::toString).toList();
  }

  /// The last octet of each address at the name.
  static List<Integer> addresses(DirectoryContents read, String name) {
    return read
        .contents()
        .endpoints()
        .getOrDefault(DomainName.ofEndpoint(name), RecordSets.NONE)
        .asList()
        .stream()
        .flatMap(set -> set.rdata().stream())
        .map(value -> value.toBytes()[3] & 0xff)
        .toList();
  }

  DirectoryContents pollUntil(String name, int address) {
    return pollUntil(read -> addresses(read, name).equals(List.of(address)));
  }

  static DirectoryContents.Zone zone(DirectoryContents read, String name) {
    return read.zones().get(DomainName.of(name));
  }

  List<String> logged(String part) {
    return log.stream().filter(line -> line.contains(part)).toList();
  }
}
