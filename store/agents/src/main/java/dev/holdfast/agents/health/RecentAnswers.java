package dev.holdfast.agents.health;

import dev.holdfast.record.Rdata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The last answers to one lookup of an ALIAS. Each answer replaces the one before it, and the
/// lookup is repeated when its TTL ends. So an address that the target has dropped expires with its
/// TTL.
final class RecentAnswers {
  /// A family is given up only after so many answers in a row have lacked it.
  private static final int EMPTY_ANSWERS = 3;

  static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  private Optional<TargetResolver.Answer> last = Optional.empty();
  private int emptyInARow;
  private boolean hasFailed;

  void add(TargetResolver.Answer answer) {
    hasFailed = false;
    last = Optional.of(answer);
    emptyInARow = answer.addresses().isEmpty() ? emptyInARow + 1 : 0;
  }

  /// @param isDown whether so many lookups have failed that the earlier answers are out of date
  void addFailure(boolean isDown) {
    hasFailed = true;
    if (isDown) {
      last = Optional.empty();
      emptyInARow = 0;
    }
  }

  /// The addresses of the last answer, sorted. There is no list while it is uncertain whether the
  /// target has addresses of this family.
  Optional<List<Rdata>> addresses() {
    return last.filter(it -> emptyInARow == 0 || emptyInARow >= EMPTY_ANSWERS || it.isFromStore())
        .map(it -> it.addresses().stream().sorted().toList());
  }

  Duration untilNext(Duration least) {
    if (hasFailed || addresses().isEmpty()) {
      return least;
    }
    Duration ttl = last.orElseThrow().ttl();
    Duration pause = ttl.compareTo(MAX_PAUSE) < 0 ? ttl : MAX_PAUSE;
    return pause.compareTo(least) > 0 ? pause : least;
  }
}
