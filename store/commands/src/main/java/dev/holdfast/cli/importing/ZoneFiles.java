package dev.holdfast.cli.importing;

import dev.holdfast.dns.namedconf.NamedConf;
import dev.holdfast.dns.zonefile.BindJournal;
import dev.holdfast.dns.zonefile.ZoneFileName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files that an import is to read: each one named, and of each directory named those that hold
/// zones.
///
/// @param leftOut what else lies in the directories, each with the reason
record ZoneFiles(List<Path> files, List<String> leftOut) {

  private static final Pattern SOA = Pattern.compile("(?i)\\sSOA\\s");

  /// How many bytes of a file are searched for an SOA record.
  private static final int HEAD_BYTES = 64 << 10;

  static ZoneFiles in(List<Path> paths) throws IOException {
    ZoneFiles found = new ZoneFiles(new ArrayList<>(), new ArrayList<>());
    for (Path path : paths) {
      if (!Files.exists(path)) {
        throw new NoSuchFileException(path.toString());
      }
      if (Files.isDirectory(path)) {
        found.addAllOf(path);
      } else {
        found.files.add(path);
      }
    }
    return found;
  }

  private void addAllOf(Path directory) throws IOException {
    List<Path> entries;
    try (Stream<Path> listed = Files.list(directory)) {
      entries = listed.sorted().toList();
    }
    for (Path entry : entries) {
      if (Files.isDirectory(entry)) {
        leftOut.add(entry + " (a directory)");
      } else if (BindJournal.isNamedAsOne(entry)) {
        leftOut.add(entry + " (a journal of BIND)");
      } else if (ZoneFileName.mayBeLeftover(entry)) {
        leftOut.add(entry + " (named as a copy, not as a zone file)");
      } else if (ZoneFileName.isUsual(entry) || hasSoa(entry)) {
        files.add(entry);
      } else if (NamedConf.is(entry)) {
        leftOut.add(entry + " (a configuration of BIND)");
      } else {
        leftOut.add(entry + " (no SOA record in it)");
      }
    }
  }

  private static boolean hasSoa(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      // Without its zero bytes, UTF-16 reads like ASCII.
      String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
      return SOA.matcher(head.replace("\0", "")).find();
    }
  }
}
