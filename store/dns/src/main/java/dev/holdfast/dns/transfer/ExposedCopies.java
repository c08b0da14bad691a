package dev.holdfast.dns.transfer;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the outside secondaries that had a zone before a reload made it private.
///
/// Such a secondary gets no further NOTIFY or transfer, but answers with its last copy until that
/// expires. The leader asks it for the SOA until it responds without one. The query has nothing but
/// the zone's name, which the secondary knows already. A secondary that was never notified of the
/// zone is never asked, so a restart forgets the watched copies. Every node notes them at its own
/// reload, so a change of leader does not.
///
/// These copies are kept apart from those of [SecondaryNotifier], because no alert and no DNSSEC
/// step may wait for them to become current.
public final class ExposedCopies implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ExposedCopies.class);

  /// Each copy is asked for once in this time, unless that takes more than ten queries a second.
  private static final Duration ROUND = Duration.ofSeconds(5);

  private static final Duration MIN_PAUSE = Duration.ofMillis(100);

  /// A secondary stays listed for so long without a response, because datagrams get lost.
  private static final Duration SILENCE = Duration.ofMinutes(1);

  private record Key(DomainName zone, InetSocketAddress address) {}

  private static final class Copy {
    final long privateSinceNanos = System.nanoTime();
    long answeredNanos = privateSinceNanos;
    Optional<Serial> serial = Optional.empty();

    /// A secondary may refuse queries from other addresses, which would look as if it had no copy.
    final Optional<InetAddress> source;

    Copy(Optional<InetAddress> source) {
      this.source = source;
    }
  }

  private final Supplier<Zones> zones;
  private final BooleanSupplier active;
  private final SecondaryClient client;
  private final Thread thread;

  /// The copy that is asked for next comes first.
  private final SequencedMap<Key, Copy> copies = new LinkedHashMap<>();

  private Function<DomainName, List<SecondaryAddress>> notified = _ -> List.of();
  private volatile boolean closed;

  /// @param active whether this node is the one that asks
  public ExposedCopies(Supplier<Zones> zones, BooleanSupplier active, SecondaryClient client) {
    this.zones = zones;
    this.active = active;
    this.client = client;
    this.thread =
        RepeatedWork.thread(
            "watching copies of private zones",
            () -> !closed,
            () -> LockSupport.parkNanos(askNext().toNanos()));
  }

  /// Takes the first or a changed configuration. A secondary that leaves the configuration in the
  /// same reload is watched too, because that does not remove its copy.
  ///
  /// @param nowNotified the secondaries that this configuration lets the leader notify of a zone
  public synchronized void reconfigure(
      PrivateZones privateZones, Function<DomainName, List<SecondaryAddress>> nowNotified) {
    for (DomainName apex : privateZones.apexes()) {
      if (zones.get().find(apex).isPresent()) {
        notified
            .apply(apex)
            .forEach(it -> copies.putIfAbsent(new Key(apex, it.address()), new Copy(it.source())));
      }
    }
    copies
        .keySet()
        .removeIf(it ->
            it.address().isUnresolved()
                || !privateZones.hides(it.zone(), it.address().getAddress()));
    notified = nowNotified;
    if (!copies.isEmpty() && thread.getState() == Thread.State.NEW) {
      thread.start();
    }
  }

  /// Returns the pause until the next query.
  private synchronized Duration askNext() {
    if (copies.isEmpty() || !active.getAsBoolean()) {
      return Duration.ofSeconds(1);
    }
    Duration pause = ROUND.dividedBy(copies.size());
    Map.Entry<Key, Copy> next = copies.pollFirstEntry();
    Key key = next.getKey();
    zones
        .get()
        .find(key.zone())
        .ifPresent(zone -> {
          copies.putLast(key, next.getValue());
          client
              .soa(
                  zone,
                  new SecondaryAddress(key.address(), Optional.empty(), next.getValue().source))
              .whenComplete((soa, failure) -> answered(key, zone, soa, failure));
        });
    return pause.compareTo(MIN_PAUSE) < 0 ? MIN_PAUSE : pause;
  }

  private synchronized void answered(
      Key key, Zone zone, SecondaryClient.AnsweredSoa soa, Throwable failure) {
    Copy copy = copies.get(key);
    if (copy == null) {
      return;
    }
    if (failure == null) {
      if (copy.serial.isEmpty()) {
        log.warn(
            "Secondary {} still answers for the private zone {}, and is outside its networks. Remove the zone from that secondary.",
            key.address(),
            key.zone());
      }
      copy.serial = Optional.of(soa.serial());
      copy.answeredNanos = System.nanoTime();
      return;
    }
    // A secondary that is down, or is still loading its zones, may come back with its copy.
    boolean mayReturn = SecondaryClient.isSilence(failure) || SecondaryClient.lacksCopy(failure);
    if (!mayReturn || since(copy.answeredNanos).toSeconds() > zone.soa().expireSeconds()) {
      copies.remove(key);
    } else if (SecondaryClient.lacksCopy(failure)
        || since(copy.answeredNanos).compareTo(SILENCE) > 0) {
      copy.serial = Optional.empty();
    }
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  /// The secondaries that answer for a zone that is hidden from them; none while this node is not
  /// the one that asks.
  public synchronized List<Secondary> secondaries() {
    Zones now = zones.get();
    return copies.entrySet().stream()
        .filter(it -> active.getAsBoolean() && it.getValue().serial.isPresent())
        .flatMap(it ->
            now.find(it.getKey().zone()).stream()
                .map(zone ->
                    new Secondary(
                        zone.name(),
                        it.getKey().address(),
                        zone.serial(),
                        it.getValue().serial,
                        Secondary.State.EXPOSED,
                        since(it.getValue().privateSinceNanos),
                        "",
                        Optional.empty())))
        .toList();
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
