package dev.holdfast.spec.trace;

import com.google.gson.JsonObject;
import dev.holdfast.spec.story.Ending;
import dev.holdfast.spec.story.Place;
import dev.holdfast.spec.story.RunningState;
import dev.holdfast.spec.story.Step;
import dev.holdfast.spec.story.Story;
import dev.holdfast.spec.story.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes a [Story] of the commands that a node has recorded. The actors are their callers, and the
/// state has the names with their answers, the plans, the heads, the health states and the last
/// generation.
public final class TraceStory {

  private static final Place LAST_GENERATION = new Place("last_generation", "");
  private static final String ANSWERS = "answers";

  private TraceStory() {}

  /// @param report the result of checking `file`
  public static Story of(Path file, TraceReport report) {
    List<Section> sections = TraceReader.read(file);
    int lastChecked = report.unexplained().map(UnexplainedEvent::line).orElse(Integer.MAX_VALUE);
    Set<Integer> followed = report.followed().keySet();
    Map<Place, Value> start = state(sections.getFirst().start());
    RunningState state = new RunningState(start);
    List<Step> steps = new ArrayList<>();
    for (Section section : sections) {
      Fields begin = section.start();
      if (begin.line() > sections.getFirst().start().line()) {
        steps.add(
            new Step(
                begin.text("node"),
                "NewSection",
                Map.of(),
                "The recording begins again, with the whole state.",
                status(begin, lastChecked, followed),
                state.replace(state(begin))));
      }
      section
          .events()
          .forEach(event -> steps.add(step(event, status(event, lastChecked, followed), state)));
    }
    int checked = (int) steps.stream().filter(it -> it.status() != Step.Status.UNCHECKED).count();
    return new Story(
        file.toString(),
        "These are the commands that the node %s has applied."
            .formatted(sections.getFirst().start().text("node")),
        start,
        steps,
        ending(report, checked));
  }

  private static Step.Status status(Fields record, int lastChecked, Set<Integer> followed) {
    if (record.line() > lastChecked) {
      return Step.Status.UNCHECKED;
    }
    return followed.contains(record.line()) ? Step.Status.FOLLOWED : Step.Status.JUDGED;
  }

  private static Ending ending(TraceReport report, int step) {
    Optional<UnexplainedEvent> wrong = report.unexplained();
    return new Ending(
        wrong.isPresent() ? Ending.Kind.BROKEN : Ending.Kind.ACCEPTED,
        step,
        wrong.map(TraceStory::headline).orElse("The specification allows this trace."),
        "",
        wrong.map(UnexplainedEvent::text).orElseGet(report::text),
        wrong.map(it -> Set.of(new Place(ANSWERS, it.subject()))).orElse(Set.of()),
        OptionalInt.empty());
  }

  private static String headline(UnexplainedEvent event) {
    return event.rules().isEmpty()
        ? "The specification does not allow %s in line %d.".formatted(event.action(), event.line())
        : "%s in line %d breaks %s at %s"
            .formatted(
                event.action(), event.line(), String.join(" and ", event.rules()), event.subject());
  }

  private static Step step(Fields event, Step.Status status, RunningState state) {
    Map<String, Value> arguments =
        new LinkedHashMap<>(Value.of(event.fields("arguments").object()).parts());
    arguments.values().removeIf(Value.NOTHING::equals);
    String refusals =
        event.fields("outcome").list("refusals").stream()
            .map(it ->
                it.text("rule") + (it.text("subject").isEmpty() ? "" : " at " + it.text("subject")))
            .collect(Collectors.joining(", "));
    return new Step(
        event.text("caller"),
        event.text("action"),
        arguments,
        "At %s, line %d.".formatted(event.text("at"), event.line())
            + (refusals.isEmpty() ? "" : " Refused: " + refusals),
        status,
        state.write(after(event.fields("after"))));
  }

  private static Map<Place, Value> state(Fields start) {
    Map<Place, Value> state = new LinkedHashMap<>();
    state.put(LAST_GENERATION, Value.of(start.object().get("last_generation")));
    start.list("plans").forEach(plan -> putPlan(plan, state));
    start.list("zones").forEach(zone -> zone.list("endpoints").forEach(it -> putName(it, state)));
    putValues(start, state);
    start.listOrNone("heads").forEach(head -> putHead(head, head, state));
    return state;
  }

  private static Map<Place, Value> after(Fields after) {
    Map<Place, Value> written = new LinkedHashMap<>();
    written.put(LAST_GENERATION, Value.of(after.object().get("last_generation")));
    if (after.has("plan")) {
      putPlan(after.fields("plan"), written);
    }
    if (after.has("cleaned")) {
      after.numbers("cleaned").forEach(plan -> written.put(plan(plan), new Value.Atom("cleaned")));
    }
    after.list("endpoints").forEach(endpoint -> putName(endpoint, written));
    putValues(after, written);
    if (after.has("commit")) {
      Fields commit = after.fields("commit");
      commit.list("zones").forEach(zone -> putHead(commit, zone, written));
    }
    if (after.has("forgotten")) {
      after
          .texts("forgotten")
          .forEach(name -> written.put(new Place("names", name), Value.NOTHING));
    }
    return written;
  }

  /// @param record the start of a section, or the state after an event
  private static void putValues(Fields record, Map<Place, Value> state) {
    for (Fields values : record.listOrNone("values")) {
      state.put(new Place(ANSWERS, values.text("name")), words(RunRows.answered(values).stream()));
    }
    for (Fields check : record.listOrNone("health")) {
      state.put(
          new Place("health", check.text("check")),
          words(check.list("ballots").stream().map(it -> it.flag("down") ? "down" : "up")));
    }
  }

  private static void putHead(Fields commit, Fields zone, Map<Place, Value> state) {
    state.put(
        new Place("heads", "%s in %s".formatted(zone.text("zone"), commit.text("source"))),
        new Value.Atom(CommitOrder.text(commit)));
  }

  private static Value words(Stream<String> words) {
    String text = words.collect(Collectors.joining(", "));
    return text.isEmpty() ? Value.NOTHING : new Value.Atom(text);
  }

  private static Place plan(long generation) {
    return new Place("plans", Long.toString(generation));
  }

  private static void putPlan(Fields plan, Map<Place, Value> state) {
    state.put(plan(plan.number("generation")), new Value.Atom(plan.text("status")));
  }

  private static void putName(Fields endpoint, Map<Place, Value> state) {
    JsonObject shown = endpoint.object().deepCopy();
    List.of("owner", "history", "changed_by").forEach(shown::remove);
    state.put(new Place("names", endpoint.text("owner")), Value.of(shown));
  }
}
