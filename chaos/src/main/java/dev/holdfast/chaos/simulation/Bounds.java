package dev.holdfast.chaos.simulation;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Rules;

/// The limits of one run. Some are so low that callers reach them often.
///
/// They leave the headroom that the callers need at least: one plan for each endpoint that is not
/// live yet, and contents with both families of addresses.
final class Bounds {

  private static final double LOWERED = 0.6;

  private Bounds() {}

  static Rules draw(SeededRandom random) {
    Rules rules = Rules.NEWEST;
    rules = lower(rules, Limit.OPEN_PLANS_OF_CALLER, 1, 3, random);
    rules = lower(rules, Limit.OPEN_PLANS, 4, 8, random);
    rules = lower(rules, Limit.SEALED_PLANS, 16, 18, random);
    rules = lower(rules, Limit.STAGED_OCTETS_OF_CALLER, 2_000, 4_000, random);
    rules = lower(rules, Limit.STAGED_OCTETS, 20_000, 30_000, random);
    rules = lower(rules, Limit.RECORD_SETS, 2, 2, random);
    rules = lower(rules, Limit.ENDPOINT_OCTETS, 300, 400, random);
    rules = lower(rules, Limit.FROZEN_ENDPOINTS, 1, 2, random);
    rules = lower(rules, Limit.CLAIMS, 1, 2, random);
    return rules;
  }

  private static Rules lower(Rules rules, Limit limit, long least, long most, SeededRandom random) {
    long drawn = random.between(least, most);
    return random.happens(LOWERED) ? rules.with(limit, drawn) : rules;
  }
}
