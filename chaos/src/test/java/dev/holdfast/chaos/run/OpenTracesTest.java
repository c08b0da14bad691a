package dev.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class OpenTracesTest {

  private static final List<String> VOTERS = List.of("a", "b2");

  private static String progress(long last) {
    return """
    {"record":"progress","at":"2026-01-01T00:00:00Z","last_term":4,"last":%d,"committed":%d}\
    """
        .formatted(last, last - 1);
  }

  private static String vote(long term) {
    return "{\"record\":\"vote\",\"term\":%d}".formatted(term);
  }

  @Test
  void anExcerptBeginsWithTheLogThatTheOldTermHasLeft() {
    List<String> lines = List.of(progress(7), vote(4), progress(9), vote(5), progress(11));

    assertThat(OpenTraces.excerpt(lines, "a", VOTERS, 4))
        .containsExactly(
            """
            {"record":"start","at":"2026-01-01T00:00:00Z","format":1,"node":"a","term":4,"vote":"",\
            "log":[{"term":4,"index":9}],"applied":8,"voters":["a","b2"],"learners":[]}\
            """,
            vote(5),
            progress(11));
  }

  @Test
  void aTraceWithoutTheChangeOfTermIsAFailure() {
    for (List<String> lines :
        List.of(List.of(progress(7), vote(4)), List.of(vote(5), progress(7), vote(6)))) {
      assertThatThrownBy(() -> OpenTraces.excerpt(lines, "a", VOTERS, 4))
          .hasMessage("the trace of node a does not show the end of term 4");
    }
  }
}
