package dev.holdfast.dns.transfer;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.transfer.Secondary.State;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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
/// serials until they have the current one. [ZoneCopy] judges the answers.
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

  /// A query normally follows an acknowledged NOTIFY. If the zone never rests or NOTIFY keeps
  /// failing, a query goes out together with a NOTIFY after this time.
  private static final long MAX_UNASKED_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Supplier<Zones> zones;
  private final BooleanSupplier active;
  private final Function<DomainName, List<SecondaryAddress>> secondaries;
  private final Function<DomainName, Optional<Serial>> catalogLimit;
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
  /// @param catalogLimit for the catalog zone, the highest serial that a node can have given it;
  ///   empty for other zones
  public SecondaryNotifier(
      Supplier<Zones> zones,
      BooleanSupplier active,
      Function<DomainName, List<SecondaryAddress>> secondaries,
      Function<DomainName, Optional<Serial>> catalogLimit,
      SecondaryClient client) {
    this.zones = zones;
    this.active = active;
    this.secondaries = secondaries;
    this.catalogLimit = catalogLimit;
    this.client = client;
    this.thread = RepeatedWork.thread("notifying secondaries", () -> !closed, this::run);
  }

  /// One zone at one secondary.
  private static final class Entry {
    private final String id;
    private final ZoneCopy copy;
    private SecondaryAddress address;
    private boolean notify;
    private int attempts;
    private long due;

    /// When the last query was sent, or when the copy was last current.
    private long asked;

    Entry(Zone zone, SecondaryAddress address, long now) {
      this.id = id(zone.name(), address);
      this.copy = new ZoneCopy(zone, now);
      this.address = address;
    }

    static String id(DomainName zone, SecondaryAddress address) {
      return zone + " " + address.address();
    }

    long due() {
      return due;
    }
  }

  /// Starts the thread, unless it has been started before.
  public synchronized SecondaryNotifier start() {
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    }
    return this;
  }

  /// Reads the secondaries of all zones again. Those that stay keep their state.
  public synchronized void reconfigure() {
    for (Entry entry : List.copyOf(entries.values())) {
      DomainName apex = entry.copy.zone().name();
      Optional<SecondaryAddress> listed =
          secondaries.apply(apex).stream()
              .filter(address -> Entry.id(apex, address).equals(entry.id))
              .findFirst();
      if (listed.isEmpty()) {
        remove(entry.id);
      } else if (!listed.get().equals(entry.address)) {
        entry.address = listed.get();
        entry.attempts = 0;
        schedule(entry, System.nanoTime());
      }
    }
    last.all().forEach(zone -> changed(zone.name(), Optional.of(zone), System.nanoTime()));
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
    if (next != last) {
      ZonesDelta.between(last, next).changes().forEach(change -> follow(change, now));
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

  private void follow(ZoneChange change, long now) {
    switch (change) {
      case ZoneCreated(Zone zone) -> changed(zone.name(), Optional.of(zone), now);
      case ZoneDeleted it -> changed(it.apex(), Optional.empty(), now);
      case SoaChanged it -> changed(it.apex(), Optional.of(it.after()), now);
      case NamesWritten _,
          FloorsChanged _,
          GuardsChanged _,
          SigningChanged _,
          RollOutChanged _,
          OptionsChanged _,
          UsageCounted _ -> {
        // Each change that secondaries can see comes with a new serial.
      }
    }
  }

  /// A new entry begins with a query for the serial and not with NOTIFY, because after a change of
  /// leader most secondaries are up to date.
  private void changed(DomainName apex, Optional<Zone> zone, long now) {
    for (SecondaryAddress address : secondaries.apply(apex)) {
      String id = Entry.id(apex, address);
      if (zone.isEmpty()) {
        remove(id);
        continue;
      }
      Entry entry = entries.get(id);
      if (entry == null) {
        entry = new Entry(zone.get(), address, now);
        entries.put(id, entry);
        schedule(entry, now);
      } else if (!entry.copy.zone().serial().equals(zone.get().serial())) {
        entry.asked = entry.copy.state() == State.CURRENT ? now : entry.asked;
        entry.copy.changed(zone.get(), now);
        long soon = now + FOLLOWER_LAG_NANOS;
        schedule(entry, entry.notify ? Math.min(entry.due, soon) : soon);
        entry.notify = true;
        entry.attempts = 0;
      }
    }
  }

  private void remove(String id) {
    Entry removed = entries.remove(id);
    if (removed != null) {
      due.remove(removed);
    }
  }

  private void schedule(Entry entry, long at) {
    due.remove(entry);
    entry.due = at;
    due.add(entry);
  }

  private void send(Entry entry, long now) {
    schedule(entry, now + pause(entry));
    Zone zone = entry.copy.zone();
    boolean ask = !entry.notify || now - entry.asked > MAX_UNASKED_NANOS;
    if (entry.notify) {
      entry.notify = false;
      nextNotify = Math.max(nextNotify, now - TimeUnit.SECONDS.toNanos(1)) + BETWEEN_NOTIFIES_NANOS;
      client
          .notify(zone, entry.address)
          .whenComplete((_, failure) -> notified(entry, zone.serial(), failure));
    }
    if (ask) {
      entry.asked = now;
      var query =
          catalogLimit.apply(zone.name()).isPresent()
              ? client.catalogSoa(zone, entry.address)
              : client.soa(zone, entry.address);
      query.whenComplete((soa, failure) -> answered(entry, soa, failure));
    }
  }

  private long pause(Entry entry) {
    entry.attempts = Math.min(entry.attempts + 1, 20);
    return Math.min(MAX_PAUSE_NANOS, FIRST_PAUSE_NANOS << entry.attempts);
  }

  private synchronized void notified(Entry entry, Serial serial, Throwable failure) {
    if (entries.get(entry.id) != entry || entry.copy.state() == State.CURRENT) {
      return;
    }
    if (failure != null) {
      entry.copy.notifyFailed(SecondaryClient.reason(failure), System.nanoTime());
      entry.notify = true;
      return;
    }
    entry.copy.notified(serial);
    if (!entry.notify) {
      schedule(entry, System.nanoTime() + FIRST_PAUSE_NANOS);
    }
  }

  private synchronized void answered(
      Entry entry, SecondaryClient.AnsweredSoa soa, Throwable failure) {
    if (entries.get(entry.id) != entry) {
      return;
    }
    long now = System.nanoTime();
    Optional<Serial> limit = catalogLimit.apply(entry.copy.zone().name());
    if (failure != null) {
      boolean refusedCatalog = limit.isPresent() && SecondaryClient.isRefusal(failure);
      entry.copy.queryFailed(SecondaryClient.reason(failure), refusedCatalog, now);
      // Knot may acknowledge a NOTIFY and ignore it, and here no serial would reveal that.
      entry.notify |= refusedCatalog;
      // Without a NOTIFY, a secondary whose first transfer was refused waits for its own retry.
      entry.notify |= SecondaryClient.lacksCopy(failure);
      return;
    }
    entry.copy.answered(soa, limit, now);
    entry.notify = entry.copy.state() == State.BEHIND;
    if (entry.copy.state() == State.CURRENT) {
      entry.attempts = 0;
      schedule(entry, now + Math.max(MAX_PAUSE_NANOS, IDLE_NANOS_PER_ENTRY * entries.size()));
    }
  }

  /// All zones at all secondaries; none while this node is not the one that notifies.
  public synchronized List<Secondary> secondaries() {
    long now = System.nanoTime();
    Map<DomainName, Serial> raised = raisedSerials();
    List<Secondary> all = new ArrayList<>(entries.size());
    for (Entry entry : entries.values()) {
      ZoneCopy copy = entry.copy;
      State state = copy.state();
      all.add(
          new Secondary(
              copy.zone().name(),
              entry.address.address(),
              copy.zone().serial(),
              copy.serial(),
              state,
              copy.delay(now),
              copy.problem(),
              Optional.ofNullable(state.isStuck() ? raised.get(copy.zone().name()) : null)));
    }
    return all;
  }

  /// For each zone with stuck copies, the first serial after all of them. The serial of the catalog
  /// cannot be set, nor that of a zone whose SOA record was signed elsewhere.
  private Map<DomainName, Serial> raisedSerials() {
    Map<DomainName, Serial> raised = new HashMap<>();
    for (Entry entry : entries.values()) {
      Zone zone = entry.copy.zone();
      if (entry.copy.state().isStuck()
          && catalogLimit.apply(zone.name()).isEmpty()
          && !SignedZones.hasSignatures(zone)) {
        Serial next = entry.copy.serial().orElseThrow().next();
        if (next.isAfter(zone.serial())) {
          raised.merge(zone.name(), next, (one, other) -> one.isAfter(other) ? one : other);
        }
      }
    }
    return raised;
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
