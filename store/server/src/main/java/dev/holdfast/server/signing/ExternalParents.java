package dev.holdfast.server.signing;

import dev.holdfast.dns.signer.ParentQuery;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.signing.ParentView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds and asks the servers of parent zones that are not in this store. These are the servers
/// that an operator has named, or else those that `resolver` returns.
public record ExternalParents(Optional<HostPort> resolver) {

  private static final Logger LOG = LoggerFactory.getLogger(ExternalParents.class);
  private static final int DNS_PORT = 53;

  /// A client repeats a request after 3 seconds.
  private static final Duration WITHIN_A_REQUEST = Duration.ofSeconds(2);

  boolean canFind(List<String> named) {
    return !named.isEmpty() || resolver.isPresent();
  }

  /// Asks all servers of the parent.
  ParentView ask(DomainName zone, List<String> named) throws IOException {
    ParentQuery query = new ParentQuery(zone);
    return query.ask(servers(query, named));
  }

  /// The answer of the first server that gives one, for a caller that waits. It is empty if the
  /// servers are not known, or if none answers in time.
  public Optional<ParentView> askOne(DomainName zone, List<String> named) {
    if (!canFind(named)) {
      return Optional.empty();
    }
    FutureTask<ParentView> answer = new FutureTask<>(() -> firstAnswer(zone, named));
    Thread.startVirtualThread(answer);
    try {
      return Optional.of(answer.get(WITHIN_A_REQUEST.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException failed) {
      LOG.warn("The DS records of {} were not checked: {}", zone, failed.getCause().getMessage());
    } catch (TimeoutException _) {
      LOG.warn("The DS records of {} were not checked: the parent did not answer in time", zone);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    answer.cancel(true);
    return Optional.empty();
  }

  private ParentView firstAnswer(DomainName zone, List<String> named) throws IOException {
    ParentQuery query = new ParentQuery(zone);
    List<ParentQuery.Server> servers = servers(query, named);
    for (ParentQuery.Server server : servers.subList(0, servers.size() - 1)) {
      try {
        return query.ask(List.of(server));
      } catch (IOException failed) {
        LOG.debug("The next server of the parent of {} is asked: {}", zone, failed.getMessage());
      }
    }
    return query.ask(List.of(servers.getLast()));
  }

  private List<ParentQuery.Server> servers(ParentQuery query, List<String> named)
      throws IOException {
    return named.isEmpty()
        ? query.servers(resolver.orElseThrow().toSocketAddress(), DNS_PORT)
        : named.stream()
            .map(it -> new ParentQuery.Server(it, List.of(HostPort.parse(it).toSocketAddress())))
            .toList();
  }
}
