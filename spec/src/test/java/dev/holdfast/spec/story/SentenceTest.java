package dev.holdfast.spec.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Steps and DNS answers are told in words.
class SentenceTest {

  private final Sentence sentence =
      new Sentence(
          Map.of(
              "n", value("A"),
              "names", value("{api, login, www}"),
              "commit", value("0"),
              "isAtomic", value("TRUE"),
              "text", value("\"$1 {n} [n: x]\"")),
          state("(A :> [plan |-> 1])"),
          state("(A :> [plan |-> 2])"));

  @Test
  void aTemplateReadsTheArgumentsAndBothStates() {
    assertThat(
            sentence.of("{n} replaces plan {enactors[n].plan} by {enactors'[n].plan} at {names}"))
        .hasValue("A replaces plan 1 by 2 at api, login and www");
  }

  @Test
  void anOptionalPartNeedsItsValue() {
    assertThat(sentence.of("{n} seals an [isAtomic: atomic] plan [commit: from commit {commit}]"))
        .hasValue("A seals an atomic plan");
  }

  @Test
  void aTemplateThatNamesAnUnknownValueGivesNoSentence() {
    assertThat(sentence.of("{n} deletes plan {p}")).isEmpty();
    assertThat(sentence.of("{n} has {enactors[n].left}")).isEmpty();
  }

  @Test
  void aRecordInAnArgumentIsInParentheses() {
    assertThat(Sentence.general("A planner offers files.", Map.of("v", value("[number |-> 2]"))))
        .isEqualTo("A planner offers files (v = (number = 2))");
  }

  @Test
  void valuesStayText() {
    assertThat(sentence.of("{n} says {text}")).hasValue("A says $1 {n} [n: x]");
  }

  @Test
  void anAnswerLastsUntilItChangesAndStandsOutOnceItIsLost() {
    AnswerLane lane =
        AnswerLane.of(
                List.of(
                    value("[www |-> {}]"),
                    value("[www |-> [europe |-> {a, b}, others |-> {a, b}]]"),
                    value("[www |-> {a, b}]"),
                    value("[www |-> [europe |-> {a}, others |-> <<\"plan\", 2>>]]"),
                    value("<<>>"),
                    value("[www |-> {}]")))
            .getFirst();

    assertThat(lane.answers())
        .isEqualTo(
            Map.of(
                0, "no address",
                1, "addresses a and b",
                3, "europe: address a; others: plan 2",
                4, "no address"));
    assertThat(List.of(0, 1, 2, 3, 4, 5)).filteredOn(lane::standsOut).containsExactly(1, 3, 4, 5);
  }

  private static TraceState state(String enactors) {
    return new TraceState("Next", Map.of("enactors", value(enactors)));
  }

  private static Value value(String text) {
    return ValueParser.parse(text);
  }
}
