package dev.holdfast.server.update;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.review.ShadowedName;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.LostAddress;
import dev.holdfast.wanted.Wanted;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs and remembers the names from which updates at this node have taken a wildcard's address.
public final class LostAddresses {

  private static final Logger log = LoggerFactory.getLogger(LostAddresses.class);

  private static final int MAX_NAMES = 256;

  private record Loss(ShadowedName shadowed, String caller, Instant at, long revision) {

    /// A state from before the update cannot show that.
    boolean hasEndedIn(State state) {
      return state.revision() >= revision && !shadowed.holdsIn(state.zones());
    }

    LostAddress message() {
      return LostAddress.newBuilder()
          .setName(shadowed.name().toString())
          .setWildcard(shadowed.wildcard().toString())
          .setCause(shadowed.cause().toString())
          .setDescription(shadowed.text(_ -> true))
          .setCaller(caller)
          .setTime(TimeMessages.message(at))
          .build();
    }
  }

  private final InstantSource clock;
  private final LogLimit lines = LogLimit.perSecond(System::nanoTime);
  private final SequencedMap<DomainName, Loss> oldestFirst = new LinkedHashMap<>();

  LostAddresses(InstantSource clock) {
    this.clock = clock;
  }

  /// Examines an update that was evaluated in `before` and applied at `revision`.
  void examine(State before, Map<DomainName, RecordSets> changed, String caller, long revision) {
    Function<DomainName, Wanted> after =
        name ->
            changed.containsKey(name)
                ? Wanted.of(changed.get(name))
                : before.zones().at(name).wanted();
    List<Loss> losses =
        ShadowedName.byChange(before.zones(), after, changed.keySet()).stream()
            .map(shadowed -> new Loss(shadowed, caller, clock.instant(), revision))
            .toList();
    if (!losses.isEmpty()) {
      losses.forEach(this::log);
      remember(losses, before);
    }
  }

  private void log(Loss loss) {
    lines.log(leftOut ->
        log.warn(
            "After a DNS UPDATE by {}, {}{}",
            loss.caller(),
            loss.shadowed().text(_ -> true),
            leftOut));
  }

  private synchronized void remember(List<Loss> losses, State state) {
    losses.forEach(loss -> oldestFirst.putLast(loss.shadowed().name(), loss));
    if (oldestFirst.size() > MAX_NAMES) {
      forgetEnded(state);
    }
    while (oldestFirst.size() > MAX_NAMES) {
      oldestFirst.pollFirstEntry();
    }
  }

  private void forgetEnded(State state) {
    oldestFirst.values().removeIf(loss -> loss.hasEndedIn(state));
  }

  /// The names that still have no address in `state`.
  synchronized List<LostAddress> lasting(State state) {
    forgetEnded(state);
    return oldestFirst.values().stream().map(Loss::message).toList();
  }
}
