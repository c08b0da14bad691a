package dev.holdfast.spec.trace.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// What three nodes record: a leads, is killed, and returns when b leads.
final class RecordedRun {

  private static final String FIRST =
      """
      start "format":1,"node":"%s","term":0,"vote":"","log":[],"applied":-1,"voters":["a","b","c"],"learners":[]
      """;

  private static final String FOLLOWS_TO_TEN =
      """
      vote "term":1,"vote":"a"
      progress "term":1,"leader":"a","last_term":1,"last":10,"synced":10,"committed":10,"durable":10,"commits":[],"reads":[],"refused":[]
      """;

  static final Map<String, String> NODES =
      Map.of(
          "a",
          """
          vote "term":1,"vote":"a"
          leader "term":1
          progress "term":1,"leader":"a","last_term":1,"last":5,"synced":5,"committed":5,"durable":4,"commits":[{"index":5,"held_by":["a","b"]}],"reads":[{"index":4,"missing":0,"confirmed_by":["c"]}],"refused":[]
          start "format":1,"node":"a","term":1,"vote":"a","log":[{"term":1,"index":6}],"applied":5,"voters":["a","b","c"],"learners":[]
          vote "term":2,"vote":""
          progress "term":2,"leader":"b","last_term":2,"last":8,"synced":8,"committed":8,"durable":8,"commits":[],"reads":[],"refused":[]
          """,
          "b",
          """
          vote "term":1,"vote":"a"
          progress "term":1,"leader":"a","last_term":1,"last":5,"synced":5,"committed":5,"durable":5,"commits":[],"reads":[],"refused":[]
          vote "term":2,"vote":"b"
          leader "term":2
          progress "term":2,"leader":"b","last_term":2,"last":8,"synced":8,"committed":8,"durable":8,"commits":[{"index":8,"held_by":["b","c"]}],"reads":[],"refused":[{"leader":"a","term":1}]
          """,
          "c",
          """
          vote "term":1,"vote":""
          progress "term":1,"leader":"a","last_term":1,"last":4,"synced":4,"committed":4,"durable":4,"commits":[],"reads":[],"refused":[]
          vote "term":2,"vote":"b"
          progress "term":2,"leader":"b","last_term":2,"last":8,"synced":8,"committed":8,"durable":8,"commits":[],"reads":[],"refused":[]
          """);

  /// The leader removes c while c confirms a read for it.
  static final Map<String, String> REMOVAL =
      Map.of(
          "a",
          """
          vote "term":1,"vote":"a"
          leader "term":1
          progress "term":1,"leader":"a","last_term":1,"last":4,"synced":4,"committed":4,"durable":4,"commits":[{"held_by":["a","b"]}],"reads":[],"refused":[]
          members "term":1,"index":5,"voters":["a","b"],"old_voters":["a","b","c"],"learners":[],"promoting":""
          members "term":1,"index":6,"voters":["a","b"],"old_voters":[],"learners":[],"promoting":""
          progress "term":1,"leader":"a","last_term":1,"last":6,"synced":6,"committed":6,"durable":6,"commits":[{"held_by":["a","b"]}],"reads":[],"refused":[]
          progress "term":1,"leader":"a","last_term":1,"last":6,"synced":6,"committed":6,"durable":6,"commits":[],"reads":[{"index":4,"missing":0,"confirmed_by":["c"]}],"refused":[]
          """,
          "b",
          """
          vote "term":1,"vote":"a"
          progress "term":1,"leader":"a","last_term":1,"last":6,"synced":6,"committed":6,"durable":6,"commits":[],"reads":[],"refused":[]
          """,
          "c",
          """
          vote "term":1,"vote":"a"
          progress "term":1,"leader":"a","last_term":1,"last":5,"synced":5,"committed":4,"durable":4,"commits":[],"reads":[],"refused":[]
          """);

  /// The leader commits entry 8 with two of three voters, and applies it when there are four.
  static final Map<String, String> PROMOTION =
      Map.of(
          "a",
          """
          vote "term":1,"vote":"a"
          leader "term":1
          members "term":1,"index":3,"voters":["a","b","c"],"old_voters":[],"learners":["d"],"promoting":""
          members "term":1,"index":5,"voters":["a","b","c"],"old_voters":[],"learners":[],"promoting":"d"
          members "term":1,"index":9,"voters":["a","b","c","d"],"old_voters":["a","b","c"],"learners":[],"promoting":""
          progress "term":1,"leader":"a","last_term":1,"last":10,"synced":10,"committed":8,"durable":7,"commits":[{"index":7,"held_by":["a","b"]}],"reads":[],"refused":[]
          progress "term":1,"leader":"a","last_term":1,"last":10,"synced":10,"committed":10,"durable":10,"commits":[{"index":8,"held_by":["a","b"]},{"index":10,"held_by":["a","b","c"]}],"reads":[],"refused":[]
          """,
          "b",
          FOLLOWS_TO_TEN,
          "c",
          FOLLOWS_TO_TEN,
          "d",
          "");

  private RecordedRun() {}

  /// @return the files, by name
  static List<Path> write(Map<String, String> run, Path directory) throws IOException {
    for (Map.Entry<String, String> node : run.entrySet()) {
      String text =
          (FIRST.formatted(node.getKey()) + node.getValue())
              .replaceAll(
                  "(?m)^(\\w+) (.*)$", "{\"record\":\"$1\",\"at\":\"2026-01-01T00:00:00Z\",$2}");
      Files.writeString(directory.resolve(node.getKey() + ".consensus.jsonl"), text);
    }
    return run.keySet().stream()
        .sorted()
        .map(node -> directory.resolve(node + ".consensus.jsonl"))
        .toList();
  }
}
