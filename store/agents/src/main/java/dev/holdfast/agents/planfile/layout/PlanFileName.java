package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.yaml.Idn;
import dev.holdfast.dns.zonefile.ZoneFileName;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name of a plan file, which gives its zone. The name may be in Unicode.
///
/// @param stem the zone's name; before an extension it may have the final dot
public record PlanFileName(String stem, Form form) {

  /// A name with an extension may end in an additional `.txt`, which some mail programs append.
  enum Form {
    /// `eu.example.yaml` or `eu.example.yml`, in octoDNS's layout.
    YAML,

    /// `eu.example.zone`.
    ZONE,

    /// `db.eu.example` or `eu.example.db`, a [BindFile].
    DB,

    /// `eu.example`, a [BindFile]. The names of most other files have this form too.
    BARE
  }

  private static final Pattern WITH_EXTENSION =
      Pattern.compile("([^.].*?)\\.(yaml|yml|zone)(?:\\.txt)?", Pattern.CASE_INSENSITIVE);

  private static final Pattern WITH_DB =
      Pattern.compile("db\\.(.+)|(.+)\\.db", Pattern.CASE_INSENSITIVE);

  private static final Pattern HOST_NAME = Pattern.compile("_?[\\p{L}\\p{N}][\\p{L}\\p{N}%._-]*");

  /// Returns empty if the file's name has another form.
  static Optional<PlanFileName> of(Path file) {
    String name = String.valueOf(file.getFileName());
    Matcher extended = WITH_EXTENSION.matcher(name);
    if (extended.matches()) {
      Form form = extended.group(2).equalsIgnoreCase("zone") ? Form.ZONE : Form.YAML;
      return Optional.of(new PlanFileName(extended.group(1), form));
    }
    if (ZoneFileName.isLeftover(file) || name.endsWith(".")) {
      return Optional.empty();
    }
    Matcher db = WITH_DB.matcher(name);
    PlanFileName bind =
        db.matches()
            ? new PlanFileName(db.group(db.group(1) == null ? 2 : 1), Form.DB)
            : new PlanFileName(name, Form.BARE);
    if (!HOST_NAME.matcher(name).matches() && !bind.isNetwork()) {
      return Optional.empty();
    }
    try {
      var _ = bind.zone();
      return Optional.of(bind);
    } catch (InvalidRecordException _) {
      return Optional.empty();
    }
  }

  /// Whether a plan file of this name is read as a zone file, and not as YAML.
  public static boolean isZoneFile(Path file) {
    return of(file).filter(name -> name.form != Form.YAML).isPresent();
  }

  /// Whether the name stands for a network, as `192.0.2` does, and so for no zone.
  boolean isNetwork() {
    return ZoneFileName.isNetwork(stem);
  }

  boolean isOfBind() {
    return form == Form.DB || form == Form.BARE;
  }

  /// @throws InvalidRecordException if it is not the name of a zone
  DomainName zone() {
    return zone(stem);
  }

  /// The name of a file cannot have a slash, which the zones of RFC 2317 need. So `%2F` stands for
  /// a slash and `%25` for a percent sign, as in the files of `holdfast backup export`.
  ///
  /// @throws InvalidRecordException if it is not the name of a zone
  static DomainName zone(String stem) {
    // The key of a ConfigMap in Kubernetes cannot have a percent sign either. So two dots between
    // digits, which no valid name has, also stand for a slash.
    return DomainName.of(
        Idn.toAscii(stem.replaceAll("(?i)%2f|(?<=\\d)\\.\\.(?=\\d)", "/").replace("%25", "%")));
  }
}
