package dev.holdfast.spec.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The endpoints of a trace by number, with their zones and contents.
///
/// Contents are named by the generation under which they were proposed for their endpoint; 0 stands
/// for none. So equal digests at one endpoint may have several names.
final class Endpoints {

  /// The zone of names outside all zones of the trace.
  static final String NOWHERE = "";

  /// The name of contents that were never proposed.
  private static final long UNKNOWN_GENERATION = -1;

  private record Content(int endpoint, long name) {}

  private final List<String> names = new ArrayList<>();
  private final List<String> zones = new ArrayList<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final TreeSet<String> apexes;
  private final Map<Content, String> digests = new HashMap<>();
  private final Map<Integer, Map<String, Set<Long>>> byDigest = new HashMap<>();
  private final Map<Kind, Map<Integer, Set<Long>>> kinds = new TreeMap<>(Kind.ORDER);

  Endpoints(Set<String> apexes) {
    this.apexes = new TreeSet<>(apexes);
  }

  int number(String owner) {
    return numbers.computeIfAbsent(
        owner,
        name -> {
          names.add(name);
          zones.add(enclosing(name));
          return names.size() - 1;
        });
  }

  OptionalInt find(String owner) {
    Integer number = numbers.get(owner);
    return number == null ? OptionalInt.empty() : OptionalInt.of(number);
  }

  private String enclosing(String owner) {
    return apexes.stream()
        .filter(apex -> isWithin(owner, apex))
        .max((one, other) -> Integer.compare(one.length(), other.length()))
        .orElse(NOWHERE);
  }

  static boolean isWithin(String owner, String apex) {
    return owner.equals(apex) || apex.equals(".") || owner.endsWith("." + apex);
  }

  String name(int endpoint) {
    return names.get(endpoint);
  }

  String zone(int endpoint) {
    return zones.get(endpoint);
  }

  Set<String> apexes() {
    return apexes;
  }

  int count() {
    return names.size();
  }

  boolean isApex(int endpoint) {
    return names.get(endpoint).equals(zones.get(endpoint));
  }

  /// Records that `content` was proposed for `endpoint` under `generation`, and returns its name.
  long putForward(int endpoint, long generation, Fields content) {
    if (content.number("record_sets") == 0) {
      return 0;
    }
    String digest = content.text("digest");
    Content key = new Content(endpoint, generation);
    if (digests.putIfAbsent(key, digest) == null) {
      byDigest
          .computeIfAbsent(endpoint, _ -> new HashMap<>())
          .computeIfAbsent(digest, _ -> new TreeSet<>())
          .add(generation);
      kinds
          .computeIfAbsent(Kind.of(content), _ -> new TreeMap<>())
          .computeIfAbsent(endpoint, _ -> new TreeSet<>())
          .add(generation);
    }
    return generation;
  }

  /// As [#putForward], for contents that may differ from those in the plan of their generation.
  /// They get a negative name if they do.
  long derived(int endpoint, long generation, Fields content) {
    String planned = digests.get(new Content(endpoint, generation));
    boolean differs = planned != null && !planned.equals(content.text("digest"));
    return putForward(endpoint, differs ? UNKNOWN_GENERATION - generation : generation, content);
  }

  /// The names of the contents of `endpoint` that are equal to this one.
  Set<Long> called(int endpoint, Fields content) {
    if (content.number("record_sets") == 0) {
      return Set.of(0L);
    }
    return Optional.ofNullable(byDigest.get(endpoint))
        .map(known -> known.get(content.text("digest")))
        .orElse(Set.of(UNKNOWN_GENERATION));
  }

  /// The names of equal contents of `endpoint`, one set for each.
  Set<String> sameContents(int endpoint) {
    return byDigest.getOrDefault(endpoint, Map.of()).values().stream()
        .filter(called -> called.size() > 1)
        .map(Tla::set)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  Map<Kind, Map<Integer, Set<Long>>> kinds() {
    return kinds;
  }
}
