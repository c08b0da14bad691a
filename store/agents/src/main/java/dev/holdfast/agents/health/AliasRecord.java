package dev.holdfast.agents.health;

import dev.holdfast.agents.health.HealthCheck.Target;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// An ALIAS of a plan file: the name gets the addresses of its target as A and AAAA records.
///
/// It is kept as a [PooledRecordSet] whose checks are its lookups, so that they are scheduled,
/// reported and voted on as health checks are. Among the record sets of the files, one of [#TYPE]
/// stands for it until [#resolved] replaces that set.
///
/// @param lookups one for each family that it publishes
public record AliasRecord(int ttlSeconds, List<Target.Lookup> lookups) {

  /// From the range for private use. PowerDNS has the same number for its ALIAS.
  public static final RecordType TYPE = new RecordType(65_401);

  public static final List<RecordType> FAMILIES = List.of(RecordType.A, RecordType.AAAA);

  public AliasRecord {
    lookups = List.copyOf(lookups);
  }

  public static boolean is(PooledRecordSet set) {
    return set.lastResort().type().equals(TYPE);
  }

  /// The ALIAS among the pooled record sets of one name, if it has one.
  public static Optional<AliasRecord> among(List<PooledRecordSet> sets) {
    for (PooledRecordSet set : sets) {
      if (is(set)) {
        List<Target.Lookup> lookups =
            set.pools().getFirst().members().stream()
                .map(member -> (Target.Lookup) member.check().target())
                .toList();
        return Optional.of(new AliasRecord(set.lastResort().ttlSeconds(), lookups));
      }
    }
    return Optional.empty();
  }

  public static HealthCheck check(Target.Lookup lookup) {
    return new HealthCheck(lookup, HealthCheck.Options.OF_LOOKUPS);
  }

  /// @param source file, line and key, for messages
  public PooledRecordSet asPooled(String source, DomainName owner) {
    List<Pool.Member> members = new ArrayList<>();
    for (Target.Lookup lookup : lookups) {
      Rdata text = Rdata.of(check(lookup).toString().getBytes(StandardCharsets.UTF_8));
      members.add(new Pool.Member(text, 1, Pool.Status.OBEY, check(lookup)));
    }
    RecordSet standIn =
        new RecordSet(TYPE, ttlSeconds, members.stream().map(Pool.Member::address).toList());
    return new PooledRecordSet(
        source, owner, standIn, List.of(new Pool("target", members)), FailurePolicy.STANDARD);
  }

  /// The lookups of the families for which the files have no record set of their own.
  public List<Target.Lookup> lookupsBeside(RecordSets stated) {
    return lookups.stream().filter(lookup -> !stated.has(lookup.type())).toList();
  }

  /// Replaces the stand-in among `stated` with A and AAAA records.
  ///
  /// @param found the addresses of a lookup; empty if the live ones are to stay
  /// @return `live` if that has a CNAME and no address is there to take its place
  public RecordSets resolved(
      RecordSets stated, RecordSets live, Function<Target.Lookup, Optional<List<Rdata>>> found) {
    RecordSets wanted = stated.without(TYPE);
    RecordSets keeping = wanted;
    for (Target.Lookup lookup : lookupsBeside(stated)) {
      Optional<RecordSet> was = live.find(lookup.type()).map(set -> set.withTtl(ttlSeconds));
      Optional<List<Rdata>> addresses = found.apply(lookup);
      Optional<RecordSet> set =
          addresses.isEmpty()
              ? was
              : addresses
                  .filter(some -> !some.isEmpty())
                  .map(some -> new RecordSet(lookup.type(), ttlSeconds, some));
      wanted = set.map(wanted::with).orElse(wanted);
      keeping = was.map(keeping::with).orElse(keeping);
    }
    if (FAMILIES.stream().anyMatch(wanted::has)) {
      return wanted;
    }
    return live.has(RecordType.CNAME) ? live : keeping;
  }
}
