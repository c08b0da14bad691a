package dev.holdfast.agents.health;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.holdfast.agents.health.BackendState.Health;
import dev.holdfast.contract.LogLimit;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Target;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks backends at intervals. A check has a virtual thread and a socket only while it runs.
///
/// The number of checks that run at a time is bounded. Backends that are up wait in one queue and
/// all others in a second one, each with half of the sockets: thousands of dead backends that take
/// their whole timeout must not delay the check that finds the next failure.
public final class HealthChecks implements AutoCloseable {

  public static final Duration INTERVAL = Duration.ofSeconds(10);
  public static final Duration TIMEOUT = Duration.ofSeconds(2);

  /// The least time between the first checks of two new backends.
  private static final Duration FIRST_GAP = Duration.ofMillis(10);

  /// The most checks of one queue that run at a time, if the process may open enough files.
  private static final int MAX_AT_A_TIME = 4096;

  /// A check that begins this much after its time shows that the planner is overloaded.
  private static final Duration LATE = Duration.ofSeconds(10);

  /// How long [#trouble] shows a fault after its last occurrence.
  private static final Duration TROUBLE_LASTS = Duration.ofSeconds(30);

  /// The longest time for a lookup with all its resolvers and CNAMEs.
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(30);

  /// After so many checks in a row that it could not run, the planner withdraws its vote.
  private static final int MAX_SKIPPED = 3;

  /// The most addresses of one family that the check of a name connects to.
  private static final int MAX_PER_NAME = 8;

  private static final Logger log = LoggerFactory.getLogger(HealthChecks.class);

  /// How many lines of one kind are logged in ten seconds.
  static final int MAX_LINES_PER_KIND = 100;

  private final Duration interval;
  private final Duration timeout;
  private final Probe probe;
  private final Reachability reachability;
  private final Optional<AuthorityFile> authorityFile;
  private final LongSupplier nanos;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Queue healthy;
  private final Queue others;
  private final BackendLines newlyUp = new BackendLines("are up at their first check");
  private final BackendLines newlyDown = new BackendLines("are down from their first check on");
  private final BackendLines cameUp = new BackendLines("came up");
  private final BackendLines wentDown = new BackendLines("went down");
  private final BackendLines keptWeight = new BackendLines("keep their weights");
  private volatile Consumer<HealthCheck> listener = _ -> {};
  private volatile TargetResolver resolver = TargetResolver.NONE;
  private volatile List<Network> networks = List.of();

  /// The store's revision as far as it is known. It is never 0, with which any result would count.
  private volatile long revision = 1;

  private final Map<HealthCheck, Backend> backends = new HashMap<>();

  /// The backends on which this planner has withdrawn its vote, each with the message that says
  /// why.
  private final SequencedMap<HealthCheck, String> abstentions = new LinkedHashMap<>();

  private long added;
  private String trouble = "";
  private long troubleEndNanos = System.nanoTime();

  /// This planner's own result for a backend.
  ///
  /// @param problem why the backend went down; empty while it is up
  /// @param weight 0 if the backend has reported none
  /// @param addresses that were found for the target of an ALIAS or a CNAME
  /// @param checkedAfter a revision of the store that was known before any of this was observed
  /// @param isTentative see [BackendState#isTentative]
  record Result(
      String problem,
      int weight,
      Optional<List<Rdata>> addresses,
      long checkedAfter,
      boolean isTentative) {

    /// Whether both have found the same, however long ago.
    boolean agreesWith(Result other) {
      return problem.equals(other.problem)
          && weight == other.weight
          && addresses.equals(other.addresses);
    }

    boolean isDown() {
      return !problem.isEmpty();
    }
  }

  private static final class Backend {
    final HealthCheck check;
    final long number;
    final CheckTimes times;
    final BackendWeight weight = new BackendWeight();

    /// Present if the check is the lookup of an ALIAS.
    final Optional<RecentAnswers> answers;

    /// The addresses of a CNAME's target, if its last check has resolved both families.
    volatile Optional<List<Rdata>> resolved = Optional.empty();

    BackendState state;
    Optional<List<Rdata>> found = Optional.empty();
    String source = "";
    String problem = "";

    /// The checks in a row that the planner could not run.
    long skipped;

    /// The revision before the check that last read a usable weight.
    long weighedAfter;

    /// Observations from before this revision have not counted in the store.
    long outdatedBefore;

    /// Whether the next result that can count is passed on even if it has not changed.
    boolean isRepeating;

    /// Changes only while the backend is in no queue.
    volatile long dueNanos;

    Backend(HealthCheck check, long number, CheckTimes times) {
      this.check = check;
      this.number = number;
      this.times = times;
      this.answers =
          check.target() instanceof Target.Lookup
              ? Optional.of(new RecentAnswers())
              : Optional.empty();
      this.state = newState(check);
    }

    static BackendState newState(HealthCheck check) {
      HealthCheck.Schedule schedule = check.options().schedule();
      return new BackendState(schedule.rise(), schedule.fall());
    }

    Optional<Result> result() {
      if (state.health() == Health.UNKNOWN) {
        return Optional.empty();
      }
      // A weight is kept when a check reads none, so it can be older than the health.
      int current = weighedAfter < outdatedBefore ? 0 : weight.weight().orElse(0);
      long after =
          current == 0 ? state.checkedAfter() : Math.min(state.checkedAfter(), weighedAfter);
      return Optional.of(new Result(problem, current, found, after, state.isTentative()));
    }
  }

  /// Backends in the order of their next checks.
  private static final class Queue {
    private static final Comparator<Backend> BY_TIME =
        (one, other) ->
            one.dueNanos == other.dueNanos
                ? Long.compare(one.number, other.number)
                : Long.signum(one.dueNanos - other.dueNanos);

    final Semaphore sockets;
    private final TreeSet<Backend> waiting = new TreeSet<>(BY_TIME);

    Queue(int sockets) {
      this.sockets = new Semaphore(sockets);
    }

    synchronized void add(Backend backend) {
      waiting.add(backend);
      if (waiting.first() == backend) {
        notifyAll();
      }
    }

    synchronized boolean remove(Backend backend) {
      return waiting.remove(backend);
    }

    /// Waits until a check is due.
    synchronized Backend take() throws InterruptedException {
      while (true) {
        long left =
            waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().dueNanos - System.nanoTime();
        if (left <= 0) {
          return waiting.removeFirst();
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    }
  }

  public HealthChecks(Duration interval, Duration timeout) {
    this(interval, timeout, new Probe());
  }

  /// @param authority a file with certificates that backends may have theirs from, beside those
  ///   that Java trusts. It is read again when it changes
  /// @throws IOException if the file cannot be read or has no certificates
  public HealthChecks(Duration interval, Duration timeout, Path authority) throws IOException {
    this(interval, timeout, new AuthorityFile(authority));
  }

  private HealthChecks(Duration interval, Duration timeout, AuthorityFile file) {
    this(
        interval,
        timeout,
        new Probe(file::authorities),
        Optional.of(file),
        socketsOfQueue(),
        System::nanoTime);
    repeat(
        "Following the file of --check-ca",
        () -> {
          Thread.sleep(Duration.ofSeconds(1));
          file.poll();
        });
  }

  HealthChecks(Duration interval, Duration timeout, Probe probe) {
    this(interval, timeout, probe, socketsOfQueue(), System::nanoTime);
  }

  /// @param sockets the most checks of one queue that run at a time
  /// @param nanos measures how long a check has taken
  HealthChecks(Duration interval, Duration timeout, Probe probe, int sockets, LongSupplier nanos) {
    this(interval, timeout, probe, Optional.empty(), sockets, nanos);
  }

  private HealthChecks(
      Duration interval,
      Duration timeout,
      Probe probe,
      Optional<AuthorityFile> authorityFile,
      int sockets,
      LongSupplier nanos) {
    this.authorityFile = authorityFile;
    this.nanos = nanos;
    this.interval = interval;
    this.timeout = timeout;
    this.probe = probe;
    this.reachability = new Reachability(probe.routes());
    this.healthy = new Queue(sockets);
    this.others = new Queue(sockets);
    repeat("Starting the checks of healthy backends", () -> startNext(healthy));
    repeat("Starting the checks of other backends", () -> startNext(others));
    repeat("Logging the health of backends", this::summarise);
  }

  /// Both queues together take at most half of the files that the process may open.
  private static int socketsOfQueue() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            && unix.getMaxFileDescriptorCount() > 0
        ? Math.clamp(unix.getMaxFileDescriptorCount() / 4, 1, MAX_AT_A_TIME)
        : MAX_AT_A_TIME;
  }

  private void repeat(String name, RepeatedWork.Turn turn) {
    var _ =
        threads.submit(() -> {
          new RepeatedWork(name, turn).runUntilInterrupted();
          return null;
        });
  }

  private void summarise() throws InterruptedException {
    Thread.sleep(Duration.ofSeconds(1));
    List.of(newlyUp, newlyDown, cameUp, wentDown, keptWeight).forEach(BackendLines::summarise);
  }

  /// Passes each check whose [#result] has changed, is confirmed or is withdrawn to `listener`,
  /// without holding a lock.
  void listen(Consumer<HealthCheck> listener) {
    this.listener = listener;
  }

  /// Sets how the targets of CNAMEs and of ALIAS records are resolved.
  public void resolveWith(TargetResolver resolver) {
    this.resolver = resolver;
  }

  /// Lets checks connect only to addresses in these networks; to any address if there are none.
  /// Other backends get no result from this planner.
  public void limitTo(List<Network> allowed) {
    networks = List.copyOf(allowed);
  }

  /// Takes the keys of checks on which earlier runs of this planner have voted, before they start.
  void rememberVotes(List<String> keys) {
    keys.forEach(reachability::rememberVote);
  }

  /// Starts checks that are not running. They run as soon as possible, and from then on at times
  /// that are spread over the interval.
  ///
  /// @param sources gives each check its first [#name]
  synchronized void start(List<HealthCheck> checks, Function<HealthCheck, String> sources) {
    long now = System.nanoTime();
    for (int i = 0; i < checks.size(); i++) {
      HealthCheck check = checks.get(i);
      Duration every = check.options().schedule().interval().orElse(interval);
      Backend backend =
          new Backend(check, added++, CheckTimes.spread(now, every, i, checks.size()));
      backend.dueNanos = now + i * Math.min(every.toNanos() / checks.size(), FIRST_GAP.toNanos());
      backend.source = sources.apply(check);
      backends.put(check, backend);
      reachability.start(check);
      others.add(backend);
    }
  }

  synchronized void stop(HealthCheck check) {
    Backend backend = backends.remove(check);
    abstentions.remove(check);
    reachability.stop(check);
    if (backend != null) {
      healthy.remove(backend);
      others.remove(backend);
    }
  }

  /// Dates the checks that begin from here on.
  synchronized void reached(long storeRevision) {
    revision = Math.max(revision, storeRevision);
  }

  /// Passes the check to the listener again once it has a result that can replace `uncounted`. A
  /// tentative result only has to complete its series. Any other needs a series that begins later.
  synchronized void confirm(HealthCheck check, Result uncounted) {
    Backend backend = backends.get(check);
    if (backend.isRepeating) {
      return;
    }
    backend.isRepeating = true;
    if (!uncounted.isTentative()) {
      backend.outdatedBefore = revision;
      backend.state.repeatAfter(revision);
    }
    // A lookup would otherwise wait for the end of its TTL.
    long latest = System.nanoTime() + interval.toNanos();
    if (backend.answers.isPresent() && backend.dueNanos - latest > 0 && healthy.remove(backend)) {
      backend.dueNanos = latest;
      healthy.add(backend);
    }
  }

  /// Lets messages on a backend begin with the position in the plan files that needs it.
  synchronized void name(HealthCheck check, String source) {
    backends.get(check).source = source;
  }

  private synchronized String named(Backend backend) {
    return backend.source + ": " + backend.check;
  }

  /// Empty until the health of the backend is known, and while the planner cannot check it.
  synchronized Optional<Result> result(HealthCheck check) {
    return Optional.ofNullable(backends.get(check)).flatMap(Backend::result);
  }

  /// Why checks do not run as they should.
  synchronized Optional<String> trouble() {
    Optional<String> ofChecks = abstention().or(this::recentTrouble);
    return authorityFile
        .flatMap(AuthorityFile::trouble)
        .map(ofFile -> ofFile + ofChecks.map(it -> " " + it).orElse(""))
        .or(() -> ofChecks);
  }

  private Optional<String> abstention() {
    String count =
        abstentions.size() > 1 ? "%d backends are not checked. ".formatted(abstentions.size()) : "";
    return Optional.ofNullable(abstentions.firstEntry()).map(first -> count + first.getValue());
  }

  private Optional<String> recentTrouble() {
    return System.nanoTime() - troubleEndNanos < 0 ? Optional.of(trouble) : Optional.empty();
  }

  private synchronized void noteTrouble(String text) {
    if (recentTrouble().isEmpty()) {
      log.warn(text);
    }
    trouble = text;
    troubleEndNanos = System.nanoTime() + TROUBLE_LASTS.toNanos();
  }

  private void startNext(Queue queue) throws InterruptedException {
    queue.sockets.acquire();
    Backend backend = queue.take();
    if (System.nanoTime() - backend.dueNanos > LATE.toNanos()) {
      noteTrouble(
          ("Health checks begin more than %d s late, because too many are due at a time. Use a"
                  + " longer interval or a shorter timeout, or divide the zones among more planners")
              .formatted(LATE.toSeconds()));
    }
    try {
      threads.execute(() -> runAndQueue(backend, queue));
    } catch (RejectedExecutionException _) {
      throw new InterruptedException("the checks are closed");
    }
    // Running checks go first: on a busy CPU, more of them would only reach their timeouts.
    Thread.yield();
  }

  private void runAndQueue(Backend backend, Queue from) {
    long start = System.nanoTime();
    try {
      run(backend);
    } catch (InterruptedException | RejectedExecutionException _) {
      // The checks are closed.
    } finally {
      from.sockets.release();
      queue(backend, start);
    }
  }

  private synchronized void queue(Backend backend, long lastNanos) {
    if (backends.get(backend.check) == backend) {
      long now = System.nanoTime();
      Duration wait =
          backend.answers.isPresent() && !backend.isRepeating
              ? backend.answers.get().untilNext(interval)
              : backend.times.untilNext(lastNanos, now);
      backend.dueNanos = now + wait.toNanos();
      (backend.state.health() == Health.UP ? healthy : others).add(backend);
    }
  }

  /// A new backend has its weight before it is up.
  private void run(Backend backend) throws InterruptedException {
    HealthCheck check = backend.check;
    long began = revision;
    Optional<String> failure = Optional.empty();
    OptionalInt weight = OptionalInt.empty();
    Optional<TargetResolver.Answer> answer = Optional.empty();
    try {
      Protocol protocol = check.options().protocol();
      if (protocol == Protocol.HTTP || protocol == Protocol.HTTPS) {
        ProbeResponse.loadDecoder();
      }
      switch (check.target()) {
        case Target.Address _ -> probeAny(backend, List.of(check));
        case Target.Name(DomainName name) -> checkName(name, backend);
        case Target.Lookup(DomainName name, RecordType type) ->
            answer = Optional.of(await(() -> resolver.forAlias(name, type), LOOKUP_TIMEOUT));
      }
      if (check.options().capacity().isPresent()) {
        weight = readWeight(backend, check.options().capacity().get());
      }
    } catch (NotCheckedException skipped) {
      if (skip(backend, skipped.getMessage())) {
        listener.accept(check);
      }
      return;
    } catch (IOException failed) {
      failure = Optional.of(failed.getMessage());
    }
    if (add(backend, began, failure, weight, answer)) {
      listener.accept(check);
    }
  }

  /// Counts a check that the planner could not run. If that goes on, the planner withdraws its
  /// vote: an old "up" that nothing renews would tie with the planner that sees the backend die.
  ///
  /// @return whether the vote has to be withdrawn now
  private synchronized boolean skip(Backend backend, String reason) {
    if (backends.get(backend.check) != backend) {
      return false;
    }
    String text = "%s is not checked by this planner, because %s".formatted(named(backend), reason);
    noteTrouble(text);
    if (++backend.skipped < MAX_SKIPPED) {
      return false;
    }
    backend.state = Backend.newState(backend.check);
    return abstentions.put(backend.check, text) == null;
  }

  /// Returns if any address of the name is healthy, as clients then reach it.
  private void checkName(DomainName name, Backend backend)
      throws IOException, NotCheckedException, InterruptedException {
    List<HealthCheck> checks = new ArrayList<>();
    List<Rdata> all = new ArrayList<>();
    Optional<IOException> unresolved = Optional.empty();
    for (RecordType type : TargetResolver.FAMILIES) {
      try {
        List<Rdata> addresses =
            await(() -> resolver.resolve(name, type), LOOKUP_TIMEOUT).addresses();
        all.addAll(addresses);
        addresses.stream()
            .limit(MAX_PER_NAME)
            .map(backend.check.options()::at)
            .forEach(checks::add);
      } catch (IOException failed) {
        unresolved = Optional.of(failed);
      }
    }
    backend.resolved =
        unresolved.isPresent() || all.size() > Limits.FOUND_ADDRESSES
            ? Optional.empty()
            : Optional.of(all.stream().sorted().toList());
    if (backend.check.checkAddress().isPresent()) {
      // Drains still need the addresses of the name.
      checks = List.of(backend.check);
    }
    if (checks.isEmpty() && unresolved.isPresent()) {
      throw new NotCheckedException(
          "its name cannot be resolved: " + unresolved.get().getMessage());
    }
    if (checks.isEmpty()) {
      throw new IOException(name + " has no address");
    }
    probeAny(backend, checks);
  }

  /// Returns if any of the addresses that this planner may and can connect to is healthy.
  ///
  /// @param checks one for each address of the backend
  private void probeAny(Backend backend, List<HealthCheck> checks)
      throws IOException, NotCheckedException, InterruptedException {
    List<HealthCheck> usable = allowed(checks);
    if (usable.size() > 1) {
      usable = routed(backend, usable);
    }
    try {
      reachability.responded(
          backend.check,
          awaitAny(usable.stream().map(this::probing).toList(), timeoutOf(usable.getFirst())));
    } catch (IOException failed) {
      // Asking for the route takes a socket. A refusal or a response proves that there is one.
      Throwable cause = failed.getCause();
      if (cause instanceof ConnectException
          || cause instanceof ProtocolException
          || cause instanceof SSLException) {
        reachability.responded(backend.check, usable.getFirst().address());
      } else {
        reachability.noResponse(backend.check);
        var _ = routed(backend, usable);
      }
      throw failed;
    }
  }

  private List<HealthCheck> allowed(List<HealthCheck> checks) throws NotCheckedException {
    if (networks.isEmpty()) {
      return checks;
    }
    List<HealthCheck> inside = new ArrayList<>(checks.size());
    for (HealthCheck check : checks) {
      Rdata address = Rdata.of(check.address().getAddress());
      if (networks.stream().anyMatch(it -> it.holds(address))) {
        inside.add(check);
      }
    }
    if (inside.isEmpty()) {
      throw new NotCheckedException("it is outside the networks of --check-networks");
    }
    return inside;
  }

  /// Those of `checks` to whose addresses this machine has a route.
  ///
  /// @throws IOException if there are none, and that counts against the backend
  private List<HealthCheck> routed(Backend backend, List<HealthCheck> checks)
      throws IOException, NotCheckedException {
    List<HealthCheck> routed = new ArrayList<>(checks.size());
    for (HealthCheck check : checks) {
      if (probe.routes().leadTo(check.address())) {
        routed.add(check);
      }
    }
    if (!routed.isEmpty()) {
      return routed;
    }
    reachability.noResponse(backend.check);
    for (HealthCheck check : checks) {
      if (reachability.blamesBackend(backend.check, check.address())) {
        throw new NoRouteToHostException(
            "the planner has lost its route to %s, and still reaches other backends"
                .formatted(text(check.address())));
      }
    }
    InetAddress address = checks.getFirst().address();
    throw new NotCheckedException(
        "the planner's machine has no %s route to %s. Add one, or run a planner that has one"
            .formatted(address instanceof Inet6Address ? "IPv6" : "IPv4", text(address)));
  }

  private static String text(InetAddress address) {
    return Network.addressText(Rdata.of(address.getAddress()));
  }

  private Duration timeoutOf(HealthCheck check) {
    return check.options().probeOptions().timeout().orElse(timeout);
  }

  private Callable<InetAddress> probing(HealthCheck check) {
    return () -> {
      probe.run(check);
      return check.address();
    };
  }

  /// @param began the revision before the check
  /// @return whether the result of the backend has to be reported
  private synchronized boolean add(
      Backend backend,
      long began,
      Optional<String> failure,
      OptionalInt weight,
      Optional<TargetResolver.Answer> answer) {
    if (backends.get(backend.check) != backend) {
      return false;
    }
    if (backend.skipped > 0) {
      backend.skipped = 0;
      abstentions.remove(backend.check);
    }
    Optional<Result> before = backend.result();
    try {
      if (weight.isPresent()) {
        backend.weight.add(weight.getAsInt());
        backend.weighedAfter = began;
      }
    } catch (IllegalArgumentException sudden) {
      keepWeight(backend, sudden.getMessage());
    }
    if (backend.state.add(failure.isEmpty(), began)) {
      backend.problem = failure.map(it -> it.isEmpty() ? "the check failed" : it).orElse("");
      if (failure.isPresent()) {
        if ((before.isEmpty() ? newlyDown : wentDown).allows()) {
          log.warn("{} is down: {}", named(backend), backend.problem);
        }
      } else if ((before.isEmpty() ? newlyUp : cameUp).allows()) {
        log.info("{} is up", named(backend));
      }
    }
    backend.answers.ifPresent(recent ->
        answer.ifPresentOrElse(
            recent::add, () -> recent.addFailure(backend.state.health() == Health.DOWN)));
    backend.found = backend.answers.map(RecentAnswers::addresses).orElse(backend.resolved);
    return backend
        .result()
        .filter(now -> endsRepetition(backend, now) || before.filter(now::agreesWith).isEmpty())
        .isPresent();
  }

  private static boolean endsRepetition(Backend backend, Result result) {
    boolean ends =
        backend.isRepeating
            && !result.isTentative()
            && result.checkedAfter() >= backend.outdatedBefore;
    backend.isRepeating &= !ends;
    return ends;
  }

  /// Empty without a usable weight; the last one stays then.
  private OptionalInt readWeight(Backend backend, Capacity capacity) throws InterruptedException {
    try {
      return OptionalInt.of(
          await(() -> probe.weight(backend.check, capacity), timeoutOf(backend.check)));
    } catch (IOException | NotCheckedException unusable) {
      keepWeight(backend, unusable.getMessage());
      return OptionalInt.empty();
    }
  }

  private synchronized void keepWeight(Backend backend, String reason) {
    if (backend.weight.isNewProblem(reason) && keptWeight.allows()) {
      log.warn("{} keeps its weight: {}", named(backend), reason);
    }
  }

  private <T> T await(Callable<T> work, Duration longest)
      throws IOException, NotCheckedException, InterruptedException {
    return awaitAny(List.of(work), longest);
  }

  /// Returns the first result, and interrupts the rest of the work.
  private <T> T awaitAny(List<Callable<T>> work, Duration longest)
      throws IOException, NotCheckedException, InterruptedException {
    long start = nanos.getAsLong();
    try {
      return threads.invokeAny(work, longest.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      if (nanos.getAsLong() - start > longest.plus(LATE).toNanos()) {
        throw new NotCheckedException("the planner was paused during the check");
      }
      throw new IOException("no answer within %d ms".formatted(longest.toMillis()), late);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof NotCheckedException skipped) {
        throw skipped;
      }
      throw new IOException(String.valueOf(failed.getCause().getMessage()), failed.getCause());
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  /// The log lines of one kind about backends, of which a start or a mass failure has very many.
  ///
  /// @param kind completes the phrase "Further backends that ..."
  private record BackendLines(String kind, LogLimit limit) {

    BackendLines(String kind) {
      this(kind, new LogLimit(MAX_LINES_PER_KIND, Duration.ofSeconds(10), System::nanoTime));
    }

    /// Counts a line and returns whether to log it.
    boolean allows() {
      OptionalLong suppressed = limit.next();
      suppressed.ifPresent(this::report);
      return suppressed.isPresent();
    }

    void summarise() {
      report(limit.takeSuppressedAfterPeriod());
    }

    private void report(long suppressed) {
      if (suppressed > 0) {
        log.warn(
            "Further backends that {}: {}; 'holdfast health' shows them all", kind, suppressed);
      }
    }
  }
}
