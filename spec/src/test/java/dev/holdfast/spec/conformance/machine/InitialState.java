package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Bounds;
import dev.holdfast.spec.conformance.SpecState;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The start of every comparison, reached by ordinary commands: a store with one zone that has only
/// its apex, and a few permanent overrides.
///
/// @param lasting id of an override of all rules at all endpoints, with uses enough for any path
/// @param expired id of one that expires before the next generation
/// @param beside ids of two permanent ones that never apply: one is for another guard, one for
///   another endpoint
record InitialState(Bounds bounds, State start, long lasting, long expired, List<Long> beside) {

  static final Soa SOA =
      new Soa(60, DomainName.of("ns.example."), DomainName.of("ops.example."), 60, 60, 60, 60);
  static final Serial SERIAL = Serial.FIRST;
  static final RecordSets APEX_CONTENTS =
      RecordSets.of(
          RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.elsewhere.").toWire())));

  /// An id under which no override was ever granted.
  static final long UNKNOWN_OVERRIDE = 1000;

  /// The lifetime of overrides and claims: longer than any path.
  static final Duration LASTING = Duration.ofDays(1);

  static final List<String> RULES =
      List.of(NeverEmpty.RULE, MinAddresses.RULE, Rule.ZONE_NOT_EMPTY);

  private static final int STANDING = 4;

  static InitialState of(Bounds bounds) {
    List<DomainName> names = new ArrayList<>(List.of(Numbers.APEX));
    bounds.endpoints().forEach(endpoint -> names.add(Numbers.owner(endpoint)));
    List<DomainName> elsewhere = List.of(Numbers.owner(SpecState.ELSEWHERE));
    Rules rules =
        Rules.NEWEST
            .with(Limit.OPEN_PLANS, bounds.openPlans())
            .with(Limit.SEALED_PLANS, bounds.sealedPlans());
    Step zone =
        step(
            State.EMPTY.with(rules),
            new Command.CreateZone(Numbers.APEX, SOA, SERIAL, APEX_CONTENTS));
    Step lasting = grant(zone, RULES, names, LASTING, Integer.MAX_VALUE);
    Step expired = grant(lasting, RULES, names, Duration.ofSeconds(1), 1);
    Step another = grant(expired, List.of(MaxRemoval.RULE), names, LASTING, 1);
    Step further = grant(another, RULES, elsewhere, LASTING, 1);
    if (further.state().lastOverride() != STANDING) {
      throw new IllegalStateException(further.state().lastOverride() + " overrides to begin with");
    }
    return new InitialState(
        bounds,
        further.state(),
        granted(lasting),
        granted(expired),
        List.of(granted(another), granted(further)));
  }

  /// The state machine's id of a specified override.
  static long idOf(int override) {
    return STANDING + override;
  }

  /// The specification's number of an override; 0 or less for the permanent ones.
  static int numberOf(long id) {
    return Math.toIntExact(id - STANDING);
  }

  private static Step grant(
      Step before, List<String> rules, List<DomainName> names, Duration validFor, int uses) {
    return step(before.state(), new Command.GrantOverride(rules, names, validFor, uses));
  }

  private static Step step(State state, Command command) {
    return Protocol.apply(state, Request.of("operator", command), Numbers.BEGINNING);
  }

  private static long granted(Step step) {
    return switch (step.reply().outcome()) {
      case Outcome.OverrideGranted(long override) -> override;
      case Outcome other -> throw new IllegalStateException("no override granted: " + other);
    };
  }
}
