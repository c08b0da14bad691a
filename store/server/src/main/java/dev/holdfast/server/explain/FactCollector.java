package dev.holdfast.server.explain;

import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.v1.ExplainedFact;
import dev.holdfast.v1.ExplainedName;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Collects the facts about one name of a route, and the next steps that follow from them.
final class FactCollector {

  /// The kinds of `ExplainedFact`, in the order in which they are shown.
  enum Kind {
    PRIVATE,
    WILDCARD,
    CNAME,
    DNAME,
    DELEGATION,
    NO_SUCH_NAME,
    NO_RECORDS,
    OUTSIDE,
    HIDDEN,
    LOOP,
    STATIC,
    ALIAS,
    RULE,
    POOL,
    WEIGHTS,
    STEP,
    CHECK,
    DRAIN,
    WAITS,
    GUARD,
    FREEZE,
    STAGE,
    ABORT,
    REJECTED,
    BY_HAND,
    FILES,
    FAIL_OVER,
    LAST_EDIT;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// Further facts of one kind are only counted, so that an explanation fits on a screen.
  private static final int MAX_PER_KIND = 6;

  private final ExplainedName.Builder message = ExplainedName.newBuilder();
  private final Map<Kind, Set<ExplainedFact>> facts = new TreeMap<>();
  private final Set<String> nextSteps;

  /// @param nextSteps receives the steps; all names of a route share it
  FactCollector(DomainName name, Set<String> nextSteps) {
    this.nextSteps = nextSteps;
    message.setName(name.toString());
  }

  void fact(Kind kind, String text) {
    add(kind, text, false);
  }

  void trouble(Kind kind, String text) {
    add(kind, text, true);
  }

  void add(Kind kind, String text, boolean isTrouble) {
    facts.computeIfAbsent(kind, _ -> new LinkedHashSet<>()).add(fact(kind, text, isTrouble));
  }

  private static ExplainedFact fact(Kind kind, String text, boolean isTrouble) {
    return ExplainedFact.newBuilder()
        .setKind(kind.text())
        .setText(Phrases.sentence(text))
        .setTrouble(isTrouble)
        .build();
  }

  void next(String step) {
    if (!step.isEmpty()) {
      nextSteps.add(Phrases.sentence(step));
    }
  }

  /// The fields beside the facts.
  ExplainedName.Builder message() {
    return message;
  }

  ExplainedName build() {
    ExplainedName.Builder whole = message.clone();
    facts.forEach((kind, all) -> {
      all.stream().limit(MAX_PER_KIND).forEach(whole::addFacts);
      if (all.size() > MAX_PER_KIND) {
        whole.addFacts(
            fact(
                kind,
                "Only the first %d of %d are shown".formatted(MAX_PER_KIND, all.size()),
                false));
      }
    });
    return whole.build();
  }
}
