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
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Answers queries that ask for signatures, from zones of every kind. Safe for use by several
/// threads.
public final class SignedAnswers {

  /// Queries that may wait for signatures: about a tenth of a second of work.
  private static final int MOST_WAITING = 1024;

  static final Answer BUSY =
      Answer.error(
          Rcode.SERVFAIL,
          new ExtendedError(ExtendedError.OTHER, "too many queries wait for signatures"));

  private final Signer signer;
  private final SignedZones signedElsewhere = new SignedZones();
  private final Semaphore places = new Semaphore(MOST_WAITING);

  public SignedAnswers(Signer signer) {
    this.signer = signer;
  }

  /// A query with the DO bit.
  ///
  /// @param compactOk whether the client accepts NXDOMAIN beside a compact proof
  record Query(Zones zones, DomainName name, RecordType type, boolean compactOk) {}

  /// Whether compiled answers of zones that the nodes sign may be sent without a check.
  boolean isUntroubled() {
    return !signer.isTroubled();
  }

  /// The answer, for which signatures are computed if necessary.
  Answer answer(Query query, WeightedDraw draw) {
    return answer(query, draw, true).orElseThrow();
  }

  /// The answer; empty if a signature would have to be computed.
  Optional<Answer> keptAnswer(Query query, WeightedDraw draw) {
    return answer(query, draw, false);
  }

  private Optional<Answer> answer(Query query, WeightedDraw draw, boolean mayCompute) {
    Zones zones = query.zones();
    Optional<Zone> zone =
        Lookup.authority(zones, query.name(), query.type()).filter(it -> it.signing().isPresent());
    if (zone.isEmpty()) {
      return Optional.of(
          draw.from(Lookup.signedAnswer(zones, query.name(), query.type(), signedElsewhere)));
    }
    Optional<SigningProblem> problem = signer.problem(zone.get());
    if (problem.isPresent()) {
      return Optional.of(Answer.error(Rcode.SERVFAIL, ExtendedError.of(problem.get())));
    }
    ZoneSigner zoneSigner = new ZoneSigner(signer, zone.get(), mayCompute);
    return Lookup.signedAnswer(zones, query.name(), query.type(), zoneSigner, draw::one)
        .map(draw::from)
        .map(answer -> query.compactOk() ? answer : Lookup.compact(answer))
        .map(answer ->
            signer
                .warning()
                .map(text -> answer.with(new ExtendedError(ExtendedError.OTHER, text)))
                .orElse(answer));
  }

  /// Runs `work` on the signer's threads, so that answers which are ready do not wait behind it;
  /// empty if too much waits there.
  <T> Optional<CompletableFuture<T>> later(Supplier<T> work) {
    return places.tryAcquire()
        ? Optional.of(
            CompletableFuture.supplyAsync(work, signer.threads())
                .whenComplete((_, _) -> places.release()))
        : Optional.empty();
  }
}
