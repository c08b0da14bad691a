package dev.holdfast.cli.backup;

import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.file.AtomicFile;
import dev.holdfast.file.FileTrees;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/// A directory that holds one zone file for each zone and nothing else.
final class ZoneDirectory {

  private static final String SUFFIX = ".zone";

  private ZoneDirectory() {}

  /// Makes the directory with all files in it, or, if anything fails, none.
  static void write(Path directory, Collection<Zone> zones) throws IOException {
    Path target = directory.toAbsolutePath();
    Path part = Files.createDirectory(AtomicFile.temporaryBeside(target));
    try {
      for (Zone zone : zones) {
        AtomicFile.replace(
            part.resolve(fileName(zone.name())),
            AtomicFile.utf8(out -> ZoneFileWriter.write(zone, out)));
      }
      AtomicFile.syncDirectory(part);
      SavedFile.refuseExisting(target);
      AtomicFile.rename(part, target);
    } finally {
      FileTrees.delete(part);
    }
  }

  /// The zone's name, with what a file name cannot hold as `%` and two hexadecimal digits.
  private static String fileName(DomainName zone) {
    String name = zone.toString();
    String relative = name.equals(".") ? "root" : name.substring(0, name.length() - 1);
    return relative.replace("%", "%25").replace("/", "%2F") + SUFFIX;
  }
}
