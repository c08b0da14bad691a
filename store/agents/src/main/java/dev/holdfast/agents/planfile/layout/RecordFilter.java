package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// One of octoDNS's processors that allow or reject record sets by name or by type.
///
/// @param processor its name in the configuration
/// @param allows whether the list has what passes, and not what is left out
/// @param keepsLive whether the live record sets that it covers stay; octoDNS's `include_target`
/// @param exact the listed types, or names relative to the zone
public record RecordFilter(
    String processor,
    boolean isByType,
    boolean allows,
    boolean keepsLive,
    Set<String> exact,
    List<NamePattern> regexes) {

  /// The types that octoDNS manages. A plan has to list the types that it keeps, so a filter that
  /// allows some types keeps the rest of these.
  private static final List<String> MANAGED =
      List.of(
          "A AAAA CAA CNAME DNAME DS HTTPS LOC MX NAPTR NS OPENPGPKEY PTR SPF SRV SSHFP SVCB TLSA TXT URI"
              .split(" ", -1));

  /// The types that exist in octoDNS and not in DNS.
  private static final Pattern PSEUDO_TYPE = Pattern.compile("ALIAS|URLFWD|\\w+/\\w+");

  /// @param file the configuration
  /// @throws YamlProblem if the settings are invalid
  static RecordFilter read(
      String file, String processor, Fields settings, boolean isByType, boolean allows) {
    String list = allows ? "allowlist" : "rejectlist";
    String key = YamlPath.below(settings.key(), list);
    settings.allowOnly(List.of("class", list, "include_target"), "this filter");
    Set<String> exact = new HashSet<>();
    List<NamePattern> regexes = new ArrayList<>();
    for (YamlTree item : settings.required(list).asList(key)) {
      String text = item.asText(key);
      if (isByType) {
        exact.add(type(text, item.line(), key));
      } else if (text.startsWith("/")) {
        regexes.add(regex(text, file, item.line(), key));
      } else {
        exact.add(text);
      }
    }
    boolean keepsLive = !settings.has("include_target") || settings.flag("include_target");
    return new RecordFilter(processor, isByType, allows, keepsLive, exact, regexes);
  }

  private static String type(String text, int line, String key) {
    if (PSEUDO_TYPE.matcher(text).matches()) {
      return text.toUpperCase(Locale.ROOT);
    }
    try {
      String usual = TypeText.print(TypeText.parse(text));
      if (!usual.equals(text)) {
        throw new YamlProblem(
            line, key, "'%s' matches no record in octoDNS; write %s".formatted(text, usual));
      }
      return text;
    } catch (InvalidRecordException unknown) {
      throw new YamlProblem(line, key, unknown.getMessage());
    }
  }

  private static NamePattern regex(String text, String file, int line, String key) {
    if (text.length() < 2 || !text.endsWith("/")) {
      throw new YamlProblem(
          line, key, "the regular expression '%s' lacks its closing slash".formatted(text));
    }
    try {
      return new NamePattern(text.substring(1, text.length() - 1), file, line, key);
    } catch (PatternSyntaxException invalid) {
      throw new YamlProblem(
          line,
          key,
          "the regular expression '%s' cannot be read: %s"
              .formatted(text, invalid.getDescription()));
    }
  }

  /// @param name `owner` relative to the zone, and empty for the apex
  /// @throws InvalidPlanException if a regular expression exceeds its time limit
  public boolean leavesOutName(String name, DomainName owner) {
    return !isByType
        && allows
            != (exact.contains(name)
                || regexes.stream().anyMatch(regex -> regex.isFoundIn(name, owner)));
  }

  /// @param type as a plan file has it
  public boolean leavesOutType(String type) {
    return isByType && allows != exact.contains(type.toUpperCase(Locale.ROOT));
  }

  /// The types whose live record sets stay at every name of the files.
  public static List<RecordType> keptTypes(List<RecordFilter> filters) {
    return filters.stream().flatMap(RecordFilter::typesToKeep).sorted().toList();
  }

  private Stream<RecordType> typesToKeep() {
    if (!isByType || !keepsLive) {
      return Stream.empty();
    }
    return (allows ? MANAGED.stream() : exact.stream())
        .filter(type -> leavesOutType(type) && !PSEUDO_TYPE.matcher(type).matches())
        .map(TypeText::parse)
        .filter(type -> !type.equals(RecordType.SOA));
  }
}
