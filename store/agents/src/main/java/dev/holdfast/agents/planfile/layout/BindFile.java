package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.zonefile.ZoneFileHead;
import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A file that is named as the zone files of BIND, Knot and NSD often are: `eu.example`,
/// `db.eu.example` or `eu.example.db`. Such a name proves little, because `deploy.sh` has the same
/// form. So the file's first entries decide:
///
/// | the file has | result |
/// |---|---|
/// | an SOA or `$ORIGIN` that confirms the zone | It is read. |
/// | records without an SOA, or is a variant such as `eu.example.internal` | It is skipped with a warning. |
/// | no trace of a zone file, and is a script or has the name of another kind of file | It is skipped. |
/// | anything else, or nothing | It is an error, because it may be damaged or half written. |
///
/// Most zone files begin with `@ SOA`, and leave the zone's name to the server's configuration.
/// That confirms only a [plausible][#isPlausible] name, or else Debian's `db.local` and `db.127`
/// would be zones.
public final class BindFile {

  private static final String DOCUMENTS = "readme|changelog|contributing|license";

  /// The names and extensions of other files. The few extensions that are also top-level domains
  /// are rare as such.
  private static final Pattern NO_ZONE =
      Pattern.compile(
          "(named|dockerfile|makefile|"
              + DOCUMENTS
              + ")\\..*|.*\\.(\\d++|adoc|asc|awk|bash|bat|c|cfg|cnf|conf|crt|csv|db|diff|dist|env|gif"
              + "|go|gpg|gz|hcl|hints|hosts|html|inc|include|ini|j2|jinja|jpg|js|json|jsonnet|key|keys"
              + "|lock|log|lua|m4|mod|new|nix|patch|pdf|pem|php|pid|png|private|ps1|rb|rev|rfc1918|rst"
              + "|sample|save|service|soa|sql|sqlite3?|state|sum|svg|swp|tar|template|tgz|timer|tmp"
              + "|tmpl|toml|tpl|ts|txt|xml|zip)");

  /// Common extensions that are also the domains of countries.
  private static final Pattern SOURCE_CODE = Pattern.compile("(?i).*\\.(md|mk|py|sh|tf)");

  private final Path file;
  private final PlanFileName name;
  private final ZoneFileHead head;

  BindFile(Path file, PlanFileName name) {
    this.file = file;
    this.name = name;
    this.head = ZoneFileHead.of(file);
  }

  /// Returns a remark if this file is ignored, and would be read with `--bind-names`.
  public static Optional<PlanProblem> remarkIfUnread(Path file) {
    return PlanFileName.of(file)
        .filter(PlanFileName::isOfBind)
        .map(name -> new BindFile(file, name))
        .filter(BindFile::isConfirmed)
        .map(it ->
            it.because(
                "the file is not read, so its records are neither checked nor published; add --bind-names to read zone files that are named ZONE, db.ZONE or ZONE.db"));
  }

  /// Whether the name alone suggests a zone.
  static boolean isPlausible(PlanFileName name) {
    return name.zone().labelCount() > 1
        && !NO_ZONE.matcher(name.stem().toLowerCase(Locale.ROOT)).matches();
  }

  /// Whether a file such as `README.md.zone` is a document, which got the extension together with
  /// the zone files around it.
  static boolean isDocument(Path file, PlanFileName name) {
    return name.stem().matches("(?i)(" + DOCUMENTS + ")(\\.(md|rst|txt))?")
        && ZoneFileHead.of(file).kind() == ZoneFileHead.Kind.OTHER;
  }

  private boolean isConfirmed() {
    return head.zone()
        .map(name.zone()::equals)
        .orElse(head.kind() == ZoneFileHead.Kind.SOA && isPlausible(name));
  }

  /// Returns empty if the file is, or may once have been, the file of its zone.
  Optional<SkippedFile> skipped() {
    if (isConfirmed()) {
      return Optional.empty();
    }
    boolean isPlausible = isPlausible(name);
    boolean isShortDb = name.form() == PlanFileName.Form.DB && name.zone().labelCount() == 1;
    SkippedFile quietly = new SkippedFile(file, Optional.empty());
    SkippedFile withWarning =
        new SkippedFile(file, Optional.of(because("the file is not read, because " + lack())));
    return switch (head.kind()) {
      case SOA -> Optional.of(withWarning).filter(_ -> !isPlausible || isVariant());
      case RECORDS -> Optional.of(withWarning);
      case BROKEN -> Optional.of(quietly).filter(_ -> !isPlausible && !isShortDb);
      case SCRIPT -> Optional.of(quietly);
      case OTHER ->
          Optional.of(quietly)
              .filter(_ -> !isPlausible || SOURCE_CODE.matcher(name.stem()).matches());
    };
  }

  /// Whether the file's name is that of its SOA's zone with further labels.
  private boolean isVariant() {
    return head.zone().filter(stated -> ("." + name.zone()).contains("." + stated)).isPresent();
  }

  /// Why the file cannot be read as that of its zone. A broken file has no such problem, because
  /// reading it gives a better one, with its line.
  Optional<PlanProblem> problem() {
    return isConfirmed() || head.kind() == ZoneFileHead.Kind.BROKEN
        ? Optional.empty()
        : Optional.of(because(lack()));
  }

  private String lack() {
    DomainName zone = name.zone();
    return switch (head.kind()) {
      case SOA ->
          head.zone()
              .map(stated ->
                  "its SOA is that of zone %s, but it is named after zone %s; correct the SOA or $ORIGIN, or rename the file"
                      .formatted(stated, zone))
              .orElse(
                  "neither its name nor its SOA shows its zone; name it ZONE.zone, or add $ORIGIN if it is zone "
                      + zone);
      case RECORDS, BROKEN ->
          "it has no SOA or $ORIGIN for zone %s; add one if it is the file of that zone"
              .formatted(zone);
      case SCRIPT, OTHER ->
          "it is named after zone %s, but is no zone file in text form; restore it, or move it out of the directory"
              .formatted(zone);
    };
  }

  private PlanProblem because(String reason) {
    return new PlanProblem(file.toString(), 0, "", reason);
  }
}
