package dev.holdfast.cli.explain;

import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainedFact;
import dev.holdfast.v1.ExplainedName;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// An explanation as text: the result, a paragraph for each name, and the next steps.
final class ExplanationText {

  private static final int COLUMNS = 120;

  /// A quoted command counts as one word, so that it can be copied from one line.
  private static final Pattern WORD = Pattern.compile("'holdfast [^']*'\\S*|\\S+");

  private ExplanationText() {}

  static String of(ExplainResponse response) {
    List<String> lines = new ArrayList<>(wrapped("", response.getSummary()));
    response.getWarningsList().forEach(it -> lines.addAll(wrapped("Warning: ", it)));
    for (ExplainedName name : response.getNamesList()) {
      lines.add("");
      lines.add(name.getName());
      for (ExplainedFact fact : name.getFactsList()) {
        lines.addAll(
            wrapped(
                "%s %-12s ".formatted(fact.getTrouble() ? "!" : " ", fact.getKind()),
                fact.getText()));
      }
    }
    if (response.getOtherTypesCount() + response.getNextStepsCount() > 0) {
      lines.add("");
    }
    if (response.getOtherTypesCount() > 0) {
      lines.addAll(wrapped("Other types: ", String.join(", ", response.getOtherTypesList())));
    }
    response.getNextStepsList().forEach(it -> lines.addAll(wrapped("Next: ", it)));
    return String.join("\n", lines);
  }

  private static List<String> wrapped(String label, String text) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(label);
    for (String word : WORD.matcher(text).results().map(it -> it.group()).toList()) {
      if (line.length() > label.length() && line.length() + word.length() > COLUMNS) {
        lines.add(line.toString().stripTrailing());
        line = new StringBuilder(" ".repeat(label.length()));
      }
      line.append(word).append(' ');
    }
    lines.add(line.toString().stripTrailing());
    return lines;
  }
}
