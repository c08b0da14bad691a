package dev.holdfast.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A backend is down if most callers report that. A caller's vote is that of most of its planners.
class VotesTest {

  @ParameterizedTest
  @CsvSource({
    // the planners of each caller (U for up, D for down), down, disputed, reports to change
    "U, false, false, 1",
    "D, true, false, 1",
    "U D, false, true, 1",
    "U U, false, false, 2",
    "D D U, true, true, 1",
    "D D D, true, false, 2",
    "DDD U U, false, true, 1",
    "DDD DDDDD U, true, true, 2",
    "UUUD, false, true, 2"
  })
  void countsEachCallerOnce(String planners, boolean down, boolean disputed, int toChange) {
    SortedMap<String, CheckResult> results = new TreeMap<>();
    String[] callers = planners.split(" ");
    for (int caller = 0; caller < callers.length; caller++) {
      for (char result : callers[caller].toCharArray()) {
        results.put(
            new Reporter("planner-" + results.size(), "caller-" + caller).key(),
            new CheckResult(
                result == 'D' ? "timeout" : "", 0, List.of(), Instant.EPOCH, Optional.empty()));
      }
    }
    Votes votes = new Votes(results);

    assertThat(votes.isDown()).isEqualTo(down);
    assertThat(votes.isDisputed()).isEqualTo(disputed);
    assertThat(votes.reportsToChange()).isEqualTo(toChange);
  }
}
