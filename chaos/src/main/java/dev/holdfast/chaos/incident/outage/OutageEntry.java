package dev.holdfast.chaos.incident.outage;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/// The contents of a name.
sealed interface OutageEntry {

  /// Addresses of both families.
  record Addresses(List<String> addresses) implements OutageEntry {
    public Addresses {
      addresses = List.copyOf(addresses);
    }
  }

  /// Answers with the contents of another name in the same zone.
  record Alias(String target) implements OutageEntry {}

  /// The lock of a zone, a TXT record. It is taken, kept and released by replacing it.
  ///
  /// @param expiry until when the holder has it; a released lock has expired
  /// @param generation of the plan installed last; only with the fence
  record Lock(String holder, Instant expiry, OptionalLong generation) implements OutageEntry {

    boolean isFree(Instant now) {
      return !expiry.isAfter(now);
    }

    Lock taken(String by, Instant until) {
      return new Lock(by, until, generation);
    }

    Lock givenBack(Instant now) {
      return new Lock(holder, now, generation);
    }

    Lock installed(long plan) {
      return new Lock(holder, expiry, OptionalLong.of(plan));
    }
  }
}
