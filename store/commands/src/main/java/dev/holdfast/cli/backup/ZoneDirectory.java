package dev.holdfast.cli.backup;

import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// A directory that holds one zone file for each zone and nothing else.
final class ZoneDirectory {

  private static final String SUFFIX = ".zone";

  private ZoneDirectory() {}

  /// Makes the directory with all files in it, or, if anything fails, none.
  static void write(Path directory, Collection<Zone> zones) throws IOException {
    Path target = directory.toAbsolutePath();
    Path part = Files.createTempDirectory(target.getParent(), target.getFileName() + ".");
    try {
      for (Zone zone : zones) {
        Path file = part.resolve(fileName(zone.name()));
        try (Writer out = Files.newBufferedWriter(file)) {
          ZoneFileWriter.write(zone, out);
        }
        try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
          written.force(true);
        }
      }
      SavedFile.refuseExisting(target);
      Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      delete(part);
    }
  }

  private static void delete(Path part) throws IOException {
    if (Files.exists(part)) {
      for (Path file : files(part)) {
        Files.delete(file);
      }
      Files.delete(part);
    }
  }

  /// The zone's name, with what a file name cannot hold as `%` and two hexadecimal digits.
  private static String fileName(DomainName zone) {
    String name = zone.toString();
    String relative = name.equals(".") ? "root" : name.substring(0, name.length() - 1);
    return relative.replace("%", "%25").replace("/", "%2F") + SUFFIX;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
