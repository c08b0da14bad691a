package dev.holdfast.server.powerdns;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.mapping.Field;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// One request of `search-data`: the zones and records whose name or content matches a pattern with
/// `*` and `?`, in any case, and with or without the final dot.
final class Search {

  private static final int DEFAULT_RESULTS = 100;
  private static final int MAX_PATTERN_CHARACTERS = 255;
  private static final Set<String> OBJECT_TYPES = Set.of("all", "zone", "record", "comment");

  /// The number of values that are compared before other responses get their turn.
  private static final int VALUES_PER_TURN = 1000;

  private final String pattern;
  private final String objectType;
  private int resultsLeft;
  private int compared;

  Search(Query query) {
    pattern =
        query
            .text("q")
            .orElseThrow(() -> Field.of("q").invalid("is missing; give a pattern such as www.*"))
            .toLowerCase(Locale.ROOT);
    Field.of("q").count(pattern.length(), 1, MAX_PATTERN_CHARACTERS, "characters");
    objectType = query.text("object_type").orElse("all");
    if (!OBJECT_TYPES.contains(objectType)) {
      throw Field.of("object_type").invalid("is none of all, zone, record and comment");
    }
    resultsLeft = query.count("max").orElse(DEFAULT_RESULTS);
  }

  void write(Iterable<Zone> zones, JsonWriter out, ResponseBody body) throws IOException {
    out.beginArray();
    for (Zone zone : zones) {
      if (wants("zone") && matchesName(zone.name().toString())) {
        resultsLeft--;
        out.beginObject();
        out.name("object_type").value("zone");
        out.name("name").value(zone.name().toString());
        out.name("zone_id").value(ZoneId.of(zone.name()));
        out.endObject();
      }
      for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
        if (!wants("record")) {
          break;
        }
        for (RecordSet set : ZoneJson.shown(zone, entry.getKey(), entry.getValue())) {
          records(zone, entry.getKey().toString(), set, out, body);
        }
      }
    }
    out.endArray();
  }

  private boolean wants(String type) {
    return resultsLeft > 0 && (objectType.equals("all") || objectType.equals(type));
  }

  private void records(Zone zone, String name, RecordSet set, JsonWriter out, ResponseBody body)
      throws IOException {
    boolean isNamed = matchesName(name);
    for (Rdata value : set.rdata()) {
      if (++compared % VALUES_PER_TURN == 0) {
        body.pause();
      }
      String content = ZoneJson.content(set.type(), value);
      if (resultsLeft > 0 && (isNamed || matchesName(content))) {
        resultsLeft--;
        out.beginObject();
        out.name("object_type").value("record");
        out.name("name").value(name);
        out.name("type").value(TypeText.print(set.type()));
        out.name("ttl").value(set.ttlSeconds());
        out.name("content").value(content);
        out.name("disabled").value(false);
        out.name("zone").value(zone.name().toString());
        out.name("zone_id").value(ZoneId.of(zone.name()));
        out.endObject();
      }
    }
  }

  private boolean matchesName(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    return matches(lower, lower.length())
        || (lower.endsWith(".") && matches(lower, lower.length() - 1));
  }

  /// Matches the first `length` characters of `text`. After a mismatch, only the last `*` takes one
  /// more character. A regular expression would take exponential time for a pattern with many.
  private boolean matches(String text, int length) {
    int next = 0;
    int star = -1;
    int afterStar = 0;
    int at = 0;
    while (at < length) {
      if (next < pattern.length() && pattern.charAt(next) == '*') {
        star = next++;
        afterStar = at;
      } else if (next < pattern.length()
          && (pattern.charAt(next) == '?' || pattern.charAt(next) == text.charAt(at))) {
        next++;
        at++;
      } else if (star >= 0) {
        next = star + 1;
        at = ++afterStar;
      } else {
        return false;
      }
    }
    while (next < pattern.length() && pattern.charAt(next) == '*') {
      next++;
    }
    return next == pattern.length();
  }
}
