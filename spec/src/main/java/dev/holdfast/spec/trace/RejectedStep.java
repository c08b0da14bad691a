package dev.holdfast.spec.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The step at which a run of `Holdfast.tla` stops.
///
/// @param index of that step in the run
/// @param broken the rules that it breaks, each with the value that TLC has printed for it
record RejectedStep(ModelRuns.Run run, int index, Map<String, String> broken) {

  UnexplainedEvent in(Section section) {
    ModelStep step = run.steps().get(index);
    Fields record = step.event() == 0 ? section.start() : section.events().get(step.event() - 1);
    String action = step.event() == 0 ? "the start" : record.text("action");
    List<String> lines = new ArrayList<>();
    lines.add(
        "Nothing explains event %d (line %d), %s.".formatted(step.event(), record.line(), action));
    lines.add("  at       " + run.subject());
    lines.addAll(recorded(step));
    lines.add("The model Holdfast cannot take the step %s:".formatted(RunRows.action(step)));
    Symbols symbols = new RunRows(run, new HashMap<>()).symbols();
    broken.forEach((rule, value) ->
        lines.add("  %s: %s".formatted(rule, sentence(rule, symbols.spell(value)))));
    return new UnexplainedEvent(
        record.line(),
        step.event(),
        action,
        run.subject(),
        List.copyOf(broken.keySet()),
        String.join(System.lineSeparator(), lines) + System.lineSeparator());
  }

  private List<String> recorded(ModelStep step) {
    return switch (step) {
      case ModelStep.SealPlan seal -> List.of("  accepted " + seal.about());
      case ModelStep.OfferCommit offer -> List.of("  accepted " + offer.about());
      case ModelStep.ReportHealth report -> List.of("  ballot   " + report.ballot().object());
      case ModelStep.Change change ->
          Stream.concat(
                  Stream.of(
                      "  before   " + listed(answerBefore()),
                      "  after    " + listed(RunRows.answered(change.values()))),
                  facts(change))
              .toList();
      case ModelStep.OpenPlan _, ModelStep.CleanUp _ -> List.of();
    };
  }

  private Set<String> answerBefore() {
    return run.steps().subList(0, index).reversed().stream()
        .filter(ModelStep.Change.class::isInstance)
        .map(it -> RunRows.answered(((ModelStep.Change) it).values()))
        .findFirst()
        .orElse(Set.of());
  }

  private static Stream<String> facts(ModelStep.Change change) {
    return change.values().members("routing").values().stream()
        .flatMap(routing -> routing.members("facts").entrySet().stream())
        .map(it ->
            "  backend  %s: %s%s"
                .formatted(
                    it.getKey(),
                    RoutingRows.health(it.getValue(), change.isDown()),
                    it.getValue().has("drain") ? ", drained" : ""));
  }

  private static String listed(Set<String> addresses) {
    return addresses.isEmpty() ? "no address" : String.join(", ", addresses);
  }

  private static String sentence(String rule, String value) {
    String listed = value.replace("}, {", "; ").replaceAll("[{}<>]", "");
    return switch (rule) {
      case "IsNotOlder" ->
          "the commit is not later than the head, and nobody has chosen to go back.";
      case "SawTheHead" -> "the head has moved since the plan was opened.";
      case "EnactPlan" -> "the plan is not sealed, or was cleaned up.";
      case "PassesFence" -> "a newer generation is live at the name.";
      case "IsWhole" -> "the plan is atomic, and has not reached all its names.";
      case "KeepsAnswering" -> "the name loses its last address without a permission.";
      case "PrefersHealthy" -> "the new answer has no healthy address, although the name has one.";
      case "MayAnswer" -> "the desired state does not have %s.".formatted(listed);
      case "IsMajority" -> "the health state is not that of the majority of the votes.";
      case "IsAsAsked" ->
          "the command does not lead to the recorded state of %s.".formatted(listed);
      case "IsSelected" ->
          "the routing policy selects %s, with the weights of its pool."
              .formatted(listed.isBlank() ? "no address" : listed);
      case "IsFollowed" -> "the ALIAS does not have the addresses of its target.";
      default -> value;
    };
  }
}
