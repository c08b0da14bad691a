package dev.holdfast.guard;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// A recorded permission to break named guards at named endpoints, a few times and until an
/// instant.
///
/// An override of `never-empty` also covers the DHCP leases at and below its names. These are the
/// names with a DHCID record, which their DHCP server removes by design (RFC 4703, section 5.5). An
/// override without an end covers only such leases.
///
/// @param id the number by which a change names the override it uses
/// @param rules names of the guards it lifts, sorted
/// @param endpoints the owner names it covers, in canonical order; no wildcards, no "all"
/// @param usesLeft how many more changes may use it
/// @param granted who granted it, when, and why
/// @param forEnactors whether every enactment of a plan brings it without naming it
/// @param plans of an override for enactors, the sealed plans that have taken a use. Further slices
///   of these plans take none
/// @param onlyForPlan the plan for which it was granted, or 0. That plan has the only use from the
///   start, so no other change can take one
public record GuardOverride(
    long id,
    List<String> rules,
    List<DomainName> endpoints,
    Instant expiresAt,
    int usesLeft,
    Change granted,
    @Since(Feature.OVERRIDES_FOR_ENACTORS) boolean forEnactors,
    @Since(Feature.OVERRIDES_FOR_ENACTORS) List<Long> plans,
    @Since(Feature.OVERRIDES_FOR_PLANS) long onlyForPlan) {

  /// When an override without an end expires.
  public static final Instant NO_END = Instant.parse("9999-12-31T23:59:59Z");

  public GuardOverride {
    rules = rules.stream().sorted().distinct().toList();
    endpoints = endpoints.stream().sorted().distinct().toList();
    plans = List.copyOf(plans);
  }

  /// An override that is not tied to one plan.
  public GuardOverride(
      long id,
      List<String> rules,
      List<DomainName> endpoints,
      Instant expiresAt,
      int usesLeft,
      Change granted,
      boolean forEnactors,
      List<Long> plans) {
    this(id, rules, endpoints, expiresAt, usesLeft, granted, forEnactors, plans, 0);
  }

  /// This override with its only use given to the plan of `generation`.
  public GuardOverride tiedTo(long generation) {
    return new GuardOverride(
        id, rules, endpoints, expiresAt, 0, granted, true, List.of(generation), generation);
  }

  public boolean isForOnePlan() {
    return onlyForPlan != 0;
  }

  public boolean lifts(String rule, DomainName endpoint) {
    return hasEnd() && rules.contains(rule) && names(endpoint);
  }

  private boolean names(DomainName endpoint) {
    return Collections.binarySearch(endpoints, endpoint) >= 0;
  }

  /// Whether an enactment of the plan of `generation` brings this override without naming it.
  public boolean isOfferedTo(long generation, Instant now) {
    return forEnactors && !isExpired(now) && (usesLeft > 0 || plans.contains(generation));
  }

  /// Whether it permits that the DHCP lease at `endpoint` ends.
  public boolean endsLease(String rule, DomainName endpoint) {
    return rule.equals(NeverEmpty.RULE)
        && rules.contains(rule)
        && endpoints.stream().anyMatch(endpoint::isWithin);
  }

  public boolean hasEnd() {
    return !expiresAt.equals(NO_END);
  }

  public boolean isExpired(Instant now) {
    return !now.isBefore(expiresAt);
  }

  /// One without an end has no limited number of uses either.
  public GuardOverride usedOnce() {
    return !hasEnd()
        ? this
        : new GuardOverride(
            id, rules, endpoints, expiresAt, usesLeft - 1, granted, forEnactors, plans);
  }

  /// This override after an enactment of the plan of `generation` has needed it.
  ///
  /// @param isSealed which plans can still be enacted; the others are forgotten
  public GuardOverride usedBy(long generation, LongPredicate isSealed) {
    if (!forEnactors || !hasEnd()) {
      return usedOnce();
    }
    if (plans.contains(generation)) {
      return this;
    }
    List<Long> users =
        Stream.concat(plans.stream().filter(isSealed::test), Stream.of(generation)).toList();
    return new GuardOverride(id, rules, endpoints, expiresAt, usesLeft - 1, granted, true, users);
  }
}
