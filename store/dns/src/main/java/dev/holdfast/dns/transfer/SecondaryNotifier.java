package dev.holdfast.dns.transfer;

import dev.holdfast.contract.HostAndPort;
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
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
///
/// All NOTIFY messages share one rate limit, and take their turns in this order:
///
/// 1. those that an operator has requested;
/// 2. those for a change;
/// 3. *announcements*, one after each query that has not told the serial. A PowerDNS autosecondary
///    refuses queries for a zone until a NOTIFY makes it add the zone.
///
/// Announcements come last, or else a dead secondary with thousands of zones would delay every
/// change at the others. They have a queue of their own, so the queries keep their schedule.
///
/// Queries have no rate limit, but only so many may be in flight to one secondary. Each holds a
/// socket, and a new leader with 100 000 zones would otherwise use up its file descriptors.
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

  private static final int MAX_QUERIES_IN_FLIGHT = 256;

  private final Supplier<Zones> zones;
  private final BooleanSupplier active;
  private final Function<DomainName, List<SecondaryAddress>> secondaries;
  private final Function<DomainName, Optional<Serial>> catalogLimit;
  private final SecondaryClient client;
  private final SortedMap<String, Entry> entries = new TreeMap<>();
  private final TreeSet<Entry> due =
      new TreeSet<>(Comparator.comparingLong(Entry::due).thenComparing(entry -> entry.id));

  /// A new zone does not wait for the zones that a secondary has ignored many times.
  private final TreeSet<Entry> announcements =
      new TreeSet<>(
          Comparator.<Entry>comparingInt(entry -> entry.announced)
              .thenComparing(entry -> entry.isSilent)
              .thenComparing(entry -> entry.id));

  private final SequencedMap<Entry, CompletableFuture<Notified>> requested = new LinkedHashMap<>();

  /// By [Entry#host]. A secondary is here only while it has queries.
  private final Map<String, Queries> queries = new HashMap<>();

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

  /// The result of a NOTIFY that an operator has requested.
  ///
  /// @param problem empty if the secondary has acknowledged the message
  public record Notified(InetSocketAddress address, Serial serial, String problem) {}

  /// The queries to one secondary.
  private static final class Queries {
    private final SequencedSet<Entry> waiting = new LinkedHashSet<>();
    private int inFlight;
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

    /// The announcements since the secondary last told its serial.
    private int announced;

    /// Whether the last failed query got no response.
    private boolean isSilent;

    Entry(Zone zone, SecondaryAddress address, long now) {
      this.id = id(zone.name(), address);
      this.copy = new ZoneCopy(zone, now);
      this.address = address;
    }

    /// Has the host as it is listed, so that an entry outlives the addresses of its host name.
    static String id(DomainName zone, SecondaryAddress address) {
      return zone + " " + HostAndPort.of(address.address());
    }

    String host() {
      return id.substring(id.indexOf(' ') + 1);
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
      SecondaryAddress before = entry.address;
      if (isStillListed(entry) && !entry.address.equals(before)) {
        schedule(entry, System.nanoTime());
      }
    }
    last.all().forEach(zone -> changed(zone.name(), Optional.of(zone), System.nanoTime()));
  }

  /// Gives the entry the present address of its secondary, or removes it. A host name may have
  /// moved out of the networks of a private zone.
  private boolean isStillListed(Entry entry) {
    DomainName apex = entry.copy.zone().name();
    Optional<SecondaryAddress> listed =
        secondaries.apply(apex).stream()
            .filter(address -> Entry.id(apex, address).equals(entry.id))
            .findFirst();
    if (listed.isEmpty()) {
      remove(entry);
    } else if (!listed.get().equals(entry.address)) {
      entry.address = listed.get();
      entry.attempts = 0;
    }
    return listed.isPresent();
  }

  /// Sends one NOTIFY for the zone to each of its secondaries, also to those that are current.
  ///
  /// @return the results to come; empty if this node is not the one that notifies
  public synchronized Optional<List<CompletableFuture<Notified>>> request(DomainName apex) {
    if (!active.getAsBoolean()) {
      return Optional.empty();
    }
    long now = System.nanoTime();
    followZones(now);
    changed(apex, last.find(apex), now);
    return Optional.of(
        entriesOf(apex).stream()
            .filter(this::isStillListed)
            .map(entry -> requested.computeIfAbsent(entry, _ -> new CompletableFuture<>()))
            .toList());
  }

  /// The text of a name has no space, and `!` follows the space.
  private List<Entry> entriesOf(DomainName apex) {
    return List.copyOf(entries.subMap(apex + " ", apex + "!").values());
  }

  private void run() {
    LockSupport.parkNanos(step(System.nanoTime()) ? TICK_NANOS : IDLE_TICK_NANOS);
  }

  /// @return whether there are secondaries to notify
  private synchronized boolean step(long now) {
    if (!active.getAsBoolean()) {
      List.copyOf(entries.values()).forEach(this::remove);
      last = Zones.NONE;
      return false;
    }
    followZones(now);
    while (!requested.isEmpty() && mayNotify(now)) {
      Map.Entry<Entry, CompletableFuture<Notified>> next = requested.pollFirstEntry();
      sendRequested(next.getKey(), next.getValue(), now);
    }
    while (!due.isEmpty() && due.first().due - now <= 0) {
      Entry entry = due.first();
      if (entry.notify && !mayNotify(now)) {
        schedule(entry, nextNotify);
      } else if (isStillListed(entry)) {
        send(entry, now);
      }
    }
    queries.values().forEach(this::sendWaiting);
    queries.values().removeIf(it -> it.inFlight == 0 && it.waiting.isEmpty());
    while (!announcements.isEmpty() && mayNotify(now)) {
      Entry entry = announcements.removeFirst();
      if (isStillListed(entry)) {
        entry.announced++;
        sendNotify(entry, now).whenComplete((_, failure) -> announced(entry, failure));
      }
    }
    return !entries.isEmpty();
  }

  private void followZones(long now) {
    Zones next = zones.get();
    if (next != last) {
      ZonesDelta.between(last, next).changes().forEach(change -> follow(change, now));
      last = next;
    }
  }

  private boolean mayNotify(long now) {
    return nextNotify - now <= 0;
  }

  private CompletionStage<?> sendNotify(Entry entry, long now) {
    announcements.remove(entry);
    nextNotify = Math.max(nextNotify, now - TimeUnit.SECONDS.toNanos(1)) + BETWEEN_NOTIFIES_NANOS;
    return client.notify(entry.copy.zone(), entry.address);
  }

  /// The queries begin anew, so that the list soon shows what the NOTIFY has achieved.
  private void sendRequested(Entry entry, CompletableFuture<Notified> result, long now) {
    InetSocketAddress address = entry.address.address();
    Serial serial = entry.copy.zone().serial();
    entry.attempts = 0;
    schedule(entry, now + pause(entry));
    sendNotify(entry, now)
        .whenComplete((_, failure) ->
            result.complete(
                new Notified(address, serial, failure == null ? "" : problem(failure))));
  }

  private static String problem(Throwable failure) {
    return SecondaryClient.isSilence(failure)
        ? "no response; check that the secondary runs, and that the leader can reach it"
        : SecondaryClient.reason(failure);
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
    if (zone.isEmpty()) {
      entriesOf(apex).forEach(this::remove);
      return;
    }
    for (SecondaryAddress address : secondaries.apply(apex)) {
      String id = Entry.id(apex, address);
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

  private void remove(Entry entry) {
    entries.remove(entry.id);
    due.remove(entry);
    announcements.remove(entry);
    Optional.ofNullable(queries.get(entry.host())).ifPresent(it -> it.waiting.remove(entry));
    CompletableFuture<Notified> unsent = requested.remove(entry);
    if (unsent != null) {
      unsent.complete(
          new Notified(
              entry.address.address(),
              entry.copy.zone().serial(),
              "the message was not sent, because the leader, the zone or dns.notify has changed"));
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
      sendNotify(entry, now).whenComplete((_, failure) -> notified(entry, zone.serial(), failure));
    }
    if (ask) {
      entry.asked = now;
      queries.computeIfAbsent(entry.host(), _ -> new Queries()).waiting.add(entry);
    }
  }

  private void sendWaiting(Queries ofHost) {
    while (ofHost.inFlight < MAX_QUERIES_IN_FLIGHT && !ofHost.waiting.isEmpty()) {
      Entry entry = ofHost.waiting.removeFirst();
      if (isStillListed(entry)) {
        Zone zone = entry.copy.zone();
        var query =
            catalogLimit.apply(zone.name()).isPresent()
                ? client.catalogSoa(zone, entry.address)
                : client.soa(zone, entry.address);
        ofHost.inFlight++;
        query.whenComplete((soa, failure) -> answered(ofHost, entry, soa, failure));
      }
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

  private synchronized void announced(Entry entry, Throwable failure) {
    entry.copy.announced(
        failure != null && SecondaryClient.isErrorResponse(failure)
            ? SecondaryClient.reason(failure)
            : "");
  }

  private synchronized void answered(
      Queries ofHost, Entry entry, SecondaryClient.AnsweredSoa soa, Throwable failure) {
    ofHost.inFlight--;
    if (entries.get(entry.id) != entry) {
      return;
    }
    long now = System.nanoTime();
    Optional<Serial> limit = catalogLimit.apply(entry.copy.zone().name());
    // The order of the queue depends on the fields that change below.
    announcements.remove(entry);
    if (failure != null) {
      boolean refusedCatalog = limit.isPresent() && SecondaryClient.isRefusal(failure);
      entry.copy.queryFailed(SecondaryClient.reason(failure), refusedCatalog, now);
      // Knot may acknowledge a NOTIFY and ignore it, and here no serial would reveal that.
      entry.notify |= refusedCatalog;
      // Without a NOTIFY, a secondary whose first transfer was refused waits for its own retry.
      entry.notify |= SecondaryClient.lacksCopy(failure);
      entry.isSilent = SecondaryClient.isSilence(failure);
      if (!entry.notify) {
        announcements.add(entry);
      }
      return;
    }
    entry.announced = 0;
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
