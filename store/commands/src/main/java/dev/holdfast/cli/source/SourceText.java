package dev.holdfast.cli.source;

import dev.holdfast.backend.Reporter;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.v1.PlanFiles;
import dev.holdfast.v1.PlannerCopy;
import dev.holdfast.v1.SourceHead;
import dev.holdfast.v1.VersionStanding;
import dev.holdfast.v1.ZoneVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Prints versions and heads.
public final class SourceText {
  private static final int ZONES_NAMED = 3;

  private SourceText() {}

  public static String of(PlanFiles files) {
    return VersionMessages.files(Field.FROM_NODE, files).text();
  }

  public static String of(ZoneVersion version) {
    return VersionMessages.version(Field.FROM_NODE, version).text();
  }

  static String planner(PlannerCopy copy) {
    return new Reporter(copy.getPlanner(), copy.getCaller()).key();
  }

  static String zones(List<String> zones) {
    return zones.stream().limit(ZONES_NAMED).collect(Collectors.joining(", "))
        + (zones.size() > ZONES_NAMED ? " and %d more".formatted(zones.size() - ZONES_NAMED) : "");
  }

  static String heads(List<SourceHead> heads) {
    Table table = Table.of("SOURCE", "ZONE", "NAMES", "STATE", "ACCEPTED", "VERSION");
    Table others = Table.of("PLANNER", "SOURCE", "ZONE", "COMPARISON", "SINCE", "VERSION");
    for (SourceHead head : heads) {
      table.row(
          head.getSource(),
          head.getZone().isEmpty() ? "-" : head.getZone(),
          head.getNameCount(),
          ReasonText.why(head.getState()),
          Times.print(head.getAcceptedAt()),
          head.hasVersion() ? of(head.getVersion()) : "-");
      head.getCopiesList().stream()
          .filter(SourceText::isOtherVersion)
          .forEach(copy ->
              others.row(
                  planner(copy),
                  head.getSource(),
                  head.getZone(),
                  comparison(head, copy),
                  Times.print(copy.getSince()),
                  of(copy.getVersion())));
    }
    return table
        + branches(heads)
        + (others.isEmpty() ? "" : "\n\nPlanners with other versions:\n" + others);
  }

  private static String branches(List<SourceHead> heads) {
    Map<String, Branch> bySource = new LinkedHashMap<>();
    heads.forEach(head ->
        HeadMessages.branch(head.getBranch()).ifPresent(it -> bySource.put(head.getSource(), it)));
    Table table = Table.of("SOURCE", "PRODUCTION BRANCH", "LAST ACCEPTED FROM IT");
    bySource.forEach((source, branch) ->
        table.row(
            source,
            branch.name(),
            branch.last().map(it -> Checkout.of(it).text(false)).orElse("-")));
    return table.isEmpty() ? "" : "\n\n" + table;
  }

  static boolean isOtherVersion(PlannerCopy copy) {
    return copy.getReporting() && copy.getStanding() != VersionStanding.VERSION_STANDING_AT_HEAD;
  }

  private static String comparison(SourceHead head, PlannerCopy copy) {
    if (head.hasNextVersion() && head.getNextVersion().equals(copy.getVersion())) {
      return "accepted";
    }
    return switch (copy.getStanding()) {
      case VERSION_STANDING_NEWER -> "newer";
      case VERSION_STANDING_CHOSEN -> "accepted";
      case VERSION_STANDING_BEHIND -> copy.getDrifting() ? "behind" : "behind, same records";
      case VERSION_STANDING_DIVERGED -> "diverged";
      case VERSION_STANDING_NOT_COMPARABLE -> "not comparable";
      case VERSION_STANDING_CONTESTED -> "contested";
      case VERSION_STANDING_OUTVOTED -> "outvoted";
      case VERSION_STANDING_AT_HEAD,
          VERSION_STANDING_FORBIDDEN,
          VERSION_STANDING_HEAD_MOVED,
          VERSION_STANDING_UNSPECIFIED,
          UNRECOGNIZED ->
          "unknown";
    };
  }
}
