package dev.holdfast.agents.planfile.check;

import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.SplitZone;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.textfile.FileEncoding;
import dev.holdfast.dns.zonefile.ZoneFileHead;
import dev.holdfast.dns.zonefile.ZoneFileName;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the files that seem to have records, but are not read because of their name or directory.
/// Reading them instead would publish drafts and old copies that lie beside the plan files.
final class UnreadFiles {

  private static final int DEPTH = 4;
  private static final int BYTES_READ = 16 << 10;

  /// The names that are usual with BIND, and those of zone files in the wrong directory.
  private static final Pattern ZONE_NAME =
      Pattern.compile("(?i)db\\..+\\..+|.+\\..+\\.db|.+\\.zone");

  private static final Pattern YAML_LINE = Pattern.compile("---|\\? |\\{|\\S+:(\\s|$)");
  private static final Pattern YAML_RECORD =
      Pattern.compile("\\btype\"?: +[\"']?(A|AAAA|ALIAS|CAA|CNAME|MX|NS|PTR|SRV|TXT)\\b");

  private final PlanLayout layout;
  private final Set<Path> read = new HashSet<>();
  private final Set<Path> directoriesInUse = new HashSet<>();

  /// The files and directories that have a remark already.
  private final Set<String> remarked = new HashSet<>();

  private final List<PlanProblem> warnings = new ArrayList<>();

  private UnreadFiles(PlanLayout layout) {
    this.layout = layout;
  }

  /// Returns the remarks of a reading, and a warning for each unread file that they do not cover.
  static List<PlanProblem> addedTo(
      List<PlanProblem> remarks, PlanLayout layout, Collection<Path> read) {
    UnreadFiles search = new UnreadFiles(layout);
    read.forEach(it -> search.read.add(real(it)));
    search.read.forEach(it -> search.directoriesInUse.add(it.getParent()));
    remarks.forEach(it -> search.remarked.add(it.file()));
    for (Path top : layout.tops()) {
      if (Files.isDirectory(top)) {
        // The other directories of an octoDNS repository may belong to other configurations.
        search.list(top, layout.isConfigured() ? 1 : DEPTH);
      }
    }
    return Stream.concat(
            remarks.stream().filter(it -> search.remarked.contains(it.file())),
            search.warnings.stream())
        .toList();
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.toAbsolutePath().normalize();
    }
  }

  private void list(Path directory, int depth) {
    List<Path> entries;
    try {
      entries = SplitZone.sorted(directory);
    } catch (IOException _) {
      // A directory that only others may read, such as lost+found, is not meant for plans.
      return;
    }
    for (Path entry : entries) {
      String name = entry.getFileName().toString();
      Path real = real(entry);
      if (directoriesInUse.contains(real)) {
        // The reading takes a directory of included files for a split zone with a wrong name.
        remarked.remove(entry.toString());
      }
      if (ZoneFileName.isLeftover(entry)
          || ZoneFileName.isNumberedCopy(entry)
          || read.contains(real)
          || remarked.contains(entry.toString())) {
        continue;
      }
      if (depth > 1 && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        list(entry, depth - 1);
      } else if (Files.isRegularFile(entry)
          && ((ZONE_NAME.matcher(name).matches() && layout.skipped(List.of(entry)).isEmpty())
              || beginsWithRecords(entry))) {
        warnings.add(
            new PlanProblem(
                entry.toString(),
                0,
                "",
                "the file is not read, so its records are neither checked nor published; "
                    + (layout.isConfigured()
                        ? "only the YAML files of the zones in the configuration are read"
                        : "name it ZONE.zone or ZONE.yaml after its zone, and put it directly into the directory of plan files")));
      }
    }
  }

  /// The beginning decides, because a README or a script may quote records further down.
  private static boolean beginsWithRecords(Path file) {
    ZoneFileHead.Kind kind = ZoneFileHead.of(file).kind();
    return kind == ZoneFileHead.Kind.SOA
        || kind == ZoneFileHead.Kind.RECORDS
        || beginsWithYamlRecords(file);
  }

  private static boolean beginsWithYamlRecords(Path file) {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      Charset charset = FileEncoding.detect(in).charset();
      String text = new String(in.readNBytes(BYTES_READ), charset);
      String first =
          text.lines()
              .filter(it -> !it.isBlank() && ";#".indexOf(it.strip().charAt(0)) < 0)
              .findFirst()
              .orElse("");
      return !file.toString().endsWith(".md")
          && YAML_LINE.matcher(first).lookingAt()
          && YAML_RECORD.matcher(text).find();
    } catch (IOException _) {
      // A file that only others may read, such as a key, is not meant for plans.
      return false;
    }
  }
}
