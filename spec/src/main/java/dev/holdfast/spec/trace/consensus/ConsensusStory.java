package dev.holdfast.spec.trace.consensus;

import dev.holdfast.spec.story.Ending;
import dev.holdfast.spec.story.Place;
import dev.holdfast.spec.story.RunningState;
import dev.holdfast.spec.story.Step;
import dev.holdfast.spec.story.Story;
import dev.holdfast.spec.story.Value;
import dev.holdfast.spec.trace.Fields;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/// Makes a [Story] of what the nodes have recorded of their consensus, with a lane for each node.
public final class ConsensusStory {

  /// The members of records that describe their node from then on.
  private static final Set<String> STATE =
      Set.of("term", "vote", "leader", "last", "synced", "committed", "durable", "voters");

  /// @param order the node's time, except that it never goes back
  private record Recorded(String node, Fields record, Instant order) {

    boolean is(Unexplained wrong) {
      return node.equals(wrong.node()) && record.line() == wrong.line();
    }
  }

  private ConsensusStory() {}

  /// @param report the result of checking `paths`
  public static Story of(List<Path> paths, ConsensusReport report) {
    List<NodeFile> files = paths.stream().map(NodeFile::read).toList();
    Optional<Unexplained> wrong = report.unexplained();
    RunningState state = new RunningState(Map.of());
    List<Step> steps = new ArrayList<>();
    OptionalInt end = OptionalInt.empty();
    for (Recorded recorded : merged(files)) {
      steps.add(
          step(recorded, end.isPresent() ? Step.Status.UNCHECKED : Step.Status.JUDGED, state));
      if (wrong.filter(recorded::is).isPresent()) {
        end = OptionalInt.of(steps.size());
      }
    }
    return new Story(
        files.stream().map(NodeFile::node).collect(Collectors.joining(", ")),
        "These are the steps of the consensus, in the order of the nodes' clocks.",
        Map.of(),
        steps,
        new Ending(
            wrong.isPresent() ? Ending.Kind.BROKEN : Ending.Kind.ACCEPTED,
            end.orElse(steps.size()),
            wrong
                .map(it ->
                    "The specification does not allow line %d of %s."
                        .formatted(it.line(), it.node()))
                .orElse("The specification allows this trace."),
            "",
            wrong.map(Unexplained::text).orElseGet(report::text),
            Set.of(),
            OptionalInt.empty()));
  }

  private static List<Recorded> merged(List<NodeFile> files) {
    List<Recorded> all = new ArrayList<>();
    for (NodeFile file : files) {
      Instant order = Instant.MIN;
      for (Fields record : file.records()) {
        if (record.has("at") && record.instant("at").isAfter(order)) {
          order = record.instant("at");
        }
        all.add(new Recorded(file.node(), record, order));
      }
    }
    all.sort(Comparator.comparing(Recorded::order));
    return all;
  }

  private static Step step(Recorded recorded, Step.Status status, RunningState state) {
    Fields record = recorded.record();
    Map<String, Value> members = new LinkedHashMap<>(Value.of(record.object()).parts());
    members.keySet().removeAll(Set.of("record", "at", "format", "node"));
    members.values().removeIf(Value.NOTHING::equals);
    Map<Place, Value> written = new LinkedHashMap<>();
    members.forEach((name, value) -> {
      if (STATE.contains(name)) {
        written.put(new Place(recorded.node(), name), value);
      }
    });
    return new Step(
        recorded.node(),
        record.text("record"),
        members,
        "At %s, line %d.".formatted(recorded.order(), record.line()),
        status,
        state.write(written));
  }
}
