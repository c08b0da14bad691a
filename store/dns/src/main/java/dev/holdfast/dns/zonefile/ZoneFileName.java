package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The zone that a file's name suggests: `eu.example.zone`, `db.eu.example`, `eu.example.db`. It
/// counts only where the file itself does not name its zone.
public final class ZoneFileName {

  private static final Pattern WITH_SUFFIX =
      Pattern.compile(
          "(?<zone>.+?)\\.?\\.(?<suffix>zone|db|dns|txt|hosts|bind)", Pattern.CASE_INSENSITIVE);

  /// Mail programs and Windows add `.txt`: `eu.example.zone.txt`. A name of one label before it may
  /// be a zone in the domain `zone`.
  private static final Pattern WITH_TXT =
      Pattern.compile("(?<name>[^.]+\\..+\\.(zone|db|dns))\\.txt", Pattern.CASE_INSENSITIVE);

  private static final Pattern WITH_PREFIX =
      Pattern.compile("db\\.(?<zone>.+)", Pattern.CASE_INSENSITIVE);

  private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");

  private ZoneFileName() {}

  /// Whether only zone files are usually called so.
  public static boolean isUsual(Path file) {
    String name = withoutTxt(file.getFileName().toString());
    Matcher suffix = WITH_SUFFIX.matcher(name);
    return WITH_PREFIX.matcher(name).matches()
        || (suffix.matches() && suffix.group("suffix").matches("(?i)zone|db|dns"));
  }

  public static Optional<DomainName> zone(Path file) {
    return zone(file.getFileName().toString());
  }

  /// @param fileName without a directory
  public static Optional<DomainName> zone(String fileName) {
    String name = withoutTxt(fileName);
    Matcher suffix = WITH_SUFFIX.matcher(name);
    if (suffix.matches()) {
      return zone(suffix.group("zone"), suffix.group("suffix").equalsIgnoreCase("zone"));
    }
    Matcher prefix = WITH_PREFIX.matcher(name);
    return zone(prefix.matches() ? prefix.group("zone") : name, false);
  }

  private static String withoutTxt(String name) {
    Matcher added = WITH_TXT.matcher(name);
    return added.matches() ? added.group("name") : name;
  }

  /// @param single whether a name of one label is a zone's; else `export.txt` would make one
  private static Optional<DomainName> zone(String escaped, boolean single) {
    String name = escaped.replaceAll("(?i)%2f", "/").replace("%25", "%");
    if (single && name.equalsIgnoreCase("root")) {
      return Optional.of(DomainName.ROOT);
    }
    // Some call the file of 2.0.192.in-addr.arpa db.192.0.2, others db.2.0.192.
    if (NUMBERS.matcher(name).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(DomainName.of(name.endsWith(".") ? name : name + "."))
          .filter(zone -> single || zone.labelCount() > 1);
    } catch (InvalidRecordException _) {
      return Optional.empty();
    }
  }
}
