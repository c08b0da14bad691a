package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.yaml.Idn;
import dev.holdfast.record.DomainName;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name of a plan file, which gives its zone: `eu.example.yaml` for octoDNS's layout, or
/// `eu.example.zone` for a zone file. The name may be in Unicode, and may end in an additional
/// `.txt`, which some mail programs append.
///
/// @param stem the part before the extension; it may have the final dot of the zone's name
public record PlanFileName(String stem, boolean isZoneFile) {

  private static final Pattern FORM =
      Pattern.compile("([^.].*?)\\.(yaml|yml|zone)(?:\\.txt)?", Pattern.CASE_INSENSITIVE);

  /// Returns empty if the file's name has another form.
  static Optional<PlanFileName> of(Path file) {
    Matcher name = FORM.matcher(file.getFileName().toString());
    return name.matches()
        ? Optional.of(
            new PlanFileName(name.group(1), name.group(2).toLowerCase(Locale.ROOT).equals("zone")))
        : Optional.empty();
  }

  public static boolean isZoneFile(Path file) {
    return of(file).filter(name -> name.isZoneFile).isPresent();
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
