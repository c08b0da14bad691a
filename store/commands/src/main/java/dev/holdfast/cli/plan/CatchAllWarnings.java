package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.Texts;
import dev.holdfast.v1.EndpointDiff;
import java.util.List;
import java.util.Optional;

/// Warns of changed record sets with variants, because other servers get only their default answer.
final class CatchAllWarnings {
  private static final int MAX_NAMED = 3;

  private CatchAllWarnings() {}

  /// The warning does not depend on the known secondaries and targets. Any client with the right to
  /// transfer the zone may be a secondary, and the store does not record the zones of a target.
  static Optional<String> of(List<EndpointDiff> endpoints) {
    List<String> names =
        endpoints.stream()
            .filter(EndpointDiff::getChangesContent)
            .filter(it ->
                it.getPlanned().getRecordSetsList().stream()
                    .anyMatch(set ->
                        set.getVariantsCount() > 0
                            || (set.getType().equals("CNAME") && set.getValuesCount() > 1)))
            .map(EndpointDiff::getName)
            .toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String listed = String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())));
    return Optional.of(
        "Only the nodes answer by rules. Secondaries, zone exports and external providers get the default answer, and one value of a CNAME, at %s%s"
            .formatted(
                listed,
                names.size() > MAX_NAMED
                    ? " and %s.".formatted(Texts.counted(names.size() - MAX_NAMED, "more name"))
                    : ""));
  }
}
