package dev.holdfast.dns.responder;

import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;

/// Creates responders that have neither TSIG keys nor signing keys.
final class Responders {

  private Responders() {}

  static Responder withoutKeys(AnswerPolicy policy) {
    return withoutKeys(policy, RandomSource.RANDOM, ResponseOptions.standard(), RateLimit.none());
  }

  static Responder withoutKeys(
      AnswerPolicy policy, RandomSource random, ResponseOptions options, RateLimit limit) {
    return new Responder(
        policy,
        new TsigVerifier(TsigKeys.NONE),
        new SignedAnswers(Signer.withoutSecret()),
        random,
        options,
        limit);
  }
}
