package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// Compares what a target holds after a write with what it has confirmed. PowerDNS with a Lua
/// policy leaves out single records of an update, and still reports success.
final class ReadBack {

  /// A server that signs its zones may transfer a change a moment after it has confirmed it.
  private static final int READS = 5;

  private static final Duration PAUSE = Duration.ofMillis(100);

  private record Mismatch(Endpoint found, String notice) {}

  private final Target target;
  private final Map<DomainName, Mismatch> mismatches = new HashMap<>();

  ReadBack(Target target) {
    this.target = target;
  }

  /// Reads the zone again, remembers the changes that it lacks, and returns it.
  TargetZone after(List<TargetChange> written, TargetZone before) {
    TargetZone held = target.refresh(before);
    for (int reads = 1; reads < READS && isBehind(held, written); reads++) {
      LockSupport.parkNanos(PAUSE.toNanos());
      held = target.refresh(held);
    }
    for (TargetChange change : written) {
      Endpoint found = held.at(change.owner());
      RecordSets sent = change.contents().orElse(found.contents());
      // A newer generation comes from another enactor, which reads its own write back.
      if (found.generation() > change.generation() || found.contents().equals(sent)) {
        mismatches.remove(change.owner());
      } else {
        mismatches.put(
            change.owner(),
            new Mismatch(
                found,
                "%s differs, although the server confirmed the update. It holds %s; the store has %s. Check the server's update policy and its log."
                    .formatted(change.owner(), found.text(), DnsRecords.text(sent))));
      }
    }
    return held;
  }

  private static boolean isBehind(TargetZone held, List<TargetChange> written) {
    return written.stream().anyMatch(it -> held.at(it.owner()).generation() < it.generation());
  }

  /// The notice for `owner`, if it is still as an incomplete write has left it.
  Optional<String> notice(DomainName owner, TargetZone held) {
    return Optional.ofNullable(mismatches.get(owner))
        .filter(it -> it.found().equals(held.at(owner)))
        .map(Mismatch::notice);
  }
}
