package dev.holdfast.server.signing;

import dev.holdfast.record.DomainName;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.signing.KeySteps;
import dev.holdfast.signing.ParentView;
import dev.holdfast.signing.Signing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/// Asks parents on other servers for DS records, in the background: a parent that does not answer
/// must not delay the renewal of signatures. Used by one thread.
final class ParentWatch {

  private static final int ZONES_AT_A_TIME = 16;

  /// The longest pause between two queries while a step waits for the parent. At other times, the
  /// pause is the TTL of the keys.
  private static final Duration WHILE_WAITING = Duration.ofMinutes(1);

  private static final String UNKNOWN =
      "the parent's servers are not known; set dns.resolver, or name them with"
          + " 'holdfast zone sign --parent'";

  /// @param view present only once for each answer, so that no step is based on an old answer
  /// @param problem why the last query failed; empty if it was answered
  record Result(Optional<ParentView> view, String problem) {}

  private static final class Entry {
    private final long version;
    private final List<String> servers;
    private Optional<CompletableFuture<ParentView>> query = Optional.empty();
    private long dueNanos = System.nanoTime();
    private String problem = "";

    Entry(Signing signing) {
      version = signing.version();
      servers = signing.policy().parentServers();
    }
  }

  private final ExternalParents parents;
  private final Map<DomainName, Entry> entries = new HashMap<>();
  private final Semaphore queries = new Semaphore(ZONES_AT_A_TIME);

  ParentWatch(Optional<HostPort> resolver) {
    this.parents = new ExternalParents(resolver);
  }

  /// What the parent has answered to a query that began after the first call for this version.
  Result poll(DomainName zone, Signing signing) {
    List<String> servers = signing.policy().parentServers();
    if (!parents.canFind(servers)) {
      return new Result(Optional.empty(), UNKNOWN);
    }
    Entry entry =
        entries.compute(
            zone,
            (_, known) ->
                known != null && known.version == signing.version() && known.servers.equals(servers)
                    ? known
                    : new Entry(signing));
    if (entry.query.isEmpty() && System.nanoTime() - entry.dueNanos >= 0 && queries.tryAcquire()) {
      entry.query =
          Optional.of(
              CompletableFuture.supplyAsync(() -> ask(zone, servers), Thread::startVirtualThread)
                  .whenComplete((_, _) -> queries.release()));
    }
    Optional<CompletableFuture<ParentView>> done = entry.query.filter(CompletableFuture::isDone);
    if (done.isEmpty()) {
      return new Result(Optional.empty(), entry.problem);
    }
    boolean failed = done.get().isCompletedExceptionally();
    entry.query = Optional.empty();
    entry.problem = failed ? problem(done.get().exceptionNow()) : "";
    entry.dueNanos = System.nanoTime() + pause(zone, signing, failed).toNanos();
    return new Result(done.filter(_ -> !failed).map(CompletableFuture::resultNow), entry.problem);
  }

  private static String problem(Throwable failure) {
    return failure instanceof UncheckedIOException
        ? String.valueOf(failure.getMessage())
        : "the parent could not be asked: " + failure;
  }

  private static Duration pause(DomainName zone, Signing signing, boolean failed) {
    Duration keyTtl = Duration.ofSeconds(signing.policy().keyTtlSeconds());
    boolean isAwaited =
        failed
            || new KeySteps(zone, signing).needsParent()
            || signing.parent().filter(it -> it.atAll().isEmpty()).isPresent();
    return isAwaited ? min(keyTtl.dividedBy(8), WHILE_WAITING) : keyTtl;
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private ParentView ask(DomainName zone, List<String> named) {
    try {
      return parents.ask(zone, named);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed.getMessage(), failed);
    }
  }

  /// Drops what is known of all other zones.
  void keepOnly(Set<DomainName> zones) {
    entries.keySet().retainAll(zones);
  }
}
