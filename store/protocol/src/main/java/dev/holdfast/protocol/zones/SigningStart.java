package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.KnownDs;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// SignZone: the first keys of a zone, which may have been signed elsewhere until now.
final class SigningStart {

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
            .or(() -> unusable(zone.name(), signing))
            .or(() -> equalTags(state, zone.name(), signing));
    if (refusal.isPresent()) {
      return Transition.refused(state, refusal.get());
    }
    State signed = SigningTransitions.with(state, zone, Optional.of(signing), change);
    OverrideUse overrides = OverrideUse.of(state, sign.overrides());
    List<Refusal> bogus = KnownDs.ofSigning(state, signed.zones(), zone.name(), overrides);
    if (!bogus.isEmpty()) {
      return Transition.of(state, new Outcome.Refused(bogus));
    }
    LiveWriter.Result written =
        withoutOldSignatures(signed.with(Freezes.NONE), zone, overrides, change).conclude();
    // The writer takes the uses of the overrides only if it has changed an endpoint.
    State next = written.events().isEmpty() ? overrides.consumed(written.state()) : written.state();
    return written.refused()
        ? Transition.of(state, new Outcome.Refused(written.refusals()))
        : new Transition(
            next.with(state.freezes()),
            new Outcome.KeysChanged(SigningTransitions.summary(signing)),
            written.events());
  }

  /// The keys that the zone had stay published: caches hold signatures made with them.
  private static List<Dnskey> otherKeys(Zone zone, KeyChange.SignZone sign) {
    Stream<Dnskey> earlier =
        Signatures.areIn(zone) || sign.shared() ? KnownDs.published(zone).stream() : Stream.empty();
    return Stream.concat(earlier, sign.otherKeys().stream())
        .filter(key -> !key.equals(sign.ksk().dnskey()) && !key.equals(sign.zsk().dnskey()))
        .toList();
  }

  /// Resolvers trust a zone that was signed elsewhere by its keys, and would reject others.
  private static Optional<Refusal> unknownToResolvers(Zone zone, KeyChange.SignZone sign) {
    if (!Signatures.areIn(zone) || sign.shared()) {
      return Optional.empty();
    }
    List<Dnskey> known = KnownDs.published(zone);
    return Stream.of(sign.ksk(), sign.zsk())
        .map(SigningKey::dnskey)
        .filter(key ->
            !known.contains(key)
                || (key.equals(sign.ksk().dnskey()) && !KnownDs.signsKeys(zone, key)))
        .findFirst()
        .map(key ->
            new Refusal.KeyNotTrusted(
                zone.name(), key.tag(), known.stream().map(Dnskey::tag).toList()));
  }

  /// Some resolvers try only the first key that has the tag of a signature.
  static Optional<Refusal> equalTags(State state, DomainName apex, Signing signing) {
    return signing
        .repeatedTag()
        .filter(_ -> state.has(Feature.DISTINCT_KEY_TAGS))
        .map(tag -> new Refusal.EqualKeyTags(apex, tag));
  }

  /// Each record set needs a signature of every algorithm among the keys (RFC 4035, section 2.2).
  static Optional<Refusal> unusable(DomainName apex, Signing signing) {
    List<Dnskey> others = signing.stage().otherKeys();
    int algorithm = signing.ksk().key().dnskey().algorithm();
    int most = Stage.MAX_OTHER_KEYS;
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
    return Stage.of(
        Stage.Kind.STARTING, otherKeys, coveringFormerKeys(zone, longestCached(zone, policy)));
  }

  /// FormerKeysCount: `ttl`, or the TTL of the zone's former keys if that is longer. A server that
  /// is behind may still answer with those keys, and they do not match the next DS.
  static Duration coveringFormerKeys(Zone zone, Duration ttl) {
    return zone.settings().formerKeyTtl().filter(former -> former.compareTo(ttl) > 0).orElse(ttl);
  }

  /// How long a resolver may keep any answer that the zone has given.
  static Duration longestCached(Zone zone, SigningPolicy policy) {
    long seconds = Math.max(policy.keysCachedSeconds(), zone.soa().ttlSeconds());
    for (Endpoint endpoint : zone.endpoints().values()) {
      seconds = Math.max(seconds, cachedSeconds(endpoint));
    }
    return Duration.ofSeconds(Math.min(seconds, SigningPolicy.MAX_CACHED.toSeconds()));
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

  /// [LiveWriter] leaves out what signing adds, so writing the same contents again deletes it. From
  /// format 6 on the zone's digest is deleted too, because the nodes do not compute it.
  private static LiveWriter withoutOldSignatures(
      State signed, Zone zone, OverrideUse overrides, Change change) {
    RecordSets atApex =
        signed.has(Feature.SIGNER_MIGRATION)
            ? zone.contents(zone.name()).without(Signing.ZONEMD)
            : zone.contents(zone.name());
    List<DomainName> owners = new ArrayList<>();
    zone.endpoints()
        .forEach((owner, endpoint) -> {
          RecordSets contents = endpoint.live().contents();
          boolean isApex = owner.equals(zone.name());
          if (!Signatures.unsigned(isApex ? atApex : contents, isApex).equals(contents)) {
            owners.add(owner);
          }
        });
    State drawn = owners.isEmpty() ? signed : signed.drawingGeneration();
    LiveWriter writer =
        WriteRuleList.liveWriter(
            drawn,
            new Writer.Signer(),
            drawn.lastGeneration(),
            Command.Mode.ATOMIC,
            overrides,
            change);
    NameLookup names = new NameLookup(drawn.zones());
    for (DomainName owner : owners) {
      writer.write(
          names.at(drawn.zones().nameIn(zone.name(), owner)),
          owner.equals(zone.name()) ? atApex : zone.contents(owner));
    }
    return writer;
  }
}
