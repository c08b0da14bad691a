package dev.holdfast.signing;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The keys of a zone that the nodes sign, and what is published of them.
///
/// @param zsk the job of signing the records
/// @param ksk the job of being known to the parent, and of signing the keys
/// @param period see [SignatureTimes]
/// @param version the revision of the last change of keys or stage. A report that all servers have
///   the zone counts only for the version that it names
/// @param countedAt up to when the waits have been checked for jumps of the store's time
/// @param parent as last seen
/// @param problem what keeps the next step from being taken; empty if nothing does
public record Signing(
    SigningPolicy policy,
    Stage stage,
    KeyRole zsk,
    KeyRole ksk,
    long period,
    long version,
    Instant countedAt,
    Optional<ParentView> parent,
    String problem,
    @Since(Feature.ALGORITHM_ROLLOVERS) Optional<AlgorithmRollover> algorithmRollover) {

  /// The type of a zone's digest (RFC 8976), which the nodes do not compute.
  public static final RecordType ZONEMD = RecordType.of(63);

  /// The CDS and CDNSKEY that ask a parent to delete the DS (RFC 8078, section 4).
  private static final Rdata DELETE_DS = Rdata.of(new byte[] {0, 0, 0, 0, 0});

  private static final Rdata DELETE_KEY = Rdata.of(new byte[] {0, 0, 3, 0, 0});

  /// @param time from which the first signatures count
  public static Signing begin(
      SigningPolicy policy, Stage stage, KeyRole zsk, KeyRole ksk, Instant time) {
    long period = SignatureTimes.at(policy.validity(), time).period();
    return new Signing(
        policy, stage, zsk, ksk, period, 0, ksk.since(), Optional.empty(), "", Optional.empty());
  }

  public SignatureTimes times() {
    return new SignatureTimes(policy.validity(), period);
  }

  /// Whether one key has both jobs.
  public boolean hasOneKey() {
    return zsk.key().dnskey().isKsk();
  }

  /// Our keys, each once.
  public List<SigningKey> keys() {
    return keysWith(algorithmRollover);
  }

  /// Those of our keys that are among the DNSKEY records.
  public List<SigningKey> publishedKeys() {
    return keysWith(algorithmRollover.filter(AlgorithmRollover::isPublished));
  }

  private List<SigningKey> keysWith(Optional<AlgorithmRollover> second) {
    return Stream.of(ksk.keys(), zsk.keys(), second.map(AlgorithmRollover::keys).orElse(List.of()))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /// The tag that one of our keys has in common with another key, if there is one.
  public Optional<Integer> repeatedTag() {
    return keys().stream()
        .map(key -> key.dnskey().tag())
        .filter(tag -> allKeys().filter(it -> it.tag() == tag).count() > 1)
        .findFirst();
  }

  /// Our keys and those of another signer, each once.
  public Stream<Dnskey> allKeys() {
    return Stream.concat(keys().stream().map(SigningKey::dnskey), stage.otherKeys().stream())
        .distinct();
  }

  /// The keys that sign a record set of `type` at the apex, or elsewhere. A parent checks CDS and
  /// CDNSKEY with the key that it knows (RFC 7344, section 4.1).
  public List<SigningKey> signers(RecordType type, boolean atApex) {
    boolean ofKeys = atApex && isOfKeys(type);
    List<SigningKey> first = ofKeys ? ksk.keys() : List.of(zsk.active());
    return algorithmRollover
        .filter(second -> !ofKeys || second.isPublished())
        .map(second ->
            Stream.concat(first.stream(), Stream.of(ofKeys ? second.ksk() : second.zsk())).toList())
        .orElse(first);
  }

  /// The key that signs the records once more, with the flags of a zone-signing key. A zone with
  /// one key publishes it while it has further DNSKEY records, and signs the records with it too.
  /// No resolver needs it, but Knot 3.2 then accepts only signatures of keys with those flags.
  public Optional<Dnskey> twin() {
    return hasOneKey() && (publishedKeys().size() > 1 || !stage.otherKeys().isEmpty())
        ? Optional.of(zsk.active().dnskey().asZsk())
        : Optional.empty();
  }

  /// The keys for which the parent needs DS records: ours, and in a shared zone the other signer's.
  public List<Dnskey> keysForParent() {
    Stream<Dnskey> others =
        stage.otherKeys().stream().filter(key -> key.isKsk() && stage.kind() == Stage.Kind.SHARED);
    return Stream.concat(Stream.of(ksk.active().dnskey()), others).toList();
  }

  /// Whether `type` is DNSKEY, CDS or CDNSKEY.
  public static boolean isOfKeys(RecordType type) {
    return type.equals(RecordType.DNSKEY)
        || type.equals(RecordType.CDS)
        || type.equals(RecordType.CDNSKEY);
  }

  /// DNSKEY, and CDS and CDNSKEY where there are any.
  public List<RecordSet> recordSets(DomainName apex) {
    int ttl = policy.keyTtlSeconds();
    List<Rdata> published =
        Stream.of(
                publishedKeys().stream().map(SigningKey::dnskey),
                stage.otherKeys().stream(),
                twin().stream())
            .flatMap(keys -> keys)
            .map(Dnskey::rdata)
            .distinct()
            .toList();
    List<RecordSet> sets = new ArrayList<>(3);
    sets.add(new RecordSet(RecordType.DNSKEY, ttl, published));
    if (stage.kind() == Stage.Kind.ENDING) {
      sets.add(RecordSet.of(RecordType.CDS, ttl, DELETE_DS));
      sets.add(RecordSet.of(RecordType.CDNSKEY, ttl, DELETE_KEY));
    } else if (stage.kind() == Stage.Kind.SIGNED || stage.commonCds()) {
      List<Dnskey> known = keysForParent();
      sets.add(new RecordSet(RecordType.CDS, ttl, known.stream().map(it -> it.ds(apex)).toList()));
      sets.add(new RecordSet(RecordType.CDNSKEY, ttl, known.stream().map(Dnskey::rdata).toList()));
    }
    return sets;
  }

  /// Whether `other` gives the same answers and transfers, but for the times of signatures.
  public boolean hasKeysOf(Signing other) {
    return stage.kind() == other.stage.kind()
        && stage.otherKeys().equals(other.stage.otherKeys())
        && stage.commonCds() == other.stage.commonCds()
        && policy.validity().equals(other.policy.validity())
        && policy.nsec3() == other.policy.nsec3()
        && policy.nxdomain() == other.policy.nxdomain()
        && secondKeys().equals(other.secondKeys())
        && publishAlike(zsk, other.zsk)
        && publishAlike(ksk, other.ksk);
  }

  private Optional<Map.Entry<AlgorithmRollover.Phase, Dnskey>> secondKeys() {
    return algorithmRollover.map(second -> Map.entry(second.phase(), second.ksk().dnskey()));
  }

  private static boolean publishAlike(KeyRole one, KeyRole other) {
    return one.active().dnskey().equals(other.active().dnskey())
        && dnskeys(one).equals(dnskeys(other));
  }

  private static List<Dnskey> dnskeys(KeyRole role) {
    return role.keys().stream().map(SigningKey::dnskey).toList();
  }

  /// Whether `other` gives the same answers and transfers.
  public boolean signsLike(Signing other) {
    return this == other || (period == other.period && hasKeysOf(other));
  }

  public Signing with(SigningPolicy changed) {
    return new Signing(
        changed, stage, zsk, ksk, period, version, countedAt, parent, problem, algorithmRollover);
  }

  public Signing with(Stage changed) {
    return new Signing(
        policy, changed, zsk, ksk, period, version, countedAt, parent, problem, algorithmRollover);
  }

  Signing with(KeyRole zoneKey, KeyRole parentKey) {
    return new Signing(
        policy,
        stage,
        zoneKey,
        parentKey,
        period,
        version,
        countedAt,
        parent,
        problem,
        algorithmRollover);
  }

  Signing with(ParentView seen) {
    Optional<ParentView> view = Optional.of(parent.map(seen::after).orElse(seen));
    return new Signing(
        policy, stage, zsk, ksk, period, version, countedAt, view, problem, algorithmRollover);
  }

  Signing with(Optional<AlgorithmRollover> second) {
    return new Signing(
        policy, stage, zsk, ksk, period, version, countedAt, parent, problem, second);
  }

  /// ConfirmationEnds: this without an operator's confirmation, if the zone asks its parent for
  /// something else than it did in `before`.
  public Signing after(Signing before) {
    boolean asksTheSame =
        stage.kind() == before.stage.kind()
            && ksk.active().dnskey().equals(before.ksk.active().dnskey());
    return asksTheSame ? this : parent.map(ParentView::unconfirmed).map(this::with).orElse(this);
  }

  public Signing withVersion(long revision) {
    return new Signing(
        policy, stage, zsk, ksk, period, revision, countedAt, parent, problem, algorithmRollover);
  }

  public Signing withProblem(String text) {
    return new Signing(
        policy, stage, zsk, ksk, period, version, countedAt, parent, text, algorithmRollover);
  }

  /// This with the first signatures of a policy that has another validity.
  public Signing withValidityOf(SigningPolicy changed, Instant time) {
    long first = SignatureTimes.at(changed.validity(), time).period();
    return new Signing(
        changed, stage, zsk, ksk, first, version, countedAt, parent, problem, algorithmRollover);
  }

  /// This with the signatures that are due at `time`.
  public Signing renewedAt(Instant time) {
    long due = times().renewedAt(time).period();
    return new Signing(
        policy, stage, zsk, ksk, due, version, countedAt, parent, problem, algorithmRollover);
  }

  /// SteadyTimeCounts: this with all waits longer by the time that the leader has not seen pass.
  /// Otherwise clocks that jump ahead together would end them early.
  public Signing countedUntil(Instant now, SteadyTime steady) {
    Duration unseen = steady.outside(countedAt, now);
    Stage later = stage.with(stage.seenAt().map(at -> at.plus(unseen)));
    return new Signing(
        policy,
        later,
        zsk.delayed(unseen),
        ksk.delayed(unseen),
        period,
        version,
        now,
        parent,
        problem,
        algorithmRollover.map(it -> it.with(it.seenAt().map(at -> at.plus(unseen)))));
  }

  /// This with the private parts of its keys taken from `others`, where they are.
  public Signing encryptedAs(List<SigningKey> others) {
    return with(zsk.encryptedAs(others), ksk.encryptedAs(others))
        .with(algorithmRollover.map(it -> it.encryptedAs(others)));
  }
}
