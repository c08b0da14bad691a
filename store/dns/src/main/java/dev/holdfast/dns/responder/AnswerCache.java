package dev.holdfast.dns.responder;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// The cache of compiled answers, which all answering threads share.
///
/// A thread reads the cache without a lock. The first thread that sees a new version of the zones
/// compares it with the previous version, and invalidates the answers that the change affects. How
/// an answer is invalidated follows from what it depends on:
///
/// - An answer that depends only on the records of the queried name is removed from the
///   [AnswerTable] when that name changes. [ChangedNames] finds these names.
/// - Any other answer, such as an alias or a negative answer, refers to a [ZoneVersion]. Any change
///   of the zone marks that object as replaced, which invalidates all these answers at once.
///
/// There is no eviction by age. A full table is replaced by an empty one, which fills again with
/// the answers that clients ask for.
public final class AnswerCache {

  private static final int FIRST_SLOTS = 1 << 10;
  private static final int MAX_SLOTS = 1 << 28;

  /// Limits the size of the table by the memory for answers. Half of the slots stay free, and an
  /// answer takes about 128 bytes together with its two slots.
  private static final int BYTES_PER_SLOT = 64;

  private final Supplier<Zones> zones;
  private final long maxBytes;
  private final CountedZones counted;
  private final Map<DomainName, ZoneVersion> zoneVersions = new HashMap<>();
  private final Map<DomainName, ZoneVersion> signingVersions = new HashMap<>();
  private volatile Version current =
      new Version(new WeakReference<>(Zones.NONE), new AnswerTable(FIRST_SLOTS));

  /// @param counted shared by all caches of a server
  public AnswerCache(Supplier<Zones> zones, long maxBytes, CountedZones counted) {
    this.counted = counted;
    this.zones = zones;
    this.maxBytes = maxBytes;
  }

  /// One version of the zones with the answers that are valid for it.
  ///
  /// @param zones held weakly: without queries the cache would otherwise keep an old version in
  ///   memory
  record Version(WeakReference<Zones> zones, AnswerTable answers) {}

  public CountedZones countedZones() {
    return counted;
  }

  Version current() {
    Version version = current;
    return version.zones.refersTo(zones.get()) ? version : advance();
  }

  /// The table as it is, which may have answers of earlier zones.
  AnswerTable lastTable() {
    return current.answers;
  }

  private synchronized Version advance() {
    Zones next = Objects.requireNonNull(zones.get(), "no zones");
    Zones before = current.zones.get();
    if (before != next) {
      AnswerTable answers = current.answers;
      if (before == null || !forgetChanges(ChangedNames.of(ZonesDelta.between(before, next)))) {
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
    changed.resigned().forEach(apex -> replace(signingVersions.remove(apex)));
    for (ChangedNames.Changed name : changed.names()) {
      for (RecordSet set : name.before()) {
        byte[] question = FastPathQuery.question(name.name(), set.type());
        int hash = FastPathQuery.hash(question, question.length);
        current.answers.remove(question, hash);
        current.answers.remove(question, FastPathQuery.withDnssec(hash));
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

  /// Adds `answer` to the cache, unless the zones have changed since it was compiled from
  /// `version`.
  synchronized void add(Version version, CompiledAnswer answer) {
    if (version != current) {
      return;
    }
    AnswerTable answers = current.answers;
    boolean full = answers.heapBytes() + answer.heapBytes() > maxBytes;
    if (full || answers.isNearlyFull()) {
      answers = new AnswerTable(full ? answers.slots() : larger(answers.slots()));
      current = new Version(current.zones, answers);
    }
    answers.put(answer);
  }

  /// Adds the answer for one variant to `all`, unless that has left the cache or the zones have
  /// changed since `version`.
  synchronized void addVariant(
      Version version,
      FastPathQuery query,
      CompiledAnswer all,
      int variant,
      CompiledAnswer answer) {
    AnswerTable answers = current.answers;
    CompiledVariants variants = all.variants().orElseThrow();
    if (version != current
        || answers.find(query.question(), query.questionOctets(), query.hash()) != all
        || variants.find(variant) != null) {
      return;
    }
    if (answers.heapBytes() + answer.heapBytes() > maxBytes) {
      current = new Version(current.zones, new AnswerTable(answers.slots()));
      return;
    }
    variants.put(variant, answer);
    answers.heapBytes += answer.heapBytes();
  }

  /// The number of slots for the next table: at least twice as many, and if the memory permits, two
  /// for each name of the zones. Growing in few steps matters, because each new table starts empty.
  private int larger(int slots) {
    Zones known = current.zones.get();
    long names = known == null ? 0 : known.all().stream().mapToLong(Zone::answering).sum();
    long wanted = Math.min(2 * names, maxBytes / BYTES_PER_SLOT);
    return Math.max(2 * slots, (int) Math.min(MAX_SLOTS, Long.highestOneBit(2 * wanted)));
  }

  /// How many bytes of heap the answers take.
  synchronized long heapBytes() {
    return current.answers.heapBytes();
  }

  /// The version for answers that any change of the zone `apex` invalidates.
  synchronized ZoneVersion zoneVersion(DomainName apex) {
    return zoneVersions.computeIfAbsent(apex, _ -> new ZoneVersion());
  }

  /// The version for answers that depend only on one name and on how the zone `apex` is signed.
  synchronized ZoneVersion signingVersion(DomainName apex) {
    return signingVersions.computeIfAbsent(apex, _ -> new ZoneVersion());
  }

  /// A hash table of compiled answers with a fixed number of slots.
  ///
  /// Threads read the table without a lock while one thread writes. That is safe because a compiled
  /// answer is immutable, so a reader finds either a whole answer or none.
  static final class AnswerTable {

    /// How many consecutive slots may hold an answer, beginning at the slot that its hash selects.
    private static final int PROBES = 8;

    private final CompiledAnswer[] slots;
    private int count;
    private long heapBytes;

    /// @param slots a power of two
    AnswerTable(int slots) {
      this.slots = new CompiledAnswer[slots];
    }

    int slots() {
      return slots.length;
    }

    /// How many bytes of heap the answers take.
    long heapBytes() {
      return heapBytes;
    }

    /// Whether further answers would often displace others.
    boolean isNearlyFull() {
      return count > slots.length / 2;
    }

    /// The answer to the question in the first `length` octets of `question`; null if there is
    /// none.
    CompiledAnswer find(byte[] question, int length, int hash) {
      for (int i = 0; i < PROBES; i++) {
        CompiledAnswer answer = slots[slot(hash, i)];
        if (answer != null && answer.answers(question, length, hash)) {
          return answer;
        }
      }
      return null;
    }

    /// The answer in the first slot for `hash`, which may be that of another question, or null.
    CompiledAnswer likelyAnswer(int hash) {
      return slots[slot(hash, 0)];
    }

    /// Puts `answer` into the first of its slots that is free or holds an outdated answer. If there
    /// is no such slot, it evicts the answer in its first slot.
    void put(CompiledAnswer answer) {
      int free = slot(answer.hash(), 0);
      for (int i = PROBES - 1; i >= 0; i--) {
        int slot = slot(answer.hash(), i);
        if (slots[slot] == null || !slots[slot].zone().isCurrent()) {
          free = slot;
        }
      }
      set(free, answer);
    }

    void remove(byte[] question, int hash) {
      for (int i = 0; i < PROBES; i++) {
        int slot = slot(hash, i);
        if (slots[slot] != null && slots[slot].answers(question, question.length, hash)) {
          set(slot, null);
        }
      }
    }

    private int slot(int hash, int probe) {
      return hash + probe & slots.length - 1;
    }

    private void set(int slot, CompiledAnswer answer) {
      CompiledAnswer before = slots[slot];
      if (before != null) {
        count--;
        heapBytes -= before.heapBytes();
      }
      if (answer != null) {
        count++;
        heapBytes += answer.heapBytes();
      }
      slots[slot] = answer;
    }
  }

  /// The names and zones whose answers a [ZonesDelta] invalidates.
  private static final class ChangedNames {

    /// If more names than this have changed, the whole cache is dropped instead of searched.
    private static final int MAX_NAMES = 1000;

    private final List<DomainName> zones = new ArrayList<>();
    private final List<DomainName> resigned = new ArrayList<>();
    private final List<Changed> names = new ArrayList<>();
    private boolean everything;

    /// @param before what the name held in the earlier version
    record Changed(DomainName name, RecordSets before) {}

    static ChangedNames of(ZonesDelta delta) {
      ChangedNames changed = new ChangedNames();
      // After the installation of a snapshot, this saves a walk through all names.
      changed.everything = delta.touchesApexes();
      for (ZoneChange change : delta.changes()) {
        if (!changed.everything) {
          changed.add(change);
        }
      }
      return changed;
    }

    private void add(ZoneChange change) {
      switch (change) {
        case ZoneCreated _, ZoneDeleted _ -> everything = true;
        case SoaChanged it -> zone(it);
        case SigningChanged it -> zone(it);
        case NamesWritten it -> {
          zone(it);
          it.forEach((name, was, is) -> name(it.apex(), name, contents(was), contents(is)));
        }
        case FloorsChanged _,
            GuardsChanged _,
            RollOutChanged _,
            OptionsChanged _,
            UsageCounted _ -> {
          // Answers do not show them.
        }
      }
    }

    /// Whether the whole cache must be dropped: a zone was added or removed, a delegation or a
    /// DNAME came or went, or too many names have changed.
    boolean everything() {
      return everything;
    }

    /// The zones whose records, SOA or keys have changed. A zone may be listed more than once.
    List<DomainName> zones() {
      return zones;
    }

    /// The zones whose unchanged records may have other signatures.
    List<DomainName> resigned() {
      return resigned;
    }

    List<Changed> names() {
      return names;
    }

    private void zone(ZoneChange.Edit edit) {
      zones.add(edit.apex());
      if (!areSignedAlike(edit.before(), edit.after())) {
        resigned.add(edit.apex());
      }
    }

    /// Any change of a zone that was signed elsewhere replaces or voids all its signatures.
    private static boolean areSignedAlike(Zone before, Zone after) {
      if (before.signing().isPresent() && after.signing().isPresent()) {
        return before.signing().get().signsLike(after.signing().get());
      }
      return before.signing().equals(after.signing())
          && !Signatures.areIn(before)
          && !Signatures.areIn(after);
    }

    private static RecordSets contents(Optional<Endpoint> endpoint) {
      return endpoint.map(known -> known.live().contents()).orElse(RecordSets.NONE);
    }

    private void name(DomainName apex, DomainName name, RecordSets before, RecordSets after) {
      if (everything || before == after) {
        return;
      }
      if (names.size() == MAX_NAMES
          || hidesNames(apex, name, before) != hidesNames(apex, name, after)) {
        everything = true;
        return;
      }
      names.add(new Changed(name, before));
    }

    /// Whether the names below `name` are answered with a referral or a redirection.
    private static boolean hidesNames(DomainName apex, DomainName name, RecordSets contents) {
      return contents.has(RecordType.DNAME) || (contents.has(RecordType.NS) && !name.equals(apex));
    }
  }

  /// Marks the answers that were made from one version of a zone. When the zone changes, all of
  /// them become invalid at once.
  static final class ZoneVersion {

    /// The version of answers that depend only on their own name. It is never replaced.
    static final ZoneVersion ANY = new ZoneVersion();

    /// This field need not be volatile: it is written before the cache publishes its next version,
    /// and read after that version was read.
    private boolean replaced;

    void replace() {
      replaced = true;
    }

    boolean isCurrent() {
      return !replaced;
    }
  }
}
