package dev.holdfast.server.overview;

import static dev.holdfast.v1.Severity.SEVERITY_CRITICAL;
import static dev.holdfast.v1.Severity.SEVERITY_NOTICE;

import dev.holdfast.endpoint.Change;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.Severity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects concerns, and puts them in order.
final class Concerns {

  static final int EXAMPLES = 3;

  private static final int MAX_PER_KIND = 10;

  private static final Comparator<Concern> BY_SEVERITY =
      Comparator.comparing(Concern::getSeverity).reversed().thenComparing(Concern::getKind);

  private final List<Concern.Builder> all = new ArrayList<>();

  /// Adds a concern, and returns it for further details.
  Concern.Builder add(ConcernKind kind, Severity severity, String title) {
    all.add(Concern.newBuilder().setKind(kind).setSeverity(severity).setTitle(title));
    return all.getLast();
  }

  List<Concern> listed() {
    Map<ConcernKind, List<Concern>> byKind =
        all.stream()
            .map(Concern.Builder::build)
            .sorted(BY_SEVERITY)
            .collect(Collectors.groupingBy(Concern::getKind));
    return byKind.values().stream().flatMap(Concerns::shortened).sorted(BY_SEVERITY).toList();
  }

  private static Stream<Concern> shortened(List<Concern> ofKind) {
    if (ofKind.size() <= MAX_PER_KIND) {
      return ofKind.stream();
    }
    Concern next = ofKind.get(MAX_PER_KIND);
    Concern rest =
        Concern.newBuilder()
            .setKind(next.getKind())
            .setSeverity(next.getSeverity())
            .setTitle("%d more of this kind".formatted(ofKind.size() - MAX_PER_KIND))
            .setNextStep("See '%s'.".formatted(listingCommand(next.getKind())))
            .build();
    return Stream.concat(ofKind.stream().limit(MAX_PER_KIND), Stream.of(rest));
  }

  private static String listingCommand(ConcernKind kind) {
    return switch (kind) {
      case CONCERN_KIND_NAMES -> "holdfast conditions";
      case CONCERN_KIND_PLANNER, CONCERN_KIND_DRIFT -> "holdfast drift";
      case CONCERN_KIND_ENACTOR -> "holdfast target list";
      case CONCERN_KIND_ROLL_OUT -> "holdfast rollout show";
      case CONCERN_KIND_SIGNING -> "holdfast zone signing ZONE";
      case CONCERN_KIND_UPDATES -> "holdfast status --output json";
      case CONCERN_KIND_SECONDARY -> "holdfast zone secondaries";
      case CONCERN_KIND_EXPIRY -> "holdfast status --expiries";
      case CONCERN_KIND_PLAN -> "holdfast plan list --state sealed";
      case CONCERN_KIND_DRAIN -> "holdfast drains";
      case CONCERN_KIND_FREEZE -> "holdfast freezes";
      case CONCERN_KIND_NODE, CONCERN_KIND_UNSPECIFIED, UNRECOGNIZED ->
          "holdfast status --output json";
    };
  }

  Severity highestSeverity() {
    return all.stream()
        .map(Concern.Builder::getSeverity)
        .max(Comparator.naturalOrder())
        .orElse(Severity.SEVERITY_UNSPECIFIED);
  }

  String summary() {
    long urgent = all.stream().filter(it -> it.getSeverity() != SEVERITY_NOTICE).count();
    String needs = counted(urgent, "thing needs", "things need") + " attention.";
    if (highestSeverity() == SEVERITY_CRITICAL) {
      return "DNS is in trouble. " + needs;
    }
    return urgent == 0 ? "DNS is healthy. Nothing needs attention." : "DNS works, but " + needs;
  }

  static String counted(long count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }

  /// The first few of `items`, and the number of the others.
  static String few(Collection<?> items) {
    return items.stream().limit(EXAMPLES).map(Object::toString).collect(Collectors.joining(", "))
        + (items.size() > EXAMPLES ? " and %d more".formatted(items.size() - EXAMPLES) : "");
  }

  static String by(Change change) {
    return "By " + change.author() + (change.reason().isEmpty() ? "." : ": " + change.reason());
  }
}
