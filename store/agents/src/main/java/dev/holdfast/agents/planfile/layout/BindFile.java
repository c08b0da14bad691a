package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.dns.zonefile.ZoneFileHead;
import dev.holdfast.dns.zonefile.ZoneFileName;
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
///
/// The name of a reverse file, such as `db.192.0.2`, `192.0.2.zone` or `lan.rev`, is often not that
/// of its zone. Then [the owner of its SOA][#zoneOfSoa] decides, if the user asks for that.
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

  /// Files with these extensions are parts of zone files, or are made into zone files.
  private static final Pattern DRAFT =
      Pattern.compile(
          "(?i).*\\.(dist|example|inc|include|j2|jinja|m4|sample|soa|template|tmpl|tpl)");

  private final Path file;
  private final PlanFileName name;
  private final ZoneFileHead head;

  BindFile(Path file, PlanFileName name) {
    this.file = file;
    this.name = name;
    this.head = ZoneFileHead.of(file);
  }

  /// Returns a remark if this file is ignored, and would be read with an option.
  public static Optional<PlanProblem> remarkIfUnread(Path file) {
    return PlanFileName.of(file)
        .filter(PlanFileName::isOfBind)
        .map(name -> new BindFile(file, name))
        .filter(it -> it.isConfirmed() || it.zoneOfSoa().isPresent())
        .map(it ->
            it.because(
                "the file is not read, so its records are neither checked nor published; "
                    + it.zoneOfSoa()
                        .map(BindFile::adviceToRead)
                        .orElse(
                            "add --bind-names to read zone files that are named ZONE, db.ZONE or ZONE.db")));
  }

  private static String adviceToRead(DomainName zone) {
    return "add --zone-from-soa to read it into zone %s, or name it after that zone"
        .formatted(zone);
  }

  /// Whether the file is damaged, cannot be read, or lacks a file that it includes.
  boolean isDamaged() {
    return head.kind() == ZoneFileHead.Kind.BROKEN;
  }

  /// The owner of the SOA, if the file is named after a network, or is a reverse file under another
  /// name than that of a reverse zone. Any other difference is more likely a typo or a stale copy.
  Optional<DomainName> zoneOfSoa() {
    if (head.kind() != ZoneFileHead.Kind.SOA
        || ZoneFileName.mayBeLeftover(file)
        || DRAFT.matcher(file.toString()).matches()
        || (isVariant() && isPlausible(name))) {
      return Optional.empty();
    }
    return head.zone()
        .filter(stated -> !stated.equals(name.zone()))
        .filter(stated ->
            name.isNetwork()
                || (ReverseTree.contains(stated) && !ReverseTree.contains(name.zone())));
  }

  /// Whether the name alone suggests a zone.
  static boolean isPlausible(PlanFileName name) {
    return name.zone().labelCount() > 1
        && !name.isNetwork()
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
        .orElseGet(() ->
            head.kind() == ZoneFileHead.Kind.SOA
                && isPlausible(name)
                && !ZoneFileName.isNumberedCopy(file));
  }

  /// Returns empty if the file is, or may once have been, the file of its zone.
  ///
  /// @param readsSoaZones whether the owner of the SOA may decide
  Optional<SkippedFile> skipped(boolean readsSoaZones) {
    if (isConfirmed()) {
      return Optional.empty();
    }
    SkippedFile quietly = new SkippedFile(file, Optional.empty());
    if (ZoneFileName.isNumberedCopy(file)) {
      return Optional.of(quietly);
    }
    if (name.isNetwork() && isDamaged() && readsSoaZones) {
      return Optional.empty();
    }
    // A file with the extension .zone is meant to be read, so what it states wrongly is an error.
    if (name.form() == PlanFileName.Form.ZONE
        && head.kind() != ZoneFileHead.Kind.RECORDS
        && (head.kind() != ZoneFileHead.Kind.SOA || head.zone().isPresent())) {
      return Optional.empty();
    }
    boolean isPlausible = isPlausible(name);
    boolean isShortDb = name.form() == PlanFileName.Form.DB && name.zone().labelCount() == 1;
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
    return isConfirmed() || isDamaged() ? Optional.empty() : Optional.of(because(lack()));
  }

  private String lack() {
    DomainName zone = name.zone();
    Optional<DomainName> ofSoa = zoneOfSoa();
    if (ofSoa.isPresent()) {
      return "its name is not that of its zone; " + adviceToRead(ofSoa.get());
    }
    if (name.isNetwork() && head.kind() == ZoneFileHead.Kind.SOA && head.zone().isEmpty()) {
      return "neither its name nor its SOA shows its zone; name it ZONE.zone, or put the zone into its first line, as in '$ORIGIN 2.0.192.in-addr.arpa.', and add --zone-from-soa";
    }
    if (name.isNetwork() && head.kind() == ZoneFileHead.Kind.RECORDS) {
      return "it has no SOA, and its name is not that of a zone; name it ZONE.zone, as in 2.0.192.in-addr.arpa.zone";
    }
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
