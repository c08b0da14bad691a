package dev.holdfast.server.update;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.dns.review.Check;
import dev.holdfast.v1.RecordWarning;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the warnings of the record checks, because the response to an update has no place for them.
final class UpdateWarnings {

  private static final Logger log = LoggerFactory.getLogger(UpdateWarnings.class);

  private static final int LINES_PER_MINUTE = 10;

  /// [LostAddresses] reports the first, and an update always states its TTL.
  private static final Set<String> LEFT_OUT = Set.of(Check.LOST_WILDCARD.id(), Check.ZERO_TTL.id());

  private final LogLimit lines =
      LogLimit.of(LINES_PER_MINUTE, Duration.ofMinutes(1), InstantSource.system());

  void log(List<RecordWarning> warnings, String caller) {
    for (RecordWarning warning : warnings) {
      if (!LEFT_OUT.contains(warning.getCheck())) {
        lines.log(leftOut ->
            log.warn(
                "A DNS UPDATE by {} was applied with a warning of the check {}. {}{}",
                caller,
                warning.getCheck(),
                warning.getText(),
                leftOut));
      }
    }
  }
}
