package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Soa;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// Collects a file's records and checks them as a zone: each record against earlier ones when it is
/// added, and the whole zone at the end.
final class ZoneCollector {

  private record Apex(FilePosition position, DomainName name, Soa soa, long serial) {}

  private final Optional<DomainName> wanted;
  private final Problems problems;
  private final Remarks remarks;
  private final TreeMap<DomainName, OwnerRecords> owners = new TreeMap<>();
  private Optional<Apex> apex = Optional.empty();
  private boolean soaAttempted;
  private long generated;
  private final long maxGeneratedCharacters;
  private long generatedCharacters;

  private final OwnerRun run = new OwnerRun();

  /// The run of a name server's addresses that follow the NS records that name it. As in BIND, they
  /// do not interrupt the run of the NS records' owner.
  private final OwnerRun glue = new OwnerRun();

  /// @param wanted the zone that the caller expects. If the file has several, this one is used
  /// @param maxGeneratedCharacters how much text all `$GENERATE` directives may make together
  ZoneCollector(
      Optional<DomainName> wanted,
      long maxGeneratedCharacters,
      Problems problems,
      Remarks remarks) {
    this.maxGeneratedCharacters = maxGeneratedCharacters;
    this.wanted = wanted;
    this.problems = problems;
    this.remarks = remarks;
  }

  void positions(BiConsumer<DomainName, FilePosition> receiver) {
    owners.forEach((owner, records) -> {
      if (!records.sets().isEmpty()) {
        receiver.accept(owner, records.position());
      }
    });
  }

  /// Notes that the file has an SOA, which may still prove invalid.
  void attemptSoa() {
    soaAttempted = true;
  }

  boolean hasSoa() {
    return soaAttempted;
  }

  /// Gives a file that has records but no SOA one for `owner`.
  void assumeSoa(FilePosition position, DomainName owner) {
    if (!soaAttempted && !owners.isEmpty()) {
      addSoa(position, owner, new SoaText(owner, owner, 0, 0, 0, 0, 0), 0);
    }
  }

  /// Reserves this many records for a directive.
  ///
  /// @throws InvalidRecordException if the zone's directives would make too many records together
  void attemptGenerated(long records) {
    if (generated + records > GenerateDirective.MAX_RECORDS) {
      throw new InvalidRecordException(
          "$GENERATE makes %d records, %d were made before, and the limit for a zone is %d; write them out"
              .formatted(records, generated, GenerateDirective.MAX_RECORDS));
    }
    generated += records;
  }

  /// Counts the text of one generated record.
  ///
  /// @throws InvalidRecordException if the zone's directives have made too much text together
  void countGenerated(int characters) {
    generatedCharacters += characters;
    if (generatedCharacters > maxGeneratedCharacters) {
      throw new InvalidRecordException(
          "$GENERATE makes more than the %d characters that an upload may have; import the file with 'holdfast zone import'"
              .formatted(maxGeneratedCharacters));
    }
  }

  /// Adds the SOA. It may be repeated at the end of the file, as in a zone transfer.
  ///
  /// @throws InvalidRecordException if it differs from an earlier SOA
  void addSoa(FilePosition position, DomainName owner, SoaText text, int ttlSeconds) {
    Apex next = new Apex(position, owner, text.soa(ttlSeconds), text.serial());
    if (apex.isEmpty()) {
      apex = Optional.of(next);
      leaveOutWhatLiesOutside(next);
    } else if (apex.get().name().equals(owner)) {
      Apex first = apex.get();
      if (first.serial() != text.serial()
          || !first.soa().equals(text.soa(first.soa().ttlSeconds()))) {
        throw new InvalidRecordException(
            "a second SOA; the first is at " + first.position() + ", and a zone may have only one");
      }
    } else {
      chooseZone(apex.get(), next);
    }
  }

  private void chooseZone(Apex first, Apex next) {
    if (wanted.equals(Optional.of(next.name()))) {
      remarks.add(first.position(), "the zone %s is left out", first.name());
      owners.clear();
      endOwner();
      apex = Optional.of(next);
    } else if (wanted.equals(Optional.of(first.name())) && !next.name().isBelow(first.name())) {
      remarks.add(next.position(), "the zone %s is left out", next.name());
    } else {
      throw new InvalidRecordException(
          "a second zone, %s, starts here, after %s at %s; import one at a time with --origin, or put each in its own file"
              .formatted(next.name(), first.name(), first.position()));
    }
  }

  /// Ends the sets of the current owner, so that the next record starts new ones.
  void endOwner() {
    run.end();
    glue.end();
  }

  /// Adds a record, or leaves it out with a remark if it is outside the zone.
  ///
  /// @return the TTL that it gets, which is that of its set
  /// @throws InvalidRecordException if it conflicts with other records of its owner
  int add(FilePosition position, DomainName name, RecordType type, int ttlSeconds, Rdata rdata) {
    if (isOutside(position, name)) {
      endOwner();
      return ttlSeconds;
    }
    OwnerRun at = runOf(name);
    Optional<CollectedSet> known = at.records().find(type, rdata);
    if (known.isPresent()) {
      return known.get().add(position, ttlSeconds, rdata, at.begins(known.get()), remarks);
    }
    CollectedSet set = new CollectedSet(position, type, ttlSeconds, rdata);
    at.records().add(set, remarks);
    at.begins(set);
    return ttlSeconds;
  }

  private OwnerRun runOf(DomainName name) {
    if (glue.isOf(name)) {
      return glue;
    }
    glue.end();
    if (run.isOf(name)) {
      return run;
    }
    OwnerRun next = run.namesServer(name) ? glue : run;
    next.start(name, owners.computeIfAbsent(name, _ -> new OwnerRecords()));
    return next;
  }

  /// Like [#add], for a record of `$GENERATE`. Such a record does not interrupt a run.
  void addGenerated(
      FilePosition position, DomainName name, RecordType type, int ttlSeconds, Rdata rdata) {
    if (isOutside(position, name)) {
      return;
    }
    OwnerRecords records = owners.computeIfAbsent(name, _ -> new OwnerRecords());
    Optional<CollectedSet> known = records.find(type, rdata);
    if (known.isPresent()) {
      known.get().add(position, ttlSeconds, rdata, true, remarks);
    } else {
      records.add(new CollectedSet(position, type, ttlSeconds, rdata), remarks);
    }
  }

  private boolean isOutside(FilePosition position, DomainName name) {
    boolean outside = apex.isPresent() && !name.isWithin(apex.get().name());
    if (outside) {
      remarkOnOutside(position, name, apex.get());
    }
    return outside;
  }

  private void remarkOnOutside(FilePosition position, DomainName name, Apex apex) {
    remarks.add(position, "%s lies outside the zone %s and is left out", name, apex.name());
  }

  /// Returns the zone, or empty if a problem was found.
  Optional<ZoneFile> finish(String file) {
    if (apex.isEmpty()) {
      if (!soaAttempted && owners.isEmpty() && problems.isEmpty()) {
        problems.add(new FilePosition(file, 1), "the file holds no records");
      } else if (!soaAttempted) {
        problems.add(
            new FilePosition(file, 1),
            "the file has no SOA; write one at the zone's name, such as:"
                + " @ 3600 IN SOA ns1 hostmaster 1 7200 900 1209600 300");
      }
      return Optional.empty();
    }
    checkNameServers(apex.get());
    if (!problems.isEmpty()) {
      return Optional.empty();
    }
    new ZoneReview(apex.get().name(), owners, remarks).run();
    return Optional.of(toZoneFile(apex.get()));
  }

  /// Drops the records before the SOA that are outside the zone. Later records are checked when
  /// they are added.
  private void leaveOutWhatLiesOutside(Apex apex) {
    owners
        .entrySet()
        .removeIf(entry -> {
          boolean outside = !entry.getKey().isWithin(apex.name());
          if (outside) {
            remarkOnOutside(entry.getValue().position(), entry.getKey(), apex);
          }
          return outside;
        });
  }

  private void checkNameServers(Apex apex) {
    OwnerRecords atApex = owners.get(apex.name());
    if (atApex == null || !atApex.has(RecordType.NS)) {
      problems.add(
          apex.position(), "the zone %s has no NS record at its apex".formatted(apex.name()));
    }
  }

  /// Empties the collector as it goes, so that a large zone is not held twice.
  private ZoneFile toZoneFile(Apex apex) {
    TreeMap<DomainName, RecordSets> endpoints = new TreeMap<>();
    while (!owners.isEmpty()) {
      Map.Entry<DomainName, OwnerRecords> first = owners.pollFirstEntry();
      endpoints.put(first.getKey(), first.getValue().toRecordSets());
    }
    return new ZoneFile(apex.name(), apex.soa(), apex.serial(), endpoints, remarks.toList());
  }

  /// A run of consecutive records with the same owner. The TTL of a set depends on whether its
  /// records are in one run.
  private static final class OwnerRun {

    private Optional<DomainName> owner = Optional.empty();
    private OwnerRecords records = new OwnerRecords();
    private final List<CollectedSet> sets = new ArrayList<>();

    void start(DomainName owner, OwnerRecords records) {
      this.owner = Optional.of(owner);
      this.records = records;
      sets.clear();
    }

    void end() {
      owner = Optional.empty();
      sets.clear();
    }

    boolean isOf(DomainName name) {
      return owner.isPresent() && owner.get().equals(name);
    }

    OwnerRecords records() {
      return records;
    }

    /// Notes that `set` gets a record, and returns whether that is its first in this run.
    boolean begins(CollectedSet set) {
      return !sets.contains(set) && sets.add(set);
    }

    /// Whether `name` is that of a name server in this run.
    boolean namesServer(DomainName name) {
      for (CollectedSet set : sets) {
        if (set.type().equals(RecordType.NS)) {
          return set.names(name);
        }
      }
      return false;
    }
  }
}
