package dev.holdfast.agents.outside;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.Claim;
import dev.holdfast.v1.ClaimEnactmentRequest;
import dev.holdfast.v1.ListHeldEndpointsRequest;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.ListTargetsRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanState;
import dev.holdfast.v1.ReportEnactmentRequest;
import dev.holdfast.v1.RequestHeader;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Claims plans for a target and reports which ones it holds, so that cleanup keeps those plans and
/// `holdfast target show` lists them. The generations of direct changes and rollbacks are not
/// reported, because they are not sealed plans.
final class TargetReports {

  private static final Logger log = LoggerFactory.getLogger(TargetReports.class);

  private static final Duration CLAIM = Duration.ofMinutes(10);

  /// Above this many claims in the store, an enactor ends old ones. All targets share the limit.
  static final long CLAIM_THRESHOLD = Limit.CLAIMS.usual() / 2;

  private final HoldfastClient client;
  private final String target;
  private final String reason;
  private final Map<DomainName, Long> reported = new HashMap<>();
  private boolean loaded;

  TargetReports(HoldfastClient client, String target, DomainName zone) {
    this.client = client;
    this.target = target;
    this.reason = "writing " + zone;
  }

  void claim(List<TargetChange> changes) {
    Set<Long> generations =
        changes.stream().map(TargetChange::generation).collect(Collectors.toSet());
    generations.retainAll(sealed());
    // After an outage, more plans may be due than the store has claims.
    List<Long> newest =
        generations.stream().sorted(Comparator.reverseOrder()).limit(CLAIM_THRESHOLD / 2).toList();
    if (!newest.isEmpty()) {
      endOldClaims(newest.size());
      newest.forEach(generation -> claim(generation, CLAIM));
    }
  }

  /// Makes space for `more` claims by letting the oldest of this target's enactors expire. A claim
  /// does not simply end with the write, because a slower enactor of the target shares it.
  private void endOldClaims(int more) {
    var targets = client.targets().list(ListTargetsRequest.getDefaultInstance()).toList();
    long lasting =
        targets.stream()
            .flatMap(it -> it.getClaimsList().stream())
            .filter(it -> !it.getExpired() && !lasts(it, Limits.CLAIM_LIFE_MIN))
            .count();
    targets.stream()
        .filter(it -> it.getName().equals(target))
        .flatMap(it -> it.getClaimsList().stream())
        .filter(it -> !it.getExpired() && lasts(it, CLAIM))
        .map(Claim::getGeneration)
        .sorted()
        .limit(Math.max(0, lasting + more - CLAIM_THRESHOLD))
        .forEach(generation -> claim(generation, Limits.CLAIM_LIFE_MIN));
  }

  private static boolean lasts(Claim claim, Duration time) {
    return claim.getExpiresAt().getSeconds() - claim.getClaimedAt().getSeconds()
        == time.toSeconds();
  }

  private void claim(long generation, Duration time) {
    ClaimEnactmentRequest request =
        ClaimEnactmentRequest.newBuilder()
            .setHeader(header(reason))
            .setTarget(target)
            .setGeneration(generation)
            .setValidFor(TimeMessages.message(time))
            .build();
    unlessRefused(() -> client.targets().claim(request));
  }

  static Map<DomainName, Long> generations(TargetZone held) {
    Map<DomainName, Long> generations = new HashMap<>();
    held.endpoints().forEach((owner, one) -> generations.put(owner, one.generation()));
    return generations;
  }

  /// @param delay until the name servers had the changes, if it was measured
  void report(List<TargetChange> written, Optional<Duration> delay) {
    report(
        written.stream().collect(Collectors.toMap(TargetChange::owner, TargetChange::generation)),
        delay);
  }

  /// Reports what is new in `generations`, as they were read from the target.
  void report(Map<DomainName, Long> generations) {
    report(generations, Optional.empty());
  }

  private void report(Map<DomainName, Long> generations, Optional<Duration> delay) {
    load();
    Map<Long, List<DomainName>> unreported =
        generations.entrySet().stream()
            .filter(one -> one.getValue() > reported.getOrDefault(one.getKey(), 0L))
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getValue,
                    TreeMap::new,
                    Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    if (unreported.isEmpty()) {
      return;
    }
    Set<Long> sealed = sealed();
    unreported.forEach((generation, owners) -> {
      if (sealed.contains(generation)) {
        report(generation, owners, delay);
      }
      owners.forEach(owner -> reported.put(owner, generation));
    });
  }

  private void report(long generation, List<DomainName> owners, Optional<Duration> delay) {
    ReportEnactmentRequest.Builder request =
        ReportEnactmentRequest.newBuilder().setTarget(target).setGeneration(generation);
    delay.ifPresent(time -> request.setDelay(TimeMessages.message(time)));
    String why =
        delay
            .map(time -> "%s, name servers had it after %d s".formatted(reason, time.toSeconds()))
            .orElse(reason);
    for (int from = 0; from < owners.size(); from += Limits.NAMES_PER_CALL) {
      int to = Math.min(owners.size(), from + Limits.NAMES_PER_CALL);
      List<String> names = owners.subList(from, to).stream().map(DomainName::toString).toList();
      unlessRefused(() ->
          client
              .targets()
              .report(request.clone().setHeader(header(why)).addAllEndpoints(names).build()));
    }
  }

  /// Gives the request an id of its own, so that the client does not retry it if the store
  /// throttles it.
  private static RequestHeader header(String why) {
    return RequestHeader.newBuilder()
        .setRequestId(UUID.randomUUID().toString())
        .setReason(why)
        .build();
  }

  private void load() {
    if (loaded) {
      return;
    }
    try {
      client
          .targets()
          .held(ListHeldEndpointsRequest.newBuilder().setTarget(target).build())
          .forEach(held -> reported.put(DomainName.of(held.getName()), held.getGeneration()));
    } catch (NotFoundException _) {
      // Nothing was reported of this target.
    }
    loaded = true;
  }

  private Set<Long> sealed() {
    return client
        .plans()
        .list(ListPlansRequest.newBuilder().addStates(PlanState.PLAN_STATE_SEALED).build())
        .map(Plan::getGeneration)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /// Runs `call`, and only logs a refusal. Cleanup can delete a plan at any time, and claims and
  /// reports have limits, but neither may keep a change from the target.
  private static void unlessRefused(Runnable call) {
    try {
      call.run();
    } catch (RefusedException | ThrottledException | OverLimitException refused) {
      log.info("The store refused a claim or a report. {}", refused.getMessage());
    }
  }
}
