package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.backend.Vote;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes the health states of checks, each with the votes that have decided it.
final class HealthJson {

  private HealthJson() {}

  /// Writes the checks whose ballots differ between two states, as the member `health` of an open
  /// object. A check that has left the store has no ballot.
  static void write(JsonWriter json, Verdicts before, Verdicts after) throws IOException {
    Map<String, List<Ballot>> changed = new LinkedHashMap<>();
    before
        .byCheck()
        .differences(after.byCheck(), (check, _, is) -> changed.put(check, is.orElse(List.of())));
    if (changed.isEmpty()) {
      return;
    }
    json.name("health").beginArray();
    for (Map.Entry<String, List<Ballot>> entry : changed.entrySet()) {
      json.beginObject();
      json.name("check").value(entry.getKey());
      json.name("ballots").beginArray();
      for (Ballot ballot : entry.getValue()) {
        ballot(json, ballot);
      }
      json.endArray();
      json.endObject();
    }
    json.endArray();
  }

  private static void ballot(JsonWriter json, Ballot ballot) throws IOException {
    json.beginObject();
    json.name("down").value(ballot.verdict().isDown());
    json.name("votes").beginArray();
    for (Vote vote : ballot.votes()) {
      json.beginObject();
      json.name("principal").value(vote.caller());
      json.name("down").value(vote.isDown());
      json.endObject();
    }
    json.endArray();
    json.endObject();
  }
}
