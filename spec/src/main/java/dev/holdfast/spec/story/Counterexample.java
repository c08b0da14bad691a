package dev.holdfast.spec.story;

import dev.holdfast.spec.Breach;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.Sources;
import dev.holdfast.spec.TlcReport;
import dev.holdfast.spec.replay.Binding;
import dev.holdfast.spec.replay.DnsAnswers;
import dev.holdfast.spec.replay.Explanation;
import dev.holdfast.spec.replay.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes a [Story] of the counterexample in TLC's output.
final class Counterexample {

  /// The headline of a page has these values.
  private static final int MAX_WITNESS_CHARS = 40;

  private final Model model;
  private final String about;
  private final TlcReport report;
  private final Trace trace;

  /// @param about what the configuration shows
  Counterexample(Model model, String about, TlcReport report) {
    this.model = model;
    this.about = about;
    this.report = report;
    this.trace = TraceReader.read(report);
  }

  CounterexampleText.Found broken(Breach breach) {
    String property = breach.property();
    Optional<Explanation> witness = Explanation.find(report.loose(), property);
    String comment = comment(witness);
    String where = witness.map(Counterexample::where).orElse("");
    String source = witness.map(Counterexample::source).orElse("");
    return found(
        Ending.Kind.BROKEN,
        "%s is broken%s.".formatted(property, where),
        sentences(comment, forEver(), source),
        witness,
        sentences(forEver(), "Broken: %s.".formatted(property), comment)
            + "\n"
            + sentences(where.isEmpty() ? "" : "The property breaks%s.".formatted(where), source));
  }

  /// @param goal an invariant that is false on purpose
  CounterexampleText.Found reached(String goal) {
    Optional<Explanation> witness = Explanation.find(report.loose(), goal);
    String comment = comment(witness);
    String situation = comment.isEmpty() ? Sources.summary(model.name()) : comment;
    return found(
        Ending.Kind.REACHED,
        "The model reaches its goal%s.".formatted(witness.map(Counterexample::where).orElse("")),
        sentences(situation, witness.map(Counterexample::source).orElse("")),
        witness,
        "Reached: " + situation);
  }

  /// The steps up to a state in which TLC has failed.
  CounterexampleText.Found failed(String problem) {
    return found(Ending.Kind.BROKEN, "TLC has failed.", problem, Optional.empty(), problem);
  }

  private CounterexampleText.Found found(
      Ending.Kind kind,
      String headline,
      String reason,
      Optional<Explanation> witness,
      String text) {
    List<Step> steps = steps();
    Ending ending =
        new Ending(
            kind,
            steps.size(),
            headline,
            reason,
            witness.map(it -> Sources.text(model, it.definition())).orElse(""),
            witness.map(this::places).orElse(Set.of()),
            trace.ending() instanceof Trace.Ending.Returns(int state)
                ? OptionalInt.of(state)
                : OptionalInt.empty());
    return new CounterexampleText.Found(
        new Story(model.name(), about, start(), steps, answers(), ending), text.strip());
  }

  private Map<Place, Value> start() {
    return trace.states().isEmpty() ? Map.of() : trace.states().getFirst().places();
  }

  /// Without the answers of every state, a lane would show an answer for too long.
  private List<AnswerLane> answers() {
    List<Value> states = new ArrayList<>();
    for (int position = 0; position < trace.states().size(); position++) {
      Optional<String> answers = DnsAnswers.find(report.loose(), position);
      if (answers.isEmpty()) {
        return List.of();
      }
      states.add(ValueParser.parseOrKeep(answers.get()));
    }
    if (trace.ending() instanceof Trace.Ending.Returns(int state)) {
      states.add(states.get(state - 1));
    }
    return AnswerLane.of(states);
  }

  private List<Step> steps() {
    RunningState state = new RunningState(start());
    List<Step> steps = new ArrayList<>();
    for (TraceState after : trace.successors()) {
      TraceState before = trace.states().get(steps.size());
      List<Change> changes = state.replace(after.places());
      steps.add(
          Explanation.find(report.loose(), Integer.toString(steps.size() + 1))
              .map(action -> step(action, before, after, changes))
              .orElseGet(() ->
                  new Step(
                      after.action(),
                      after.action(),
                      Map.of(),
                      "The arguments of this step are not known.",
                      Step.Status.JUDGED,
                      changes)));
    }
    return steps;
  }

  /// The first sentence of an action's comment says what happens in the step.
  private Step step(Explanation action, TraceState before, TraceState after, List<Change> changes) {
    String comment = Sources.comment(model, action.definition());
    int end = comment.indexOf(". ");
    Map<String, Value> arguments = new LinkedHashMap<>();
    action.bindings().forEach(it -> arguments.put(it.name(), ValueParser.parseOrKeep(it.value())));
    String note = end < 0 ? comment : comment.substring(0, end + 1);
    return new Step(
        Actors.of(action, comment),
        action.definition().name(),
        arguments,
        note,
        Sources.stepTemplate(model, action.definition())
            .flatMap(new Sentence(arguments, before, after)::of)
            .orElseGet(() -> Sentence.general(note, arguments)),
        Step.Status.JUDGED,
        changes);
  }

  private String comment(Optional<Explanation> witness) {
    return witness.map(it -> Sources.comment(model, it.definition())).orElse("");
  }

  private static String source(Explanation property) {
    return "%s is defined in %s.tla, line %d."
        .formatted(
            property.definition().name(),
            property.definition().module(),
            property.definition().firstLine());
  }

  /// For example ` at the name www and the address a1, for g = 2`.
  private static String where(Explanation witness) {
    List<Binding> places =
        Stream.of(Role.NAME, Role.ADDRESS).flatMap(role -> first(role, witness).stream()).toList();
    String at =
        places.stream()
            .map(it -> (it.has(Role.NAME) ? "the name " : "the address ") + shown(it))
            .collect(Collectors.joining(" and "));
    String others =
        witness.bindings().stream()
            .filter(it -> !it.name().isEmpty() && !places.contains(it))
            .map(it -> it.name() + " = " + StoryFigure.shortened(shown(it), MAX_WITNESS_CHARS))
            .collect(Collectors.joining(", "));
    return Stream.of(at.isEmpty() ? "" : " at " + at, others.isEmpty() ? "" : " for " + others)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(","));
  }

  /// A quantified variable comes before a value that only takes part.
  private static Optional<Binding> first(Role role, Explanation witness) {
    List<Binding> all = witness.bindings().stream().filter(it -> it.has(role)).toList();
    return all.stream().filter(it -> !it.name().isEmpty()).findFirst().or(all.stream()::findFirst);
  }

  private static String shown(Binding binding) {
    return ValueParser.parseOrKeep(binding.value()).toString();
  }

  /// The places that the property reads. Of a variable with a place for each name, that is only the
  /// place of the name at which the property breaks.
  private Set<Place> places(Explanation witness) {
    Optional<String> name = first(Role.NAME, witness).map(Counterexample::shown);
    Set<Place> read =
        trace.states().stream()
            .flatMap(state -> state.places().keySet().stream())
            .filter(place -> witness.variables().contains(place.variable()))
            .collect(Collectors.toSet());
    return read.stream()
        .map(place ->
            name.map(key -> new Place(place.variable(), key)).filter(read::contains).orElse(place))
        .collect(Collectors.toSet());
  }

  /// Steps are counted from 1, and state 1 is the one before the first step.
  private String forEver() {
    return switch (trace.ending()) {
      case Trace.Ending.Stops() -> "";
      case Trace.Ending.Stays() -> "The run stays in this state for ever.";
      case Trace.Ending.Returns(int state) ->
          "The steps from %d on repeat for ever.".formatted(state);
    };
  }

  private static String sentences(String... sentences) {
    return Stream.of(sentences).filter(it -> !it.isEmpty()).collect(Collectors.joining(" "));
  }
}
