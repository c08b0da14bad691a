package dev.holdfast.spec.trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds endpoints whose records in a trace are all equal. The specification treats all endpoints
/// of a zone alike, so what holds for one of them holds for all, and TLC checks only one. So a plan
/// of ten thousand endpoints that is enacted in ten slices costs as much as one of ten.
final class EquivalentEndpoints {

  /// Distinguishes endpoints by their records: the class of all records before, and the next
  /// record.
  private record Mention(int before, int row, String field, String value) {}

  private final Map<Mention, Integer> mentions = new HashMap<>();
  private final int[] classOf;
  private int last;

  private EquivalentEndpoints(int endpoints) {
    this.classOf = new int[endpoints];
  }

  /// For each endpoint its name in the data for TLC, which equivalent endpoints share.
  static List<String> names(Endpoints endpoints, List<Row> rows) {
    EquivalentEndpoints alike = new EquivalentEndpoints(endpoints.count());
    for (int endpoint = 0; endpoint < endpoints.count(); endpoint++) {
      String zone = endpoints.zone(endpoint);
      alike.say(endpoint, -1, endpoints.isApex(endpoint) ? "apex" : "zone", zone);
      alike.say(endpoint, -1, "same", endpoints.sameContents(endpoint).toString());
    }
    endpoints
        .kinds()
        .forEach((kind, of) ->
            of.forEach((endpoint, names) -> alike.say(endpoint, -1, kind.tla(), names.toString())));
    for (int i = 0; i < rows.size(); i++) {
      alike.refine(rows.get(i), i);
    }
    return alike.names();
  }

  private void refine(Row row, int number) {
    row.endpoints()
        .forEach((field, about) ->
            about.values().forEach((endpoint, value) -> say(endpoint, number, field, value)));
    row.ones().forEach((field, endpoint) -> say(endpoint, number, field, ""));
    for (Row.Reason reason : row.reasons()) {
      reason.endpoint().ifPresent(endpoint -> say(endpoint, number, "why", reason.rule()));
    }
  }

  private void say(int endpoint, int row, String field, String value) {
    Mention mention = new Mention(classOf[endpoint], row, field, value);
    classOf[endpoint] = mentions.computeIfAbsent(mention, _ -> ++last);
  }

  private List<String> names() {
    Map<Integer, String> first = new TreeMap<>();
    String[] names = new String[classOf.length];
    for (int endpoint = 0; endpoint < classOf.length; endpoint++) {
      names[endpoint] = first.computeIfAbsent(classOf[endpoint], _ -> "e" + (first.size() + 1));
    }
    return List.of(names);
  }
}
