package dev.holdfast.spec.replay;

import java.util.List;
import java.util.Optional;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.ITool;
import tlc2.util.Context;

/// What DNS answers in each state of a counterexample. The variables do not always show that, so a
/// module says it in the definition `DnsAnswers`, which TLC evaluates.
public final class DnsAnswers {

  private static final String DEFINITION = "DnsAnswers";

  private DnsAnswers() {}

  /// The line of output about one state; empty if the module has no such definition.
  static Optional<String> line(ITool tool, Behaviour behaviour, int position) {
    OpDefNode definition = tool.getRootModule().getOpDef(DEFINITION);
    if (definition == null || definition.getArity() > 0) {
      return Optional.empty();
    }
    Formula answers = Formula.of(tool, definition.getBody(), Context.Empty);
    return Optional.of(mark(position) + answers.value(behaviour.at(position)));
  }

  /// Finds the value of a [#line] in TLC's output, as TLC prints values.
  ///
  /// @param position of the state, counted from 0
  public static Optional<String> find(List<String> output, int position) {
    return output.stream()
        .filter(line -> line.startsWith(mark(position)))
        .map(line -> line.substring(mark(position).length()))
        .findFirst();
  }

  private static String mark(int position) {
    return "answered\t" + position + "\t";
  }
}
