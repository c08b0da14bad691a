package dev.holdfast.dns.responder;

import java.util.concurrent.ThreadLocalRandom;

/// Random numbers, for the choice and order of addresses and for the rate limit.
@FunctionalInterface
public interface RandomSource {

  RandomSource RANDOM = bound -> ThreadLocalRandom.current().nextLong(bound);

  /// A uniformly distributed number from 0 to less than `bound`. Called by several threads at once.
  long below(long bound);
}
