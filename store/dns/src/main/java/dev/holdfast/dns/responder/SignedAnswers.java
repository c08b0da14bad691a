package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.ExtendedError;
import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.signer.SigningProblem;
import dev.holdfast.dns.signer.ZoneSigner;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Answers queries with the DO bit. A zone may be unsigned, signed elsewhere and imported with its
/// signatures, or signed by the nodes. Safe for use by several threads.
public final class SignedAnswers {

  private static final Answer BUSY =
      Answer.error(
          Rcode.SERVFAIL,
          new ExtendedError(ExtendedError.OTHER, "too many queries wait for signatures"));

  private final Signer signer;
  private final SignedZones signedElsewhere;

  public SignedAnswers(Signer signer, SignedZones signedElsewhere) {
    this.signedElsewhere = signedElsewhere;
    this.signer = signer;
  }

  /// A query with the DO bit.
  ///
  /// @param compactOk whether the client accepts NXDOMAIN beside a compact proof
  /// @param choice see [Lookup#answer(Zones,DomainName,RecordType,UnaryOperator)]
  record Query(
      Zones zones,
      DomainName name,
      RecordType type,
      boolean compactOk,
      UnaryOperator<RecordSet> choice) {}

  /// Whether compiled answers with this node's signatures may be sent, because the signer's last
  /// check is recent and found no problem.
  boolean mayUseCompiled() {
    return !signer.isDegraded();
  }

  /// Returns the answer, and computes the signatures that are not cached.
  Answer answer(Query query, WeightedDraw draw) {
    return answer(query, draw, true).orElseThrow();
  }

  /// Returns the answer if all its signatures are cached, and otherwise empty.
  Optional<Answer> cachedAnswer(Query query, WeightedDraw draw) {
    return answer(query, draw, false);
  }

  private Optional<Answer> answer(Query query, WeightedDraw draw, boolean mayCompute) {
    Zones zones = query.zones();
    Optional<Zone> zone =
        Lookup.authority(zones, query.name(), query.type()).filter(it -> it.signing().isPresent());
    if (zone.isEmpty()) {
      return Optional.of(
          draw.from(
              Lookup.signedAnswer(
                  zones, query.name(), query.type(), signedElsewhere, query.choice())));
    }
    Optional<SigningProblem> problem = signer.problem(zone.get());
    if (problem.isPresent()) {
      return Optional.of(Answer.error(Rcode.SERVFAIL, ExtendedError.of(problem.get())));
    }
    ZoneSigner zoneSigner = new ZoneSigner(signer, zone.get(), mayCompute);
    boolean keepsNxdomain = query.compactOk() || zoneSigner.signing().policy().nxdomain();
    return Lookup.signedAnswer(
            zones, query.name(), query.type(), zoneSigner, draw::one, query.choice())
        .map(draw::from)
        .map(answer -> keepsNxdomain ? answer : Lookup.withoutNxdomain(answer))
        .map(answer ->
            signer
                .warning()
                .map(text -> answer.with(new ExtendedError(ExtendedError.OTHER, text)))
                .orElse(answer));
  }

  /// Answers on the signer's threads, so that answers that are ready are not delayed. The answer is
  /// an error if too many queries wait there.
  <T> CompletableFuture<T> later(Query query, WeightedDraw draw, Function<Answer, T> message) {
    Zone zone = Lookup.authority(query.zones(), query.name(), query.type()).orElseThrow();
    return signer
        .queue()
        .submit(
            zone.name(),
            zone.exists(query.name()),
            () -> message.apply(answer(query, draw)),
            () -> message.apply(BUSY));
  }
}
