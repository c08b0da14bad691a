package dev.holdfast.spec.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.CheckRun;
import dev.holdfast.spec.Model;
import dev.holdfast.spec.SharedTlc;
import dev.holdfast.spec.TlcResult;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The arguments, the actors and the place of a breach are found in a module that Holdfast has
/// never seen, in which TLC itself names every step `Next`.
@Tag("thorough")
class OwnModelIT {

  private static final String MODULE =
      """
      ---- MODULE Pool ----
      EXTENDS Integers
      CONSTANTS Names, Addresses, Planners
      VARIABLES answer, dead, note

      \\* A planner adds an address. It has checked nothing.
      Add(by, name, address) == answer' = [answer EXCEPT ![name] = @ \\cup {address}] /\\ UNCHANGED dead
      (* A backend dies. *)
      Die == \\E address \\in Addresses \\ dead : dead' = dead \\cup {address} /\\ UNCHANGED answer
      Clear(count, name) == answer' = [answer EXCEPT ![name] = {}] /\\ UNCHANGED dead

      Init == answer = [name \\in Names |-> {}] /\\ dead = {} /\\ note = "say \\"<b>\\""
      Next ==
          /\\ UNCHANGED note
          /\\ \\/ \\E p \\in Planners, n \\in Names : \\E a \\in Addresses \\ answer[n] : Add(p, n, a)
             \\/ Die
             \\/ \\E n \\in {m \\in Names : answer[m] # {}} : Clear(1, n)
      Spec == Init /\\ [][Next]_<<answer, dead, note>> /\\ WF_answer(Next)

      (* DNS must not return the dead address b. *)
      NoDead == \\A name \\in Names \\ {"api"} : answer[name] \\cap (dead \\ {"a"}) = {}
      Keeps == [][\\A name \\in Names : answer[name] # {} => answer'[name] # {}]_answer
      Settles == \\A name \\in Names \\ {"api"} : <>[](answer[name] = {})
      Answers == \\A name \\in Names : answer[name] # {}
      ====
      """;

  @Test
  void namesArgumentsFromRangesThatAreVariablesAndTheAddressThatBreaksAnInvariant()
      throws Exception {
    CounterexampleText.Found found = find("INVARIANT NoDead");

    assertThat(found.text())
        .isEqualTo(
            """
            Pool: These steps break a property.

              1. Add(by = 1, name = www, address = b). A planner adds an address.
                   answer.www {} → {b}
              2. Die(address = b). A backend dies.
                   dead {} → {b}

            Broken: NoDead. DNS must not return the dead address b.
            The property breaks at the name www and the address b. NoDead is defined in Pool.tla, line 21.
            """);
    assertThat(found.story().ending().quote()).startsWith("NoDead == \\A name").hasLineCount(1);
    assertThat(found.story().ending().places())
        .containsExactlyInAnyOrder(new Place("answer", "www"), new Place("dead", ""));
  }

  @Test
  void anActionWithoutATemplateIsToldByItsComment() throws Exception {
    Story story = find("INVARIANT NoDead").story();

    assertThat(story.steps().getLast().sentence()).isEqualTo("A backend dies (address = b)");
    assertThat(story.answers()).isEmpty();
  }

  @Test
  void aNumberIsAPlannerOnlyIfItWasChosenFromThePlanners() throws Exception {
    Story story = find("PROPERTY Keeps").story();

    assertThat(story.steps()).extracting(Step::actor).containsExactly("planner 1", "Clear");
    assertThat(story.steps().getLast().call()).isEqualTo("Clear(count = 1, name = api)");
    assertThat(story.ending().headline())
        .isEqualTo("Keeps is broken at the name api and the address a.");
  }

  @Test
  void theLastStepOfALoopLeadsBackToTheStateBeforeItsFirst() throws Exception {
    Story story = find("PROPERTY Settles").story();
    int first = story.ending().repeatsFrom().orElseThrow();

    assertThat(state(story, story.steps().size())).isEqualTo(state(story, first - 1));
    assertThat(story.steps()).extracting(Step::action).doesNotContain("Next");
    assertThat(story.ending().headline()).startsWith("Settles is broken at the name www");
  }

  @Test
  void anInitialStateIsACounterexampleWithoutSteps() throws Exception {
    CounterexampleText.Found found = find("INVARIANT Answers");

    assertThat(found.text()).contains("answer.api {}", "note say \"<b>\"", "at the name api.");
    assertThat(StoryPage.of(found.story())).contains("Answers is broken").doesNotContain("<b>");
  }

  private static Map<Place, Value> state(Story story, int steps) {
    Map<Place, Value> state = new HashMap<>(story.start());
    story.steps().stream()
        .limit(steps)
        .flatMap(step -> step.changes().stream())
        .forEach(change -> state.put(change.place(), change.after()));
    return state;
  }

  private static CounterexampleText.Found find(String property) throws InterruptedException {
    String configuration =
        """
        SPECIFICATION Spec CHECK_DEADLOCK FALSE
        CONSTANTS Names = {"api", "www"} Addresses = {"a", "b"} Planners = {1}
        """;
    Model model =
        new Model("Pool", configuration + property, Map.of("Pool", MODULE.replace("\n", "\r\n")));
    CheckRun.Outcome outcome = SharedTlc.run(model);
    assertThat(outcome.found()).as("%s", outcome.report()).isInstanceOf(TlcResult.Broke.class);
    return CounterexampleFinder.describe(
        model, ((TlcResult.Broke) outcome.found()).breach(), outcome.report());
  }
}
