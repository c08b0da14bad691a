package dev.holdfast.cli.records;

import dev.holdfast.cli.condition.ConditionText;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.client.RecordSetClient.DetailedName;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.NameDetails;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.ValueMatch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Names with their owners and their health as a table.
final class DetailsTable {

  private record TypedValue(String type, String value) {}

  private DetailsTable() {}

  /// A row for each record.
  static String ofRecords(List<DetailedName> names) {
    Table table = Table.of("NAME", "TTL", "TYPE", "VALUE", "GENERATION", "OWNER", "CONDITION");
    for (DetailedName name : names) {
      LiveEndpoint live = name.endpoint();
      NameDetails details = name.details();
      long generation = live.getGeneration();
      if (live.getRecordSetsCount() == 0) {
        String owner = owner(details, "");
        table.row(
            details.getName(), "-", "-", "(no records)", generation, owner, condition(details));
      }
      for (RecordSet set : live.getRecordSetsList()) {
        String ttl = Integer.toUnsignedString(set.getTtlSeconds());
        String owner = owner(details, set.getType());
        for (String value : WeightedValues.print(set)) {
          table.row(
              details.getName(), ttl, set.getType(), value, generation, owner, condition(details));
        }
      }
    }
    return table.toString();
  }

  /// A row for each value that a search has found, with all its places at the name.
  static String ofMatches(List<DetailedName> names) {
    Table table = Table.of("NAME", "TYPE", "VALUE", "FOUND IN", "OWNER", "CONDITION");
    for (DetailedName name : names) {
      NameDetails details = name.details();
      places(details)
          .forEach((found, places) ->
              table.row(
                  details.getName(),
                  found.type(),
                  withHealth(found, details),
                  places,
                  owner(details, found.type()),
                  condition(details)));
    }
    return table.toString();
  }

  private static Map<TypedValue, String> places(NameDetails details) {
    return details.getMatchesList().stream()
        .collect(
            Collectors.groupingBy(
                it -> new TypedValue(it.getType(), it.getValue()),
                LinkedHashMap::new,
                Collectors.mapping(DetailsTable::place, Collectors.joining(", "))));
  }

  private static String place(ValueMatch match) {
    return switch (match.getKind()) {
      case KIND_RECORD -> match.getVariant() == 0 ? "record" : "variant " + match.getVariant();
      case KIND_POOL -> ("pool " + match.getPool()).strip();
      case KIND_DEFAULT_ANSWER -> "default answer";
      case KIND_ALIAS -> "ALIAS";
      case KIND_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  private static String withHealth(TypedValue found, NameDetails details) {
    return details.getCondition().getValuesList().stream()
        .filter(it -> new TypedValue(it.getType(), it.getValue()).equals(found))
        .findFirst()
        .map(ConditionText::value)
        .orElse(found.value());
  }

  private static String owner(NameDetails details, String type) {
    String files = details.getSource().isEmpty() ? "plan files" : "source " + details.getSource();
    return switch (details.getOwner()) {
      case NAME_OWNER_DIRECT -> "direct writes";
      case NAME_OWNER_PLAN_FILES ->
          details.getManualTypesList().contains(type) ? files + ", changed manually" : files;
      case NAME_OWNER_LEFT_FILES -> "has left " + files;
      case NAME_OWNER_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  private static String condition(NameDetails details) {
    return details.hasCondition() ? ConditionText.kind(details.getCondition().getKind()) : "-";
  }
}
