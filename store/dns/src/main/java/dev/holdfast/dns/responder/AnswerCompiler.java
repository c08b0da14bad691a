package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.Header;
import dev.holdfast.dns.message.Question;
import dev.holdfast.dns.message.Request;
import dev.holdfast.dns.message.Response;
import dev.holdfast.dns.message.ResponseWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Compiles the answers to usual queries, and keeps those that will be needed again.
record AnswerCompiler(AnswerCache cache, SignedAnswers signed, RateLimit limit) {

  private static final Header HEADER = new Header(0, 0);

  /// Puts the first possible address into a compiled answer; each response gets its own.
  private static final WeightedDraw FIRST = new WeightedDraw(_ -> 0);

  /// Types that clients query for at any name.
  private static final Set<RecordType> ASKED_EVERYWHERE =
      Set.of(RecordType.A, RecordType.AAAA, RecordType.HTTPS);

  /// A signed weighted set needs a message for each address, and all are signed at once.
  private static final int MOST_SIGNED_ADDRESSES = 16;

  /// The answer to `query`, or null if it cannot be compiled.
  CompiledAnswer compile(AnswerCache.Version version, UsualQuery query) {
    Zones zones = version.zones().get();
    if (zones == null) {
      return null;
    }
    byte[] wire = Arrays.copyOf(query.question(), query.nameOctets());
    DomainName name = DomainName.fromWire(wire);
    RecordType type = new RecordType(query.type());
    Answer answer = Lookup.answer(zones, name, type);
    Optional<RecordSet> weighted = weightedEnd(answer);
    if (answer.reason().isPresent() || (weighted.isEmpty() && WeightedDraw.applies(answer))) {
      return null;
    }
    Zone zone = Lookup.authority(zones, name, type).orElseThrow();
    boolean kept = isKept(zone, name, type);
    boolean signsHere = query.dnssecOk() && zone.signing().isPresent();
    List<Answer> variants =
        signsHere || (query.dnssecOk() && Signatures.areIn(zone))
            ? signedVariants(new SignedAnswers.Query(zones, name, type, true), kept, weighted, zone)
            : List.of(FIRST.from(answer));
    List<byte[]> messages = messages(new Question(name, wire, type.code(), 1), variants);
    if (messages.isEmpty()) {
      return null;
    }
    CompiledAnswer compiled =
        new CompiledAnswer(
            query.hash(),
            limit.isOn() ? RateLimit.group(zones, name, answer) : 0,
            messages.getFirst(),
            variants.getFirst().rcode(),
            weighted,
            signsHere && weighted.isPresent() ? messages : List.of(),
            kept ? dependency(answer, zone, query) : ZoneVersion.ANY,
            signsHere);
    if (kept) {
      cache.add(version, compiled);
    }
    return compiled;
  }

  /// One answer, or one for each address of a weighted set; none if it is not worth compiling, or
  /// its signatures are not ready.
  private List<Answer> signedVariants(
      SignedAnswers.Query query, boolean kept, Optional<RecordSet> weighted, Zone zone) {
    if (!kept
        || weighted
            .filter(set -> zone.signing().isEmpty() || set.rdata().size() > MOST_SIGNED_ADDRESSES)
            .isPresent()) {
      return List.of();
    }
    List<Answer> variants = new ArrayList<>();
    if (weighted.isEmpty()) {
      signed.keptAnswer(query, FIRST).ifPresent(variants::add);
    } else {
      for (int i = 0; i < weighted.get().rdata().size(); i++) {
        variants.add(signed.answer(query, WeightedDraw.of(weighted.get(), i)));
      }
    }
    // The code beside a compact proof depends on the client.
    return variants.stream().allMatch(it -> it.rcode() == Rcode.NOERROR && it.reason().isEmpty())
        ? variants
        : List.of();
  }

  /// None if one does not fit a datagram.
  private static List<byte[]> messages(Question question, List<Answer> answers) {
    List<byte[]> messages = new ArrayList<>(answers.size());
    for (Answer answer : answers) {
      Response response =
          ResponseWriter.write(
              new Request.Query(HEADER, question, Edns.ABSENT),
              answer,
              List.of(),
              Transport.UDP_PAYLOAD_OCTETS,
              Transport.UDP_PAYLOAD_OCTETS);
      if (!response.whole()) {
        return List.of();
      }
      messages.add(response.octets());
    }
    return messages;
  }

  /// Whether to keep an answer. The records in the zones and a few types bound the number of
  /// answers, so queries for random names and types cannot fill the cache.
  private static boolean isKept(Zone zone, DomainName name, RecordType type) {
    RecordSets contents = zone.contents(name);
    return !contents.isEmpty()
        && !type.equals(RecordType.DS)
        && (ASKED_EVERYWHERE.contains(type)
            || contents.has(type)
            || (Signing.isOfKeys(type) && name.equals(zone.name())));
  }

  /// The weighted set that ends the answer, if it is the only one and nothing follows it.
  private static Optional<RecordSet> weightedEnd(Answer answer) {
    List<OwnedSet> sets = answer.answer();
    return sets.isEmpty()
            || !answer.authority().isEmpty()
            || !answer.glue().isEmpty()
            || !answer.additional().isEmpty()
        ? Optional.empty()
        : Optional.of(sets.getLast().set()).filter(RecordSet::isWeighted);
  }

  private ZoneVersion dependency(Answer answer, Zone zone, UsualQuery query) {
    if (!dependsOnNameAlone(answer)) {
      return cache.zoneVersion(zone.name());
    }
    return query.dnssecOk() ? cache.signingVersion(zone.name()) : ZoneVersion.ANY;
  }

  /// Whether only a change of the name in the question, or of a cut or redirection above it,
  /// changes the answer.
  private static boolean dependsOnNameAlone(Answer answer) {
    if (answer.answer().isEmpty()) {
      return false;
    }
    RecordType type = answer.answer().getFirst().set().type();
    return type.isAddress() || type.equals(RecordType.TXT);
  }
}
