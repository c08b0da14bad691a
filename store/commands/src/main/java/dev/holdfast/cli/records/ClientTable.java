package dev.holdfast.cli.records;

import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.v1.ClientAnswer;
import dev.holdfast.v1.ClientView;
import dev.holdfast.v1.RecordSet;

/// The answers that one client gets, as a table: a row for each record.
final class ClientTable {
  private ClientTable() {}

  static String of(String client, ClientView view) {
    Table table = Table.of("NAME", "TTL", "TYPE", "VALUE", "RULE", "SCOPE");
    for (ClientAnswer answer : view.getAnswersList()) {
      RecordSet set = answer.getRecordSet();
      for (String value : WeightedValues.print(set)) {
        table.row(
            set.getName(),
            Integer.toUnsignedString(set.getTtlSeconds()),
            set.getType(),
            value,
            rule(answer),
            "/" + answer.getScopeBits());
      }
    }
    return location(client, view) + "\n" + table;
  }

  private static String rule(ClientAnswer answer) {
    if (answer.getVariant() > 0) {
      return "%d (%s)".formatted(answer.getVariant(), answer.getMatched());
    }
    return answer.getScopeBits() > 0 ? "default" : "-";
  }

  private static String location(String client, ClientView view) {
    if (!view.getHasPlaces()) {
      return "The node has no GeoIP database, so only subnets can match %s.".formatted(client);
    }
    return view.getPlace().isEmpty()
        ? "The location of %s is unknown.".formatted(client)
        : "%s is in %s.".formatted(client, view.getPlace());
  }
}
