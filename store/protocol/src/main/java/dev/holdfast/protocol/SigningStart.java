package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// SignZone: the first keys of a zone, which may have been signed elsewhere until now.
final class SigningStart {

  /// Where a signature has the tag of its key (RFC 4034, section 3.1).
  private static final int TAG_AT = 16;

  private SigningStart() {}

  static Transition signZone(State state, Zone zone, KeyChange.SignZone sign, Change change) {
    Signing signing =
        Signing.begin(
            sign.policy(),
            stage(zone, sign.policy(), sign.shared(), otherKeys(zone, sign)),
            KeyRole.of(sign.zsk(), change.at()),
            KeyRole.of(sign.ksk(), change.at()),
            sign.time());
    Optional<Refusal> refusal =
        OverrideUse.problem(state, sign.overrides())
            .or(() -> unknownToResolvers(zone, sign))
            .or(() -> unusable(zone.name(), signing));
    if (refusal.isPresent()) {
      return Transition.refused(state, refusal.get());
    }
    State signed = SigningTransitions.with(state, zone, Optional.of(signing), change);
    LiveWriter.Result written =
        withoutOldSignatures(signed.with(Freezes.NONE), zone, sign.overrides(), change);
    return written.refused()
        ? Transition.of(state, new Outcome.Refused(written.refusals()))
        : new Transition(
            written.state().with(state.freezes()),
            new Outcome.KeysChanged(SigningTransitions.summary(signing)),
            written.events());
  }

  /// The keys that the zone had stay published: caches hold signatures made with them.
  private static List<Dnskey> otherKeys(Zone zone, KeyChange.SignZone sign) {
    Stream<Dnskey> earlier =
        Signatures.areIn(zone) || sign.shared() ? published(zone).stream() : Stream.empty();
    return Stream.concat(earlier, sign.otherKeys().stream())
        .filter(key -> !key.equals(sign.ksk().dnskey()) && !key.equals(sign.zsk().dnskey()))
        .toList();
  }

  private static List<Dnskey> published(Zone zone) {
    return values(zone, RecordType.DNSKEY).filter(Dnskey::isOne).map(Dnskey::new).toList();
  }

  private static Stream<Rdata> values(Zone zone, RecordType type) {
    return zone.contents(zone.name()).find(type).stream().flatMap(set -> set.rdata().stream());
  }

  /// Resolvers trust a zone that was signed elsewhere by its keys, and would reject others.
  private static Optional<Refusal> unknownToResolvers(Zone zone, KeyChange.SignZone sign) {
    if (!Signatures.areIn(zone) || sign.shared()) {
      return Optional.empty();
    }
    List<Dnskey> known = published(zone);
    return Stream.of(sign.ksk(), sign.zsk())
        .map(SigningKey::dnskey)
        .filter(key ->
            !known.contains(key) || (key.equals(sign.ksk().dnskey()) && !signsKeys(zone, key)))
        .findFirst()
        .map(key ->
            new Refusal.KeyNotTrusted(
                zone.name(), key.tag(), known.stream().map(Dnskey::tag).toList()));
  }

  private static boolean signsKeys(Zone zone, Dnskey key) {
    return values(zone, RecordType.RRSIG)
        .filter(signature -> signature.length() > TAG_AT + Short.BYTES)
        .map(signature -> ByteBuffer.wrap(signature.toBytes()))
        .anyMatch(signature ->
            signature.getChar(0) == RecordType.DNSKEY.code()
                && signature.getChar(TAG_AT) == key.tag());
  }

  /// Each record set needs a signature of every algorithm among the keys (RFC 4035, section 2.2).
  static Optional<Refusal> unusable(DomainName apex, Signing signing) {
    List<Dnskey> others = signing.stage().otherKeys();
    int algorithm = signing.ksk().key().dnskey().algorithm();
    int most = Stage.MOST_OTHER_KEYS;
    if (others.size() > most) {
      return Optional.of(new Refusal.TooManyOtherKeys(apex, most, algorithm, others.size()));
    }
    return others.stream()
        .filter(key -> key.algorithm() != algorithm)
        .findFirst()
        .map(key -> new Refusal.OtherAlgorithm(apex, most, algorithm, key.tag(), key.algorithm()));
  }

  /// The stage in which a zone begins, or begins again.
  static Stage stage(Zone zone, SigningPolicy policy, boolean shared, List<Dnskey> otherKeys) {
    if (shared) {
      return Stage.of(Stage.Kind.SHARED, otherKeys, Duration.ZERO);
    }
    long seconds = Math.max(policy.keyTtlSeconds(), zone.soa().ttlSeconds());
    for (Endpoint endpoint : zone.endpoints().values()) {
      seconds = Math.max(seconds, cachedSeconds(endpoint));
    }
    return Stage.of(
        Stage.Kind.STARTING,
        otherKeys,
        Duration.ofSeconds(Math.min(seconds, SigningPolicy.LONGEST_CACHED.toSeconds())));
  }

  /// PastTtlsCount: a server that is behind may still answer with a TTL that was lowered.
  private static long cachedSeconds(Endpoint endpoint) {
    long seconds = longestTtl(endpoint.live().contents());
    for (Live past : endpoint.history()) {
      seconds = Math.max(seconds, longestTtl(past.contents()));
    }
    return seconds;
  }

  private static int longestTtl(RecordSets contents) {
    int seconds = 0;
    for (RecordSet set : contents) {
      seconds = Math.max(seconds, set.ttlSeconds());
    }
    return seconds;
  }

  /// [LiveWriter] leaves out what signing adds, so writing the same contents again deletes it.
  private static LiveWriter.Result withoutOldSignatures(
      State signed, Zone zone, List<Long> overrides, Change change) {
    List<DomainName> owners = new ArrayList<>();
    zone.endpoints()
        .forEach((owner, endpoint) -> {
          RecordSets contents = endpoint.live().contents();
          if (Signatures.unsigned(contents, owner.equals(zone.name())) != contents) {
            owners.add(owner);
          }
        });
    State drawn = owners.isEmpty() ? signed : signed.drawingGeneration();
    LiveWriter writer =
        new LiveWriter(
                drawn,
                drawn.lastGeneration(),
                change,
                OverrideUse.of(drawn, overrides),
                Command.Mode.ATOMIC)
            .by(new Provenances.Writer.Nodes());
    for (DomainName owner : owners) {
      writer.propose(drawn.zones().nameIn(zone.name(), owner), zone.contents(owner));
    }
    return writer.conclude();
  }
}
