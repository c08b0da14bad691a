package dev.holdfast.spec.trace;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The result for one section.
///
/// @param events their number
/// @param explained by action, how many events the specification has judged
/// @param followed the events that were taken from the record, by their line in the file
/// @param hasValues whether `Holdfast.tla` could judge its commits, health states and answers
/// @param endpoints their number
/// @param classes how many groups of equivalent endpoints there are
/// @param unexplained the first event that the specification does not permit
public record SectionReport(
    long index,
    int events,
    Map<String, Integer> explained,
    Map<Integer, Followed> followed,
    boolean hasValues,
    int endpoints,
    int classes,
    String ending,
    Optional<UnexplainedEvent> unexplained) {

  /// @param why it is beyond the specification
  public record Followed(String why, boolean mayChangeAnswer) {}

  /// An event is judged if `Trace.tla` explains it in full, or if all that it does to names, heads
  /// and health states are steps of `Holdfast.tla`.
  static SectionReport of(
      Section section,
      Translation.Translated translated,
      List<String> names,
      List<ModelRuns.Run> runs,
      Optional<UnexplainedEvent> unexplained) {
    Map<Integer, String> beyond = new HashMap<>();
    for (Row row : translated.rows()) {
      row.beyond().ifPresent(why -> beyond.putIfAbsent(row.event(), why));
    }
    Set<Integer> judged = new HashSet<>();
    Map<Integer, String> unjudged = new HashMap<>();
    for (ModelStep step : runs.stream().flatMap(run -> run.steps().stream()).toList()) {
      if (step instanceof ModelStep.Change change) {
        RunRows.whyFollowed(change).ifPresent(why -> unjudged.put(step.event(), why));
      }
      if (!(step instanceof ModelStep.OpenPlan || step instanceof ModelStep.CleanUp)) {
        judged.add(step.event());
      }
    }
    boolean hasValues = ModelRuns.canJudge(section);
    int reached =
        unexplained.map(it -> Math.max(0, it.event() - 1)).orElse(section.events().size());
    Map<String, Integer> explained = new TreeMap<>();
    Map<Integer, Followed> followed = new TreeMap<>();
    for (Fields record : section.events().subList(0, reached)) {
      Event event = Event.of(record);
      int number = event.number();
      if (beyond.containsKey(number) && unjudged.containsKey(number)) {
        followed.put(record.line(), new Followed(unjudged.get(number), true));
      } else if (beyond.containsKey(number) && !judged.contains(number)) {
        boolean writes = !event.after().list("endpoints").isEmpty();
        followed.put(record.line(), new Followed(beyond.get(number), writes && !hasValues));
      } else {
        explained.merge(event.action(), 1, Integer::sum);
      }
    }
    return new SectionReport(
        section.start().number("index"),
        section.events().size(),
        explained,
        followed,
        hasValues,
        names.size(),
        new HashSet<>(names).size(),
        section.ending(),
        unexplained);
  }

  /// By reason, how many events go beyond the specification.
  Map<String, Integer> beyond() {
    Map<String, Integer> beyond = new TreeMap<>();
    followed.values().forEach(it -> beyond.merge(it.why(), 1, Integer::sum));
    return beyond;
  }
}
