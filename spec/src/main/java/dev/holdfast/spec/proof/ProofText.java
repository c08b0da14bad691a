package dev.holdfast.spec.proof;

import dev.holdfast.spec.proof.Proof.Gap;
import dev.holdfast.spec.proof.Proof.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints a [Proof]: a table of the actions, a table of the properties, and each gap with its line.
public final class ProofText {

  private static final String PROVED = "proved";
  private static final String NOT_PROVED = "NOT PROVED";

  private final Proof proof;

  private ProofText(Proof proof) {
    this.proof = proof;
  }

  /// @param tlcCommand checks the same model with TLC
  public static String of(Proof proof, String tlcCommand) {
    ProofText text = new ProofText(proof);
    String ending = proof.isComplete() ? text.extent() : text.gaps() + advice(proof, tlcCommand);
    return String.join("\n", text.actions(), text.properties(), ending);
  }

  private String actions() {
    List<List<String>> rows = new ArrayList<>();
    for (String action : proof.actions()) {
      List<Gap> gaps =
          proof.gaps().stream().filter(gap -> gap.action().equals(Optional.of(action))).toList();
      String findings =
          gaps.stream()
              .map(gap -> sentence("It", 1, gap) + ".")
              .distinct()
              .collect(Collectors.joining(" "));
      rows.add(
          gaps.isEmpty()
              ? List.of(action, PROVED, shown(action))
              : List.of(action, NOT_PROVED, findings));
    }
    return table(List.of("action", "result", "what Z3 has found"), rows);
  }

  private static String shown(String action) {
    return action.equals(Proof.INIT)
        ? "There is an initial state, and each one satisfies the invariants."
        : "It can happen, and keeps all properties in every state that satisfies %s."
            .formatted(Theorem.INVARIANT);
  }

  private String properties() {
    List<List<String>> rows = new ArrayList<>();
    for (Proof.Property property : proof.properties()) {
      String name = property.name();
      String firstSentence = property.comment().split("(?<=\\.) ", 2)[0];
      rows.add(List.of(name, proof.proves(name) ? PROVED : NOT_PROVED, firstSentence));
    }
    for (String name : proof.liveness()) {
      rows.add(List.of(name, "left out", "Only TLC checks liveness, within its bounds."));
    }
    return table(List.of("property", "result", "what it says"), rows);
  }

  private String extent() {
    Proof.Extent extent = proof.extent();
    List<String> sizes = new ArrayList<>();
    if (!extent.anySets().isEmpty()) {
      sizes.add(named("any set", extent.anySets()));
    }
    if (!extent.anyNumbers().isEmpty()) {
      sizes.add(named("any natural number", extent.anyNumbers()));
    }
    String text =
        "The proof is complete%s.\n"
            .formatted(sizes.isEmpty() ? "" : " for " + String.join(", and ", sizes));
    if (!extent.bounds().isEmpty()) {
      text +=
          "The proof leaves out %s and the other limits of TLC's search.\n"
              .formatted(listed(extent.bounds()));
    }
    if (!extent.fixed().isEmpty()) {
      text += "The proof holds only with %s.\n".formatted(listed(extent.fixed()));
    }
    if (!extent.assumptions().isEmpty()) {
      text +=
          "The proof assumes:\n"
              + extent.assumptions().stream()
                  .map(it -> it.text().indent(4))
                  .collect(Collectors.joining());
    }
    return text;
  }

  /// Actions with the same gap share a paragraph.
  private String gaps() {
    Map<Gap, List<String>> actions = new LinkedHashMap<>();
    for (Gap gap : proof.gaps()) {
      Gap common =
          new Gap(gap.kind(), Optional.empty(), gap.property(), gap.excerpt(), gap.isRefuted());
      actions
          .computeIfAbsent(common, _ -> new ArrayList<>())
          .addAll(gap.action().stream().toList());
    }
    StringBuilder text = new StringBuilder();
    actions.forEach((gap, names) -> {
      String subject = names.isEmpty() ? gap.property().orElse("The module") : listed(names);
      Excerpt excerpt = gap.excerpt();
      text.append(sentence(subject, Math.max(1, names.size()), gap))
          .append(" (%s.tla, line %d):\n".formatted(excerpt.module(), excerpt.line()))
          .append(excerpt.text().indent(4))
          .append('\n');
    });
    return text.toString();
  }

  /// @param count of the things that the subject names
  private static String sentence(String subject, int count, Gap gap) {
    boolean isOne = count == 1;
    String property = gap.property().orElse("");
    String predicate =
        switch (gap.kind()) {
          case BROKEN -> (gap.isRefuted() ? isOne ? "breaks " : "break " : "may break ") + property;
          case OUTSIDE_DOMAIN -> "may apply a function outside its domain";
          case VACUOUS -> gap.isRefuted() ? "can never happen" : "may never happen";
        };
    return subject + " " + predicate + (gap.isRefuted() ? "" : ", and Z3 gave up on that question");
  }

  private static String advice(Proof proof, String tlcCommand) {
    if (proof.gaps().stream().allMatch(gap -> gap.kind() == Kind.VACUOUS)) {
      return """
      The proof has failed, because anything can be proved of a step that never happens.
      Look for a guard or an ASSUME that is never true. TLC names the actions that it never takes:
          %s
      """
          .formatted(tlcCommand);
    }
    String resting =
        proof.proves(Theorem.INVARIANT)
            ? "The proof has failed."
            : "The proof has failed. All properties rest on %s, so none is proved."
                .formatted(Theorem.INVARIANT);
    return """
    %s
    Let TLC look for a run that breaks a property, and open the file in a browser:
        %s --html counterexample.html
    If TLC finds none, its bounds may be too small, or %s may allow a state that no run reaches.
    """
        .formatted(resting, tlcCommand, Theorem.INVARIANT);
  }

  private static String table(List<String> heading, List<List<String>> body) {
    List<List<String>> rows = Stream.concat(Stream.of(heading), body.stream()).toList();
    String format = "%-" + width(rows, 0) + "s  %-" + width(rows, 1) + "s  %s";
    return rows.stream()
        .map(row -> format.formatted(row.toArray()).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  private static int width(List<List<String>> rows, int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow();
  }

  private static String named(String noun, List<String> names) {
    return noun + (names.size() == 1 ? " " : "s ") + listed(names);
  }

  private static String listed(List<String> names) {
    String others = String.join(", ", names.subList(0, names.size() - 1));
    return others.isEmpty() ? names.getLast() : others + " and " + names.getLast();
  }
}
