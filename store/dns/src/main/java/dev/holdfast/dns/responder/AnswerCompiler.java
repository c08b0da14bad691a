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
import dev.holdfast.dns.responder.AnswerCache.ZoneVersion;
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

/// Compiles the response to a [UsualQuery], and adds it to the cache if it is likely to be needed
/// again.
record AnswerCompiler(AnswerCache cache, SignedAnswers signed, RateLimit limit) {

  private static final Header HEADER = new Header(0, 0);

  /// A compiled answer contains the first selectable address of a weighted set. That address is
  /// overwritten in each response.
  private static final WeightedDraw FIRST = new WeightedDraw(_ -> 0);

  /// Types that clients query for at any name.
  private static final Set<RecordType> COMMON_TYPES =
      Set.of(RecordType.A, RecordType.AAAA, RecordType.HTTPS);

  /// A signed weighted set needs one message for each address, and all of them are signed at once.
  /// Larger sets are therefore not compiled.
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
    Optional<RecordSet> weighted = trailingWeightedSet(answer);
    if (answer.reason().isPresent() || (weighted.isEmpty() && WeightedDraw.applies(answer))) {
      return null;
    }
    Zone zone = Lookup.authority(zones, name, type).orElseThrow();
    boolean cacheable = isCacheable(zone, name, type);
    boolean signedByNodes = query.dnssecOk() && zone.signing().isPresent();
    List<Answer> variants =
        signedByNodes || (query.dnssecOk() && Signatures.areIn(zone))
            ? signedVariants(
                new SignedAnswers.Query(zones, name, type, true), cacheable, weighted, zone)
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
            signedByNodes && weighted.isPresent() ? messages : List.of(),
            cacheable ? dependency(answer, zone, query) : ZoneVersion.ANY,
            signedByNodes);
    if (cacheable) {
      cache.add(version, compiled);
    }
    return compiled;
  }

  /// Returns the signed answer, or for a weighted set one answer for each address. Returns an empty
  /// list if the answer is not worth compiling, or if its signatures are not ready.
  private List<Answer> signedVariants(
      SignedAnswers.Query query, boolean cacheable, Optional<RecordSet> weighted, Zone zone) {
    if (!cacheable
        || weighted
            .filter(set -> zone.signing().isEmpty() || set.rdata().size() > MOST_SIGNED_ADDRESSES)
            .isPresent()) {
      return List.of();
    }
    List<Answer> variants = new ArrayList<>();
    if (weighted.isEmpty()) {
      signed.cachedAnswer(query, FIRST).ifPresent(variants::add);
    } else {
      for (int i = 0; i < weighted.get().rdata().size(); i++) {
        variants.add(signed.answer(query, WeightedDraw.of(weighted.get(), i)));
      }
    }
    // A denial is not compiled, because its response code depends on the client's CO flag.
    return variants.stream().allMatch(it -> it.rcode() == Rcode.NOERROR && it.reason().isEmpty())
        ? variants
        : List.of();
  }

  /// Writes the answers in wire format. Returns an empty list if one of them does not fit into a
  /// datagram.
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

  /// Whether an answer belongs in the cache. Only existing names qualify, and only with their own
  /// types and a few common ones. So queries for random names and types cannot fill the cache.
  private static boolean isCacheable(Zone zone, DomainName name, RecordType type) {
    RecordSets contents = zone.contents(name);
    return !contents.isEmpty()
        && !type.equals(RecordType.DS)
        && (COMMON_TYPES.contains(type)
            || contents.has(type)
            || (Signing.isOfKeys(type) && name.equals(zone.name())));
  }

  /// Returns the last set of the answer section, if it is weighted and the other sections are
  /// empty. Its address is then at the very end of the message, where it is easy to overwrite.
  private static Optional<RecordSet> trailingWeightedSet(Answer answer) {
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
