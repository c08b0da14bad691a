package dev.holdfast.zone;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.signing.Signing;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/// The settings of a zone.
///
/// @param guards for all of the zone's endpoints
/// @param guardsAt for single endpoints, which count before the zone's; none empty
/// @param historyLimit how many earlier contents each endpoint keeps, 0 to [#MAX_HISTORY]
/// @param signing present if the nodes sign the zone
/// @param rollOutPolicy present if plans change the zone in stages
/// @param gateTrial what the policy's gate has answered before the first rollout
/// @param retirements in the order of their suffixes
/// @param formerKeyTtl the longest TTL of the keys of all signings that have ended
public record ZoneSettings(
    GuardSettings guards,
    TreePMap<DomainName, GuardSettings> guardsAt,
    int historyLimit,
    Optional<Signing> signing,
    Optional<RollOutPolicy> rollOutPolicy,
    Optional<GateAnswer> gateTrial,
    List<Retirement> retirements,
    Optional<Duration> formerKeyTtl) {

  public static final int MAX_HISTORY = 100;

  public static final ZoneSettings DEFAULT =
      new ZoneSettings(
          GuardSettings.NONE,
          TreePMap.empty(),
          10,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty());

  public ZoneSettings {
    checkHistory(historyLimit);
  }

  /// @throws IllegalArgumentException if no zone can keep as many earlier contents
  public static void checkHistory(int contents) {
    if (contents < 0 || contents > MAX_HISTORY) {
      throw new IllegalArgumentException(
          "a history of %d contents is not in 0..%d".formatted(contents, MAX_HISTORY));
    }
  }

  /// The guards in force at `owner`: its own, and where those are silent the zone's.
  public GuardSettings at(DomainName owner) {
    return guardsAt.isEmpty()
        ? guards
        : guardsAt.getOrDefault(owner, GuardSettings.NONE).within(guards);
  }

  public ZoneSettings withGuards(GuardSettings changed) {
    return new ZoneSettings(
        changed,
        guardsAt,
        historyLimit,
        signing,
        rollOutPolicy,
        gateTrial,
        retirements,
        formerKeyTtl);
  }

  public ZoneSettings withGuardsAt(DomainName owner, GuardSettings changed) {
    return new ZoneSettings(
        guards,
        changed.equals(GuardSettings.NONE) ? guardsAt.minus(owner) : guardsAt.plus(owner, changed),
        historyLimit,
        signing,
        rollOutPolicy,
        gateTrial,
        retirements,
        formerKeyTtl);
  }

  public ZoneSettings withHistoryLimit(int changed) {
    return new ZoneSettings(
        guards, guardsAt, changed, signing, rollOutPolicy, gateTrial, retirements, formerKeyTtl);
  }

  public ZoneSettings withSigning(Optional<Signing> changed) {
    return new ZoneSettings(
        guards,
        guardsAt,
        historyLimit,
        changed,
        rollOutPolicy,
        gateTrial,
        retirements,
        formerKeyTtl);
  }

  public ZoneSettings withFormerKeyTtl(Optional<Duration> changed) {
    return new ZoneSettings(
        guards, guardsAt, historyLimit, signing, rollOutPolicy, gateTrial, retirements, changed);
  }

  public ZoneSettings withRollOutPolicy(Optional<RollOutPolicy> changed) {
    return new ZoneSettings(
        guards,
        guardsAt,
        historyLimit,
        signing,
        changed,
        Optional.empty(),
        retirements,
        formerKeyTtl);
  }

  public ZoneSettings withGateTrial(Optional<GateAnswer> changed) {
    return new ZoneSettings(
        guards, guardsAt, historyLimit, signing, rollOutPolicy, changed, retirements, formerKeyTtl);
  }

  /// The permission with exactly this suffix.
  public Optional<Retirement> retirement(DomainName suffix) {
    return retirements.stream().filter(it -> it.suffix().equals(suffix)).findAny();
  }

  public ZoneSettings withRetirements(List<Retirement> changed) {
    return new ZoneSettings(
        guards,
        guardsAt,
        historyLimit,
        signing,
        rollOutPolicy,
        gateTrial,
        List.copyOf(changed),
        formerKeyTtl);
  }

  /// @param changed empty to remove the permission of this suffix
  public ZoneSettings withRetirement(DomainName suffix, Optional<Retirement> changed) {
    return withRetirements(
        Stream.concat(
                retirements.stream().filter(it -> !it.suffix().equals(suffix)), changed.stream())
            .sorted(Comparator.comparing(Retirement::suffix))
            .toList());
  }
}
