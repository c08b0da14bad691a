package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.Target.Served;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.route53.model.ChangeStatus;

/// The changes of a hosted zone that Route 53 has accepted and its name servers may not have yet.
final class Route53Propagation {

  private static final Logger log = LoggerFactory.getLogger(Route53Propagation.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration AFTER_A_FAILURE = Duration.ofMinutes(1);

  private record Sent(String id, List<TargetChange> changes, long nanos) {}

  private final Route53Service service;
  private final DomainName zone;
  private final RequestRate.Clock clock;
  private final Queue<Sent> sent = new ArrayDeque<>();
  private long next;

  Route53Propagation(Route53Service service, DomainName zone, RequestRate.Clock clock) {
    this.service = service;
    this.zone = zone;
    this.clock = clock;
  }

  /// @param id the ID under which Route 53 reports the batch's status
  void add(String id, List<TargetChange> batch) {
    if (sent.isEmpty()) {
      next = clock.nanos() + POLL_INTERVAL.toNanos();
    }
    sent.add(new Sent(id.replaceFirst("^/change/", ""), List.copyOf(batch), clock.nanos()));
  }

  Set<DomainName> owners() {
    Set<DomainName> owners = new HashSet<>();
    sent.forEach(batch -> batch.changes().forEach(change -> owners.add(change.owner())));
    return owners;
  }

  /// Returns the batches that have reached all name servers. It polls the oldest batch first, and
  /// the next one only if that has arrived.
  List<Served> served() {
    List<Served> served = new ArrayList<>();
    while (!sent.isEmpty() && clock.nanos() - next >= 0) {
      if (isServed(sent.element())) {
        Sent batch = sent.remove();
        served.add(new Served(batch.changes(), Duration.ofNanos(clock.nanos() - batch.nanos())));
      }
    }
    return served;
  }

  private boolean isServed(Sent batch) {
    try {
      ChangeStatus status =
          service
              .callOnce(zone, client -> client.getChange(request -> request.id(batch.id())))
              .changeInfo()
              .status();
      if (status == ChangeStatus.INSYNC) {
        return true;
      }
      next = clock.nanos() + POLL_INTERVAL.toNanos();
    } catch (TargetException trouble) {
      next = clock.nanos() + AFTER_A_FAILURE.toNanos();
      if (!trouble.isUnreachable()) {
        log.warn(
            "{} Without the right to route53:GetChange, plans are reported a minute later.",
            trouble.getMessage());
        sent.clear();
      }
    }
    return false;
  }
}
