package dev.holdfast.spec.conformance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tlc2.tool.TLCState;

/// Compares all commands in one state.
///
/// The state machine is tested in the state that it reached by commands and, for every step, also
/// in the state built from the specification's. If the two gave different results, the
/// specification would be missing data that matters.
final class StateComparison {

  private final Specification spec;
  private final Machine machine;
  private final Bounds bounds;
  private final Node node;
  private final MachineState built;
  private final Tally tally = new Tally();
  private final Map<SpecState, Node> successors = new LinkedHashMap<>();
  private Optional<Disagreement> disagreement = Optional.empty();

  StateComparison(Specification spec, Machine machine, Bounds bounds, Node node) {
    this.spec = spec;
    this.machine = machine;
    this.bounds = bounds;
    this.node = node;
    this.built = machine.build(node.seen());
  }

  /// @param known states that are not needed as successors
  StateComparison run(Predicate<SpecState> known) {
    tally.state();
    if (!built.seen().equals(node.seen())) {
      disagree("building the state", "the same again", built.seen().toString());
    }
    List<SpecCommand> commands = spec.commands();
    for (int i = 0; i < commands.size() && disagreement.isEmpty(); i++) {
      examine(i, commands.get(i), known);
    }
    return this;
  }

  private void examine(int index, SpecCommand command, Predicate<SpecState> known) {
    if (machine.needsMorePast(node.machine(), command)) {
      tally.leftOut();
      return;
    }
    Optional<TLCState> step = spec.step(node.tlc(), index);
    Expected expected =
        new Expected(
            command, node.seen(), step.map(StateReader::read), spec.refusals(node.tlc(), index));
    Reaction reaction = machine.apply(node.machine(), command);
    if (expected.isBeyond(bounds)) {
      tally.leftOut();
      check(expected, "", reaction, expected.isMetBeyondBy(reaction));
      return;
    }
    tally.command();
    check(expected, "", reaction, expected.isMetBy(reaction));
    expected.refusals().forEach(tally::refusal);
    if (step.isPresent() && disagreement.isEmpty()) {
      tally.step(command);
      examineAgain(expected);
      examineFlaws(command);
      follow(step.get(), reaction, command, known);
    }
  }

  /// A step must be the same from the built state, and when its request arrives twice.
  private void examineAgain(Expected expected) {
    SpecCommand command = expected.command();
    Reaction elsewhere = machine.apply(built, command);
    check(expected, " in the state built by hand", elsewhere, expected.isMetBy(elsewhere));
    Reaction twice = machine.applyTwice(node.machine(), command);
    check(expected, " in a request that arrives twice", twice, expected.isMetBy(twice));
  }

  /// @param how the command was applied, if in another way than usual
  private void check(Expected expected, String how, Reaction reaction, boolean agree) {
    if (!agree) {
      disagree(expected.command() + how, expected.toString(), words(reaction));
    }
  }

  /// A command with a flaw must have no effect.
  private void examineFlaws(SpecCommand command) {
    for (Flaw flaw : Flaw.values()) {
      if (flaw.fits(command)) {
        machine
            .applyFlawed(node.machine(), command, flaw)
            .ifPresent(reaction -> checkFlaw(command, flaw, reaction));
      }
    }
  }

  private void checkFlaw(SpecCommand command, Flaw flaw, Reaction reaction) {
    tally.flawed();
    boolean harmless =
        switch (reaction) {
          case Reaction.Stopped _ -> false;
          case Reaction.Accepted(MachineState after, Set<Reason> _) ->
              flaw.rules().isEmpty() && after.seen().equals(node.seen());
          case Reaction.Refused(MachineState after, Set<Reason> reasons) ->
              reasons.stream().map(Reason::rule).allMatch(flaw.rules()::contains)
                  && after.seen().equals(node.seen());
        };
    if (!harmless) {
      disagree(command + " with " + flaw.words(), expected(flaw), words(reaction));
    } else if (reaction instanceof Reaction.Refused refused) {
      refused.reasons().forEach(tally::refusal);
    }
  }

  private static String expected(Flaw flaw) {
    return flaw.rules().isEmpty()
        ? "nothing left to do"
        : "no step\nrefused: " + String.join(" or ", flaw.rules());
  }

  /// Both sides have reached equal states. The successor has the one of the machine: comparing a
  /// state with itself is quick, and most commands leave it as it is.
  private void follow(
      TLCState tlcAfter, Reaction reaction, SpecCommand command, Predicate<SpecState> known) {
    if (reaction instanceof Reaction.Accepted(MachineState after, Set<Reason> _)
        && !known.test(after.seen())) {
      successors.putIfAbsent(after.seen(), node.next(after.seen(), tlcAfter, after, command));
    }
  }

  private void disagree(String asked, String spec, String machine) {
    if (disagreement.isEmpty()) {
      disagreement = Optional.of(new Disagreement(node.path(), node.seen(), asked, spec, machine));
    }
  }

  private static String words(Reaction reaction) {
    return switch (reaction) {
      case Reaction.Stopped(String why) -> "it stops: " + why;
      case Reaction.Refused(MachineState after, Set<Reason> reasons) ->
          "refused: " + Expected.words(reasons) + "\nin the state\n" + after.seen();
      case Reaction.Accepted(MachineState after, Set<Reason> verdicts) ->
          "accepted"
              + (verdicts.isEmpty() ? "" : "\nrefused: " + Expected.words(verdicts))
              + "\nin the state\n"
              + after.seen();
    };
  }

  Tally tally() {
    return tally;
  }

  Optional<Disagreement> disagreement() {
    return disagreement;
  }

  /// The states one step away that were not known.
  List<Node> successors() {
    return List.copyOf(successors.values());
  }
}
