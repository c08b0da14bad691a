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

  /// The numbers of a network, perhaps with a word that marks the file as a reverse one. `db-1` is
  /// the name of a host, which may have a zone of its own.
  private static final Pattern NETWORK =
      Pattern.compile(
          "(?i)(?!db[_-]\\d+\\.?$)(?:(?:rev|reverse|ptr|db)[._-])?"
              + "(?:\\d[\\d._/-]*|(?:[\\da-f]\\.){3,}\\d|[\\da-f]+:[\\da-f:/_]*)"
              + "(?:[._-](?:rev|reverse|ptr|in-addr))?\\.?|reverse");

  /// The files that editors, merges, package managers and BIND leave behind, and hidden drafts.
  private static final Pattern LEFTOVER =
      Pattern.compile(
          "[.#].*|.*(~|\\.(bak|old|orig|rej|jnl|jbk|signed"
              + "|(dpkg|ucf)-(old|new|dist|bak|tmp)|rpm(save|new|orig)|pac(save|new)))");

  /// Copies with a number or a date, such as `eu.example.bak2`.
  private static final Pattern NUMBERED =
      Pattern.compile("(?:db\\.)?(?<zone>.*\\.(?:bak|old|orig)[._-]?\\d[\\d._-]*)");

  /// Endings of leftovers that are or could be top-level domains too.
  private static final Pattern TEMPORARY = Pattern.compile(".*\\.(save|swp|tmp|new)");

  private ZoneFileName() {}

  /// Whether only zone files are usually called so.
  public static boolean isUsual(Path file) {
    String name = withoutTxt(file.getFileName().toString());
    Matcher suffix = WITH_SUFFIX.matcher(name);
    return WITH_PREFIX.matcher(name).matches()
        || (suffix.matches() && suffix.group("suffix").matches("(?i)zone|db|dns"));
  }

  /// Whether the file is a copy or a by-product of another one, which no directory's reader takes.
  public static boolean isLeftover(Path file) {
    return LEFTOVER.matcher(String.valueOf(file.getFileName())).matches();
  }

  /// Whether the file is a copy such as `db.eu.example.bak2`. This reads the file, because
  /// `db.lab.old2` is no copy if it states the zone `lab.old2`.
  public static boolean isNumberedCopy(Path file) {
    Matcher numbered = NUMBERED.matcher(String.valueOf(file.getFileName()));
    return numbered.matches()
        && ZoneFileHead.of(file)
            .zone()
            .filter(stated -> zone(numbered.group("zone"), false).equals(Optional.of(stated)))
            .isEmpty();
  }

  /// Like [#isLeftover], but also true for numbered copies, and for names such as `shop.new`, which
  /// may be those of zones.
  public static boolean mayBeLeftover(Path file) {
    return isLeftover(file)
        || isNumberedCopy(file)
        || TEMPORARY.matcher(String.valueOf(file.getFileName())).matches();
  }

  /// Whether a name stands for a network, and so is never taken for a zone. Some people call the
  /// file of `2.0.192.in-addr.arpa` `db.192.0.2`, and others `db.2.0.192`.
  ///
  /// @param stem a file's name without `db.`, `.zone` or the like
  public static boolean isNetwork(String stem) {
    return NETWORK.matcher(stem.replaceAll("(?i)%2f", "/")).matches();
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
    String stem = prefix.matches() ? prefix.group("zone") : name;
    // The ending of a leftover is no label, but corp.old may be a private zone.
    boolean isCopy = LEFTOVER.matcher(stem).matches() || NUMBERED.matcher(stem).matches();
    return isCopy && !stem.matches("[^.]+\\.old") ? Optional.empty() : zone(stem, false);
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
    if (isNetwork(name)) {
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
