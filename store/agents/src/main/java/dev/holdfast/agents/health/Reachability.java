package dev.holdfast.agents.health;

import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Target;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Decides whether a missing route is the fault of a backend or of this planner.
///
/// A machine that learns its routes from BGP or from a tunnel loses the route to a site when that
/// site dies. If the planner then abstained, the dead address would stay in the answer. But if it
/// always voted, a planner without IPv6, or one whose own link is down, would take healthy backends
/// out. So a missing route counts against a backend only if both of these hold:
///
/// 1. The planner has reached that backend before: in this run, or according to the votes that the
///    store has from an earlier run. All checks that connect to one address share this knowledge.
/// 2. The planner still reaches another backend, the witness. A witness has responded to its last
///    check, and has a route at this moment. Without that route, a planner that loses its whole
///    network would vote on the strength of results from before that loss.
///
/// For example, a planner checks 10.1.0.5 and 10.2.0.5:
///
/// | event | result for 10.1.0.5 |
/// |---|---|
/// | Both respond. | up |
/// | The route to 10.1.0.0/16 is withdrawn. | down, with 10.2.0.5 as the witness |
/// | The planner restarts. | down, once 10.2.0.5 has responded |
/// | The planner's link goes down. | none |
final class Reachability {

  /// How well the planner knows that it has reached a backend.
  enum Evidence {
    NONE,

    /// The witness must have the backend's address family, because this evidence also fits a
    /// planner that never had IPv6. There are two such cases. A stored vote may come from another
    /// machine, or from release 0.4.0, which voted without a route too. And a name may have moved
    /// to addresses of the other family.
    LIKELY,

    CERTAIN
  }

  /// An address or a name to which checks connect.
  private static final class Destination {
    final Set<HealthCheck> checks = new HashSet<>(2);
    Evidence evidence = Evidence.NONE;
  }

  private final Routes routes;
  private final Map<Target, Destination> destinations = new HashMap<>();

  /// The [HealthCheck#key] of each check that has a stored vote and has not started yet.
  private final Set<String> voted = new HashSet<>();

  // The checks that got a response the last time, each with the address that has responded.
  private final SequencedMap<HealthCheck, InetAddress> ipv4Witnesses = new LinkedHashMap<>();
  private final SequencedMap<HealthCheck, InetAddress> ipv6Witnesses = new LinkedHashMap<>();

  Reachability(Routes routes) {
    this.routes = routes;
  }

  /// Takes a stored vote of this planner, before the check with that key starts.
  synchronized void rememberVote(String key) {
    voted.add(key);
  }

  synchronized void start(HealthCheck check) {
    destinations.computeIfAbsent(target(check), _ -> new Destination()).checks.add(check);
    if (!voted.isEmpty() && voted.remove(check.key())) {
      raise(check, Evidence.LIKELY);
    }
  }

  synchronized void stop(HealthCheck check) {
    noResponse(check);
    destinations.computeIfPresent(
        target(check),
        (_, destination) -> {
          destination.checks.remove(check);
          return destination.checks.isEmpty() ? null : destination;
        });
  }

  /// Notes that the backend has responded from `address`, even if with an error.
  synchronized void responded(HealthCheck check, InetAddress address) {
    Destination destination = destinations.get(target(check));
    if (destination != null && destination.checks.contains(check)) {
      raise(check, Evidence.CERTAIN);
      noResponse(check);
      witnessesLike(address).put(check, address);
    }
  }

  synchronized void noResponse(HealthCheck check) {
    ipv4Witnesses.remove(check);
    ipv6Witnesses.remove(check);
  }

  /// Whether the missing route to `address` counts against the backend of `check`.
  synchronized boolean blamesBackend(HealthCheck check, InetAddress address)
      throws NotCheckedException {
    Destination destination = destinations.get(target(check));
    return switch (destination == null ? Evidence.NONE : destination.evidence) {
      case NONE -> false;
      case LIKELY -> hasWitness(witnessesLike(address));
      case CERTAIN -> hasWitness(ipv4Witnesses) || hasWitness(ipv6Witnesses);
    };
  }

  /// Drops each witness that has lost its route, so that it is not tried again for every backend.
  private boolean hasWitness(SequencedMap<HealthCheck, InetAddress> witnesses)
      throws NotCheckedException {
    while (!witnesses.isEmpty() && !routes.leadTo(witnesses.lastEntry().getValue())) {
      witnesses.pollLastEntry();
    }
    return !witnesses.isEmpty();
  }

  private SequencedMap<HealthCheck, InetAddress> witnessesLike(InetAddress address) {
    return address instanceof Inet6Address ? ipv6Witnesses : ipv4Witnesses;
  }

  private void raise(HealthCheck check, Evidence found) {
    Target target = target(check);
    Destination destination = destinations.get(target);
    if (destination.evidence != Evidence.CERTAIN) {
      destination.evidence = target instanceof Target.Address ? found : Evidence.LIKELY;
    }
  }

  private static Target target(HealthCheck check) {
    return check.checkAddress().isPresent() ? new Target.Address(check.address()) : check.target();
  }
}
