package dev.holdfast.dns.responder;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/// The compiled answers of the current zones, shared by all threads.
///
/// The first thread that sees a new version of the zones removes the answers that it changes. A
/// full table is replaced by an empty one.
public final class AnswerCache {

  private static final int FIRST_SLOTS = 1 << 10;
  private static final int MOST_SLOTS = 1 << 28;

  /// Half the slots stay free, and an answer takes at least twice as much.
  private static final int OCTETS_PER_SLOT = 64;

  private final Supplier<Zones> zones;
  private final long maxOctets;
  private final Map<DomainName, ZoneVersion> zoneVersions = new HashMap<>();
  private final Map<DomainName, ZoneVersion> signingVersions = new HashMap<>();
  private volatile Version current =
      new Version(new WeakReference<>(Zones.NONE), new AnswerTable(FIRST_SLOTS));

  /// @param zones returns the current zones, never older ones than before
  /// @param maxOctets of heap that the answers may take
  public AnswerCache(Supplier<Zones> zones, long maxOctets) {
    this.zones = zones;
    this.maxOctets = maxOctets;
  }

  /// One version of the zones with the answers that are valid for it.
  ///
  /// @param zones held weakly: without queries the cache would otherwise keep an old version in
  ///   memory
  record Version(WeakReference<Zones> zones, AnswerTable answers) {}

  Version current() {
    Version known = current;
    return known.zones.refersTo(zones.get()) ? known : advance();
  }

  private synchronized Version advance() {
    Zones next = Objects.requireNonNull(zones.get(), "no zones");
    Zones before = current.zones.get();
    if (before != next) {
      AnswerTable answers = current.answers;
      if (before == null || !forgetChanges(ChangedNames.between(before, next))) {
        forgetZones();
        answers = new AnswerTable(answers.slots());
      }
      current = new Version(new WeakReference<>(next), answers);
    }
    return current;
  }

  private boolean forgetChanges(ChangedNames changed) {
    if (changed.everything()) {
      return false;
    }
    changed.zones().forEach(apex -> replace(zoneVersions.remove(apex)));
    changed.signedAnew().forEach(apex -> replace(signingVersions.remove(apex)));
    for (ChangedNames.Changed name : changed.names()) {
      for (RecordSet set : name.before()) {
        byte[] question = UsualQuery.question(name.name(), set.type());
        int hash = UsualQuery.hash(question, question.length);
        current.answers.remove(question, hash);
        current.answers.remove(question, UsualQuery.withDnssec(hash));
      }
    }
    return true;
  }

  private static void replace(ZoneVersion version) {
    if (version != null) {
      version.replace();
    }
  }

  private void forgetZones() {
    signingVersions.values().forEach(ZoneVersion::replace);
    signingVersions.clear();
    zoneVersions.values().forEach(ZoneVersion::replace);
    zoneVersions.clear();
  }

  /// Keeps `answer`, unless the zones have changed since it was made from `version`.
  synchronized void add(Version version, CompiledAnswer answer) {
    if (version != current) {
      return;
    }
    AnswerTable answers = current.answers;
    boolean full = answers.octets() + answer.octets() > maxOctets;
    if (full || answers.isCrowded()) {
      answers = new AnswerTable(full ? answers.slots() : larger(answers.slots()));
      current = new Version(current.zones, answers);
    }
    answers.put(answer);
  }

  /// At least twice as many slots, and two for each name: a table that grows again has to compile
  /// all its answers anew.
  private int larger(int slots) {
    Zones known = current.zones.get();
    long names = known == null ? 0 : known.all().stream().mapToLong(Zone::answering).sum();
    long wanted = Math.min(2 * names, maxOctets / OCTETS_PER_SLOT);
    return Math.max(2 * slots, (int) Math.min(MOST_SLOTS, Long.highestOneBit(2 * wanted)));
  }

  /// Octets of heap that the answers take.
  synchronized long octets() {
    return current.answers.octets();
  }

  /// The mark for answers that depend on more of the zone `apex` than one name.
  synchronized ZoneVersion zoneVersion(DomainName apex) {
    return zoneVersions.computeIfAbsent(apex, _ -> new ZoneVersion());
  }

  /// The mark for answers that depend on one name, and on how the zone `apex` is signed.
  synchronized ZoneVersion signingVersion(DomainName apex) {
    return signingVersions.computeIfAbsent(apex, _ -> new ZoneVersion());
  }
}
