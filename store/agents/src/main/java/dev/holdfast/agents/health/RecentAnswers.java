package dev.holdfast.agents.health;

import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.Rdata;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// The last answers to one lookup of an ALIAS. Many targets answer with a part of their addresses,
/// and with another part next time. Publishing each part would make a plan of each lookup.
final class RecentAnswers {

  /// An address stays until so many answers in a row have lacked it.
  static final int KEPT = 3;

  static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

  private final Deque<TargetResolver.Answer> answers = new ArrayDeque<>();
  private boolean hasFailed;

  void add(TargetResolver.Answer answer) {
    hasFailed = false;
    if (answer.isFromStore()) {
      // The store does not rotate, and an address that has left it may have failed its check.
      answers.clear();
    } else if (answers.size() == KEPT) {
      answers.removeFirst();
    }
    answers.addLast(answer);
  }

  /// @param isDown whether so many lookups have failed that the earlier answers are out of date
  void addFailure(boolean isDown) {
    hasFailed = true;
    if (isDown) {
      answers.clear();
    }
  }

  /// The addresses of these answers, sorted. There is no list while it is uncertain whether the
  /// target has addresses of this family.
  Optional<List<Rdata>> addresses() {
    List<Rdata> all =
        answers.stream()
            .flatMap(answer -> answer.addresses().stream())
            .distinct()
            .sorted()
            .toList();
    boolean isCertain =
        !all.isEmpty()
            || answers.size() == KEPT
            || answers.stream().anyMatch(TargetResolver.Answer::isFromStore);
    return isCertain ? Optional.of(all) : Optional.empty();
  }

  Duration untilNext(Duration least) {
    if (hasFailed || addresses().isEmpty()) {
      return least;
    }
    Duration ttl = answers.getLast().ttl();
    Duration pause = ttl.compareTo(LONGEST_PAUSE) < 0 ? ttl : LONGEST_PAUSE;
    return pause.compareTo(least) > 0 ? pause : least;
  }

  /// A number that a report can hold as a weight, and that is never 0.
  static int checksum(List<Rdata> addresses) {
    CRC32C sum = new CRC32C();
    addresses.forEach(address -> sum.update(address.toBytes()));
    return 1 + (int) (sum.getValue() % Limits.WEIGHT);
  }
}
