package dev.holdfast.dns.transfer;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// Sends NOTIFY (RFC 1996) to the secondaries of each zone that changes, and asks them for their
/// serials until they have the current one.
///
/// There is one entry for each zone and secondary, so changes merge while a message waits. NOTIFY
/// is repeated with growing pauses.
public final class SecondaryNotifier implements AutoCloseable {

  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /// The interval while there are no secondaries, which saves CPU time.
  private static final long IDLE_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /// The delay between a change and its NOTIFY. Followers serve a change a little later than the
  /// leader, and a secondary that still finds the old serial at one would wait for the next NOTIFY.
  private static final long FOLLOWER_LAG_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final long BETWEEN_NOTIFIES_NANOS = TimeUnit.SECONDS.toNanos(1) / 20;
  private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /// Secondaries that are up to date are polled at most ten times per second in total.
  private static final long IDLE_NANOS_PER_ENTRY = TimeUnit.MILLISECONDS.toNanos(100);

  private static final String FOREIGN =
      "it answers with a copy that the nodes have not signed, and its serial keeps it from copying theirs; force a transfer there";

  private final Supplier<Zones> zones;
  private final BooleanSupplier active;
  private final Function<DomainName, List<SecondaryAddress>> secondaries;
  private final SecondaryClient client;
  private final Map<String, Entry> entries = new TreeMap<>();
  private final TreeSet<Entry> due =
      new TreeSet<>(Comparator.comparingLong(Entry::due).thenComparing(entry -> entry.id));
  private final Thread thread;
  private Zones last = Zones.NONE;
  private long nextNotify = System.nanoTime();
  private volatile boolean closed;

  /// @param active whether this node is the one that notifies; others do nothing
  /// @param secondaries the addresses to notify of a zone
  public SecondaryNotifier(
      Supplier<Zones> zones,
      BooleanSupplier active,
      Function<DomainName, List<SecondaryAddress>> secondaries,
      SecondaryClient client) {
    this.zones = zones;
    this.active = active;
    this.secondaries = secondaries;
    this.client = client;
    this.thread = RepeatedWork.thread("notifying secondaries", () -> !closed, this::run);
  }

  /// One zone at one secondary.
  private static final class Entry {
    private final String id;
    private final SecondaryAddress address;
    private Zone zone;
    private Optional<Serial> seen = Optional.empty();
    private List<Integer> signers = List.of();
    private String problem = "";
    private boolean notify;
    private int attempts;
    private long due;
    private long behindSince;

    Entry(Zone zone, SecondaryAddress address) {
      this.id = id(zone.name(), address);
      this.zone = zone;
      this.address = address;
    }

    static String id(DomainName zone, SecondaryAddress address) {
      return zone + " " + address.address();
    }

    long due() {
      return due;
    }

    boolean isCurrent() {
      return seen.filter(serial -> !zone.serial().isAfter(serial)).isPresent() && !isForeign();
    }

    /// Whether the secondary keeps a copy from elsewhere, because its serial is not behind.
    boolean isForeign() {
      if (zone.signing().isEmpty()
          || seen.filter(serial -> !zone.serial().isAfter(serial)).isEmpty()) {
        return false;
      }
      return seen.get().isAfter(zone.serial())
          || !signers.contains(zone.signing().get().zsk().active().dnskey().tag());
    }
  }

  public SecondaryNotifier start() {
    thread.start();
    return this;
  }

  private void run() {
    LockSupport.parkNanos(step(System.nanoTime()) ? TICK_NANOS : IDLE_TICK_NANOS);
  }

  /// @return whether there are secondaries to notify
  private synchronized boolean step(long now) {
    if (!active.getAsBoolean()) {
      entries.clear();
      due.clear();
      last = Zones.NONE;
      return false;
    }
    Zones next = zones.get();
    if (next.byName() != last.byName()) {
      last.byName().differences(next.byName(), (apex, _, zone) -> changed(apex, zone, now));
      last = next;
    }
    while (!due.isEmpty() && due.first().due - now <= 0) {
      Entry entry = due.first();
      if (entry.notify && nextNotify - now > 0) {
        schedule(entry, nextNotify);
      } else {
        send(entry, now);
      }
    }
    return !entries.isEmpty();
  }

  /// A new entry begins with a query for the serial and not with NOTIFY, because after a change of
  /// leader most secondaries are up to date.
  private void changed(DomainName apex, Optional<Zone> zone, long now) {
    for (SecondaryAddress address : secondaries.apply(apex)) {
      String id = Entry.id(apex, address);
      if (zone.isEmpty()) {
        Entry removed = entries.remove(id);
        if (removed != null) {
          due.remove(removed);
        }
        continue;
      }
      Entry entry = entries.get(id);
      if (entry == null) {
        entry = new Entry(zone.get(), address);
        entry.behindSince = now;
        entries.put(id, entry);
        schedule(entry, now);
      } else if (!entry.zone.serial().equals(zone.get().serial())) {
        entry.behindSince = entry.isCurrent() ? now : entry.behindSince;
        entry.zone = zone.get();
        long soon = now + FOLLOWER_LAG_NANOS;
        schedule(entry, entry.notify ? Math.min(entry.due, soon) : soon);
        entry.notify = true;
        entry.attempts = 0;
      }
    }
  }

  private void schedule(Entry entry, long at) {
    due.remove(entry);
    entry.due = at;
    due.add(entry);
  }

  private void send(Entry entry, long now) {
    schedule(entry, now + pause(entry));
    if (entry.notify) {
      entry.notify = false;
      nextNotify = Math.max(nextNotify, now - TimeUnit.SECONDS.toNanos(1)) + BETWEEN_NOTIFIES_NANOS;
      client
          .notify(entry.zone, entry.address)
          .whenComplete((_, failure) -> notified(entry, failure));
    } else {
      client
          .soa(entry.zone, entry.address)
          .whenComplete((soa, failure) -> answered(entry, soa, failure));
    }
  }

  private long pause(Entry entry) {
    entry.attempts = Math.min(entry.attempts + 1, 20);
    return Math.min(MAX_PAUSE_NANOS, FIRST_PAUSE_NANOS << entry.attempts);
  }

  private synchronized void notified(Entry entry, Throwable failure) {
    if (entries.get(entry.id) != entry) {
      return;
    }
    if (failure != null) {
      entry.problem = SecondaryClient.reason(failure);
      entry.notify = true;
    } else if (!entry.notify) {
      schedule(entry, System.nanoTime() + FIRST_PAUSE_NANOS);
    }
  }

  private synchronized void answered(
      Entry entry, SecondaryClient.AnsweredSoa soa, Throwable failure) {
    if (entries.get(entry.id) != entry) {
      return;
    }
    if (failure != null) {
      entry.problem = SecondaryClient.reason(failure);
      return;
    }
    entry.problem = "";
    entry.seen = Optional.of(soa.serial());
    entry.signers = soa.signers();
    if (!entry.isCurrent()) {
      entry.notify = true;
    } else if (!entry.notify) {
      entry.attempts = 0;
      long idle = Math.max(MAX_PAUSE_NANOS, IDLE_NANOS_PER_ENTRY * entries.size());
      schedule(entry, System.nanoTime() + idle);
    }
  }

  /// All zones at all secondaries; none while this node is not the one that notifies.
  public synchronized List<Secondary> secondaries() {
    long now = System.nanoTime();
    List<Secondary> all = new ArrayList<>(entries.size());
    for (Entry entry : entries.values()) {
      all.add(
          new Secondary(
              entry.zone.name(),
              entry.address.address(),
              entry.zone.serial(),
              entry.seen,
              Duration.ofNanos(entry.isCurrent() ? 0 : now - entry.behindSince),
              entry.problem.isEmpty() && entry.isForeign() ? FOREIGN : entry.problem,
              entry.isForeign()));
    }
    return all;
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
