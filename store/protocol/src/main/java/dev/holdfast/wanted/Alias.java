package dev.holdfast.wanted;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;

/// One family of an ALIAS: the name answers with the addresses of `target`.
///
/// @param type A or AAAA
public record Alias(RecordType type, int ttlSeconds, DomainName target) {
  public Alias {
    if (!type.isAddress() || ttlSeconds < 0 || target.isOuterSide()) {
      throw new InvalidRecordException(
          "an ALIAS has the type A or AAAA, a TTL that is not negative, and a plain name as its target");
    }
  }

  /// The lookup that planners report. It counts only if the target leads out of the store.
  public HealthCheck lookup() {
    return new HealthCheck(
        new HealthCheck.Target.Lookup(target, type), HealthCheck.Options.OF_LOOKUPS);
  }
}
