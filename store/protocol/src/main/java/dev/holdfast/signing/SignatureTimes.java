package dev.holdfast.signing;

import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;

/// When the signatures of a zone begin and end. They follow from the log and from no node's clock,
/// so all nodes make the same ones.
///
/// Time is divided into periods, and names into groups. With each period one group gets new
/// signatures, so that every signature has five sevenths of its validity left when it is replaced.
///
/// @param period counted from 1970
public record SignatureTimes(Duration validity, long period) {

  private static final int GROUP_BITS = 4;
  private static final int GROUPS = 1 << GROUP_BITS;
  private static final int PERIODS_PER_VALIDITY = 56;

  /// Signatures begin so much earlier, for resolvers whose clocks are behind.
  private static final Duration BACKDATED = Duration.ofDays(1);

  /// Clocks of resolvers are behind by less.
  private static final Duration CLOCK_ERROR = Duration.ofHours(1);

  public static SignatureTimes at(Duration validity, Instant time) {
    return new SignatureTimes(validity, time.getEpochSecond() / periodSeconds(validity));
  }

  /// The time from which first signatures count. The store's time goes on when all clocks are set
  /// back, but may itself be ahead. So it counts only as far as the signatures are valid at
  /// `timeOfDay` too.
  public static Instant firstTime(Instant storeTime, Instant timeOfDay) {
    Instant latest = latestValidAt(timeOfDay);
    if (storeTime.isAfter(latest)) {
      return latest;
    }
    return storeTime.isAfter(timeOfDay) ? storeTime : timeOfDay;
  }

  /// The latest time from which signatures may count, if resolvers are to accept them at `time`.
  private static Instant latestValidAt(Instant time) {
    return time.plus(BACKDATED).minus(CLOCK_ERROR);
  }

  private static long periodSeconds(Duration validity) {
    return validity.toSeconds() / PERIODS_PER_VALIDITY;
  }

  /// These times at a later moment. They go back only as far as needed to be valid at `time`: the
  /// clocks may have been ahead before, or may be behind now.
  SignatureTimes renewedAt(Instant time) {
    long latest = at(validity, latestValidAt(time)).period;
    return new SignatureTimes(validity, Math.clamp(period, at(validity, time).period, latest));
  }

  public Instant inception(DomainName owner) {
    return start(renewal(owner)).minus(BACKDATED);
  }

  public Instant expiration(DomainName owner) {
    return start(renewal(owner)).plus(validity);
  }

  /// When the newest signatures begin.
  public Instant lastInception() {
    return start(period).minus(BACKDATED);
  }

  /// When the oldest signatures end, unless they are renewed.
  public Instant firstExpiration() {
    return start(period - GROUPS + 1).plus(validity);
  }

  /// How long every signature is still valid when it is sent, as long as a leader renews them.
  public Duration shortestLife() {
    return validity.minusSeconds(GROUPS * periodSeconds(validity));
  }

  /// When a node that gets no renewal stops answering: a fourteenth of the validity earlier, for
  /// resolvers whose clocks are ahead.
  public Instant lastAnswer() {
    return firstExpiration().minus(validity.dividedBy(14));
  }

  /// The last period in which the signatures at `owner` were renewed.
  public long renewal(DomainName owner) {
    int group = owner.hashCode() * 0x9e37_79b9 >>> Integer.SIZE - GROUP_BITS;
    return period - Math.floorMod(period - group, GROUPS);
  }

  private Instant start(long number) {
    return Instant.ofEpochSecond(number * periodSeconds(validity));
  }
}
