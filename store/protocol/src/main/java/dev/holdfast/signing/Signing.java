package dev.holdfast.signing;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
    String problem) {

  /// The CDS and CDNSKEY that ask a parent to delete the DS (RFC 8078, section 4).
  private static final Rdata DELETE_DS = Rdata.of(new byte[] {0, 0, 0, 0, 0});

  private static final Rdata DELETE_KEY = Rdata.of(new byte[] {0, 0, 3, 0, 0});

  /// @param time the time of day, for the first signatures
  public static Signing begin(
      SigningPolicy policy, Stage stage, KeyRole zsk, KeyRole ksk, Instant time) {
    long period = SignatureTimes.at(policy.validity(), time).period();
    return new Signing(policy, stage, zsk, ksk, period, 0, ksk.since(), Optional.empty(), "");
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
    return Stream.concat(ksk.keys().stream(), zsk.keys().stream()).distinct().toList();
  }

  /// The keys that sign a record set of `type` at the apex, or elsewhere. A parent checks CDS and
  /// CDNSKEY with the key that it knows (RFC 7344, section 4.1).
  public List<SigningKey> signers(RecordType type, boolean atApex) {
    return atApex && isOfKeys(type) ? ksk.keys() : List.of(zsk.active());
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
        Stream.concat(keys().stream().map(SigningKey::dnskey), stage.otherKeys().stream())
            .map(Dnskey::rdata)
            .distinct()
            .toList();
    List<RecordSet> sets = new ArrayList<>(3);
    sets.add(new RecordSet(RecordType.DNSKEY, ttl, published));
    boolean ends = stage.kind() == Stage.Kind.ENDING;
    if (ends || stage.kind() == Stage.Kind.SIGNED) {
      Dnskey known = ksk.active().dnskey();
      sets.add(RecordSet.of(RecordType.CDS, ttl, ends ? DELETE_DS : known.ds(apex)));
      sets.add(RecordSet.of(RecordType.CDNSKEY, ttl, ends ? DELETE_KEY : known.rdata()));
    }
    return sets;
  }

  /// Whether `other` gives the same answers and transfers, but for the times of signatures.
  public boolean hasKeysOf(Signing other) {
    return stage.kind() == other.stage.kind()
        && stage.otherKeys().equals(other.stage.otherKeys())
        && policy.nsec3() == other.policy.nsec3()
        && publishAlike(zsk, other.zsk)
        && publishAlike(ksk, other.ksk);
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
    return new Signing(changed, stage, zsk, ksk, period, version, countedAt, parent, problem);
  }

  public Signing with(Stage changed) {
    return new Signing(policy, changed, zsk, ksk, period, version, countedAt, parent, problem);
  }

  Signing with(KeyRole zoneKey, KeyRole parentKey) {
    return new Signing(
        policy, stage, zoneKey, parentKey, period, version, countedAt, parent, problem);
  }

  Signing with(ParentView seen) {
    Optional<ParentView> view = Optional.of(parent.map(seen::after).orElse(seen));
    return new Signing(policy, stage, zsk, ksk, period, version, countedAt, view, problem);
  }

  public Signing withVersion(long revision) {
    return new Signing(policy, stage, zsk, ksk, period, revision, countedAt, parent, problem);
  }

  public Signing withProblem(String text) {
    return new Signing(policy, stage, zsk, ksk, period, version, countedAt, parent, text);
  }

  /// This with the signatures that are due at `time`.
  public Signing renewedAt(Instant time) {
    long due = times().renewedAt(time).period();
    return new Signing(policy, stage, zsk, ksk, due, version, countedAt, parent, problem);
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
        problem);
  }

  /// This with the private parts of its keys taken from `others`, where they are.
  public Signing encryptedAs(List<SigningKey> others) {
    return with(zsk.encryptedAs(others), ksk.encryptedAs(others));
  }
}
