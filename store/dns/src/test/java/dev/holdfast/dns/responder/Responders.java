package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;

/// Creates responders that have neither TSIG keys nor signing keys.
public final class Responders {

  private Responders() {}

  static Responder withoutKeys(AnswerPolicy policy) {
    return withoutKeys(policy, RandomSource.RANDOM, ResponseOptions.standard(), RateLimit.none());
  }

  static Responder withoutKeys(
      AnswerPolicy policy, RandomSource random, ResponseOptions options, RateLimit limit) {
    return new Responder(
        policy, new TsigVerifier(TsigKeys.NONE), unsigned(), random, options, limit);
  }

  /// For a server without signing keys and without private zones.
  public static SignedAnswers unsigned() {
    return new SignedAnswers(Signer.withoutSecret(), new SignedZones(zones -> zones));
  }
}
