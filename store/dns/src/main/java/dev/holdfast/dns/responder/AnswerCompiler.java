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
import dev.holdfast.dns.subnet.VariantSelector;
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
import java.util.function.UnaryOperator;

/// Compiles the response to a [FastPathQuery], and adds it to the cache if it is likely to be
/// needed again.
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
  private static final int MAX_SIGNED_ADDRESSES = 16;

  /// The answer to `query`, or null if it cannot be compiled. If it depends on the client, the
  /// result only has [CompiledAnswer#variants], which [#compileVariant] fills.
  CompiledAnswer compile(AnswerCache.Version version, FastPathQuery query) {
    Zones zones = version.zones().get();
    if (zones == null) {
      return null;
    }
    Asked asked = Asked.of(zones, query, 0);
    Answer answer = asked.lookUp();
    if (answer.reason().isPresent()) {
      return null;
    }
    Zone zone = asked.zone();
    boolean cacheable = isCacheable(zone, asked.question().name(), asked.type());
    ZoneVersion dependency = cacheable ? dependency(answer, zone, query) : ZoneVersion.ANY;
    Optional<RecordSet> varying = asked.choice().first();
    if (varying.isPresent() && !(cacheable && varying.get().hasVariants())) {
      return null;
    }
    CompiledAnswer compiled =
        varying.isPresent()
            ? withVariants(asked, query, varying.get(), dependency)
            : compile(asked, query, answer, cacheable, dependency);
    if (compiled != null && cacheable) {
      cache.add(version, compiled);
    }
    return compiled;
  }

  private static CompiledAnswer withVariants(
      Asked asked, FastPathQuery query, RecordSet set, ZoneVersion dependency) {
    return new CompiledAnswer(
        query.hash(),
        0,
        messages(asked.question(), List.of(Answer.bare(Rcode.NOERROR))).getFirst(),
        Rcode.NOERROR,
        Rotation.NONE,
        Optional.empty(),
        List.of(),
        dependency,
        false,
        Optional.of(new CompiledVariants(new VariantSelector(set))),
        CountedZones.OTHER);
  }

  /// The answer to `query` for the clients of one variant of `all`, or null if it cannot be
  /// compiled.
  CompiledAnswer compileVariant(
      AnswerCache.Version version, FastPathQuery query, CompiledAnswer all, int variant) {
    Zones zones = version.zones().get();
    if (zones == null) {
      return null;
    }
    Asked asked = Asked.of(zones, query, variant);
    Answer answer = asked.lookUp();
    // Another thread may have compiled `all` from newer zones, in which the variants differ.
    RecordSet set = all.variants().orElseThrow().selector().set();
    if (!asked.choice().isOnlyChoiceIn(set)) {
      return null;
    }
    CompiledAnswer compiled = compile(asked, query, answer, true, all.zone());
    if (compiled != null) {
      cache.addVariant(version, query, all, variant, compiled);
    }
    return compiled;
  }

  private CompiledAnswer compile(
      Asked asked, FastPathQuery query, Answer answer, boolean cacheable, ZoneVersion dependency) {
    Optional<RecordSet> weighted = trailingWeightedSet(answer);
    if (weighted.isEmpty() && WeightedDraw.applies(answer)) {
      return null;
    }
    Zone zone = asked.zone();
    DomainName name = asked.question().name();
    boolean signedByNodes = query.dnssecOk() && zone.signing().isPresent();
    List<Answer> draws =
        signedByNodes || (query.dnssecOk() && Signatures.areIn(zone))
            ? signedDraws(
                new SignedAnswers.Query(asked.zones(), name, asked.type(), true, asked.choice()),
                cacheable,
                weighted,
                zone)
            : List.of(FIRST.from(answer));
    List<byte[]> messages = messages(asked.question(), draws);
    if (messages.isEmpty()) {
      return null;
    }
    return new CompiledAnswer(
        query.hash(),
        limit.isOn() ? RateLimit.group(asked.zones(), name, answer) : 0,
        messages.getFirst(),
        draws.getFirst().rcode(),
        Rotation.in(messages.getFirst(), draws.getFirst()),
        weighted,
        signedByNodes && weighted.isPresent() ? messages : List.of(),
        dependency,
        signedByNodes,
        Optional.empty(),
        cache.countedZones().number(zone.name()));
  }

  /// Returns the signed answer, or for a weighted set one answer for each address. Returns an empty
  /// list if the answer is not worth compiling, or if its signatures are not ready.
  private List<Answer> signedDraws(
      SignedAnswers.Query query, boolean cacheable, Optional<RecordSet> weighted, Zone zone) {
    if (!cacheable
        || weighted
            .filter(set -> zone.signing().isEmpty() || set.rdata().size() > MAX_SIGNED_ADDRESSES)
            .isPresent()) {
      return List.of();
    }
    List<Answer> draws = new ArrayList<>();
    if (weighted.isEmpty()) {
      signed.cachedAnswer(query, FIRST).ifPresent(draws::add);
    } else {
      for (int i = 0; i < weighted.get().rdata().size(); i++) {
        draws.add(signed.answer(query, WeightedDraw.of(weighted.get(), i)));
      }
    }
    // A denial is not compiled, because its response code depends on the client's CO flag.
    return draws.stream().allMatch(it -> it.rcode() == Rcode.NOERROR && it.reason().isEmpty())
        ? draws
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

  private ZoneVersion dependency(Answer answer, Zone zone, FastPathQuery query) {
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

  private record Asked(Zones zones, Question question, RecordType type, FixedChoice choice) {
    static Asked of(Zones zones, FastPathQuery query, int variant) {
      byte[] wire = Arrays.copyOf(query.question(), query.nameOctets());
      Question question = new Question(DomainName.fromWire(wire), wire, query.type(), 1);
      return new Asked(zones, question, new RecordType(query.type()), new FixedChoice(variant));
    }

    Answer lookUp() {
      return Lookup.answer(zones, question.name(), type, choice);
    }

    Zone zone() {
      return Lookup.authority(zones, question.name(), type).orElseThrow();
    }
  }

  /// Chooses a given variant of the first set that needs a choice. An answer that needs a second
  /// choice, of a variant or of a CNAME's target, is not compiled.
  private static final class FixedChoice implements UnaryOperator<RecordSet> {
    private final int variant;
    private Optional<RecordSet> first = Optional.empty();
    private boolean needsMore;

    FixedChoice(int variant) {
      this.variant = variant;
    }

    @Override
    public RecordSet apply(RecordSet set) {
      first = first.or(() -> Optional.of(set));
      if (!first.get().equals(set)
          || variant > set.variants().size()
          || set.variant(variant).needsChoice()) {
        needsMore = true;
        return set.flattened();
      }
      return set.variant(variant);
    }

    Optional<RecordSet> first() {
      return first;
    }

    boolean isOnlyChoiceIn(RecordSet set) {
      return !needsMore && first.equals(Optional.of(set));
    }
  }
}
