package dev.holdfast.spec.conformance;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/// A state in the form of `State.tla`: numbers stand for record sets, and only data that an action
/// reads is kept.
///
/// @param lastGeneration the last generation drawn, 0 at the start
/// @param plans by generation; without those that were never opened
/// @param endpoints by name; without those that never had contents
/// @param frozen endpoints, [#ZONE] and [#STORE]
/// @param targets by name; without those that the store has no report of
public record SpecState(
    int lastGeneration,
    SortedMap<Integer, Plan> plans,
    SortedMap<String, Endpoint> endpoints,
    Zone zone,
    SortedSet<String> frozen,
    Undone undone,
    Settings settings,
    Overrides overrides,
    SortedMap<String, Target> targets) {

  /// The contents without an address. Contents n hold the addresses first proposed under generation
  /// n: two if n is odd, else one.
  public static final int NO_ADDRESS = 0;

  /// The zone itself, among endpoints.
  public static final String ZONE = "zone";

  /// The store itself, among frozen subjects.
  public static final String STORE = "store";

  /// A name that is in no plan.
  public static final String ELSEWHERE = "elsewhere";

  /// What rollbacks have left behind.
  ///
  /// @param frozen those of the frozen endpoints that a rollback has frozen
  public record Undone(SortedSet<String> frozen, Set<Rejection> rejections) {}

  public record Rejection(String at, int content, int plan) {}

  public enum Status {
    OPEN,
    SEALED,
    CLEANED
  }

  /// @param content by endpoint; empty after cleanup
  public record Plan(Status status, SortedMap<String, Integer> content) {}

  /// @param history newest first
  /// @param changedBy the generation that gave it its contents; 0 if it never had any
  public record Endpoint(Live live, List<Live> history, int changedBy) {}

  public record Live(int generation, int content) {
    @Override
    public String toString() {
      return "generation %d (%s)".formatted(generation, words(content));
    }
  }

  /// The zone of all endpoints.
  ///
  /// @param floor of the zone, or of the next one while there is none
  public record Zone(boolean exists, int floor) {}

  /// @param leastAddresses by endpoint or [#ZONE], where it is set
  /// @param historyLimit how many earlier contents endpoints keep
  public record Settings(SortedMap<String, Integer> leastAddresses, int historyLimit) {}

  /// @param last the number of overrides granted so far
  /// @param byId without those revoked or deleted
  public record Overrides(int last, SortedMap<Integer, Permission> byId) {}

  /// An override.
  ///
  /// @param at the endpoints where it lifts guards, and [#ZONE] if it permits deleting the zone
  /// @param usedBy the plans that have taken a use of an override for enactors
  public record Permission(
      SortedSet<String> at,
      int uses,
      boolean expired,
      boolean forEnactors,
      SortedSet<Integer> usedBy) {
    @Override
    public String toString() {
      return "at %s, %d uses%s%s"
          .formatted(
              String.join(" and ", at),
              uses,
              expired ? ", over" : "",
              forEnactors ? ", for enactors, used by " + usedBy : "");
    }
  }

  /// An external provider.
  ///
  /// @param claims generations claimed for it that have not expired
  /// @param holds its reported contents, by endpoint
  public record Target(SortedSet<Integer> claims, SortedMap<String, Integer> holds) {}

  static String words(int content) {
    return content == NO_ADDRESS ? "no address" : "addresses of " + content;
  }

  /// In words, one line for each item.
  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(
            "last generation %d; %s, floor %d"
                .formatted(
                    lastGeneration, zone.exists ? "the zone exists" : "no zone", zone.floor));
    plans.forEach((g, plan) -> text.append("\nplan %d: %s".formatted(g, words(plan))));
    endpoints.forEach((name, endpoint) ->
        text.append(
            "\n%s: live %s, changed by %d; before that %s"
                .formatted(
                    name,
                    endpoint.live,
                    endpoint.changedBy,
                    endpoint.history.isEmpty() ? "nothing" : endpoint.history)));
    return text + besides();
  }

  /// What operators set and external providers reported.
  private String besides() {
    StringBuilder text = new StringBuilder();
    if (!frozen.isEmpty()) {
      text.append("\nfrozen: ").append(String.join(", ", frozen));
    }
    undone.frozen.forEach(endpoint -> text.append("\nfrozen by a rollback: ").append(endpoint));
    undone.rejections.forEach(it ->
        text.append(
            "\nrejected at %s: %s, of plan %d".formatted(it.at, words(it.content), it.plan)));
    settings.leastAddresses.forEach(
        (where, least) -> text.append("\nmin-addresses for %s: %d".formatted(where, least)));
    if (overrides.last > 0) {
      text.append("\noverrides granted: ").append(overrides.last);
    }
    overrides.byId.forEach(
        (id, override) -> text.append("\noverride %d: %s".formatted(id, override)));
    targets.forEach((name, target) ->
        text.append(
            "\ntarget %s: claims %s, holds %s".formatted(name, target.claims, target.holds)));
    return text.toString();
  }

  private static String words(Plan plan) {
    String status = plan.status.name().toLowerCase(Locale.ROOT);
    return plan.content.isEmpty() ? status + ", empty" : status + ", " + words(plan.content);
  }

  static String words(Map<String, Integer> content) {
    return content.entrySet().stream()
        .map(entry -> entry.getKey() + " to hold " + words(entry.getValue()))
        .collect(Collectors.joining(", "));
  }
}
