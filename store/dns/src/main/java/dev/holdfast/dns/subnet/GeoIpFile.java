package dev.holdfast.dns.subnet;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's GeoIP database, loaded from a MaxMind DB file. A file that is missing or damaged leaves
/// the last good table in use. Until there is one, all locations are unknown.
public final class GeoIpFile implements Supplier<GeoIpTable> {
  private static final Logger LOG = LoggerFactory.getLogger(GeoIpFile.class);

  private final Optional<Path> file;
  private final GeoIpTable none = GeoIpTable.none();
  private volatile GeoIpTable geoIp = none;
  private volatile Optional<String> problem = Optional.empty();
  private Optional<Stamp> lastRead = Optional.empty();

  /// Queries that are under way may still use the replaced table, so the next replacement frees it.
  private GeoIpTable previous = none;

  /// @param key differs for a file that has replaced another one by a rename
  private record Stamp(long size, FileTime modified, String key, boolean isReadable) {}

  private GeoIpFile(Optional<Path> file) {
    this.file = file;
  }

  /// Reads the file at once, so that a node which restarts does not answer without it.
  ///
  /// @param file empty for a node without a GeoIP database
  public static GeoIpFile of(Optional<Path> file) {
    GeoIpFile geoIp = new GeoIpFile(file);
    geoIp.reload();
    return geoIp;
  }

  /// Returns why a node could not use `file`, or empty if it could.
  public static Optional<String> check(Path file) {
    try {
      GeoIpDatabase.read(file).free();
      return Optional.empty();
    } catch (IOException unusable) {
      return Optional.of(describe(file, unusable));
    }
  }

  private static String describe(Path file, IOException unusable) {
    String reason =
        switch (unusable) {
          case NoSuchFileException _ -> "it does not exist";
          case AccessDeniedException _ -> "this user may not read it";
          default -> unusable.getMessage();
        };
    return "Cannot use the GeoIP database %s: %s".formatted(file, reason);
  }

  @Override
  public GeoIpTable get() {
    return geoIp;
  }

  /// Why the file as it is on disk is not in use.
  public Optional<String> problem() {
    return problem;
  }

  /// How often a location was needed before the node had a table.
  public long misses() {
    return none.misses();
  }

  /// Reads the file if it has changed.
  public synchronized void reload() {
    file.ifPresent(this::reload);
  }

  private void reload(Path path) {
    try {
      Optional<Stamp> stamp = Optional.of(stamp(path));
      if (stamp.equals(lastRead)) {
        return;
      }
      lastRead = stamp;
      GeoIpTable next = GeoIpDatabase.read(path);
      // A file that changed while it was read may be a mixture of two, so the next call reads it
      // again.
      if (stamp.get().equals(stamp(path))) {
        previous.free();
        previous = geoIp;
        geoIp = next;
        problem = Optional.empty();
        LOG.info("Loaded the GeoIP database {}, built at {}", path, next.builtAt().orElseThrow());
      } else {
        next.free();
      }
    } catch (NoSuchFileException missing) {
      lastRead = Optional.empty();
      failed(path, missing);
    } catch (IOException unusable) {
      failed(path, unusable);
    }
  }

  private static Stamp stamp(Path path) throws IOException {
    BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
    return new Stamp(
        found.size(),
        found.lastModifiedTime(),
        String.valueOf(found.fileKey()),
        Files.isReadable(path));
  }

  private void failed(Path path, IOException cause) {
    Optional<String> now = Optional.of(describe(path, cause));
    if (!now.equals(problem)) {
      LOG.warn(
          "{}. {}",
          now.get(),
          geoIp == none
              ? "Rules with locations match no client until the file is replaced"
              : "The last good database stays in use");
    }
    problem = now;
  }
}
