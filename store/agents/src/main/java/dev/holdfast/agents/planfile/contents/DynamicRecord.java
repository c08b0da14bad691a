package dev.holdfast.agents.planfile.contents;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.PooledSet;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// A record of a plan file whose values the store selects: one with pools, or an ALIAS.
///
/// @param source file, line and key, for messages
/// @param definition of this record alone
public record DynamicRecord(String source, DomainName owner, Definition definition) {
  /// Stands for an ALIAS among the record sets of the files, so that the rules for combining record
  /// sets apply to it. The number is from the range for private use, and never reaches the store.
  public static final RecordType ALIAS = new RecordType(65_401);

  public DynamicRecord {
    definition = definition.shared();
  }

  public static DynamicRecord of(String source, DomainName owner, PooledSet set) {
    return new DynamicRecord(source, owner, new Definition(List.of(set), List.of()));
  }

  public static DynamicRecord of(String source, DomainName owner, Alias... families) {
    return new DynamicRecord(source, owner, new Definition(List.of(), List.of(families)));
  }

  public boolean isAlias() {
    return definition.pooled().isEmpty();
  }

  /// The record set that stands for this record: its answer while all is healthy, or one of the
  /// type [#ALIAS].
  public RecordSet stated() {
    return isAlias()
        ? new RecordSet(
            ALIAS,
            definition.aliases().getFirst().ttlSeconds(),
            definition.aliases().stream()
                .map(it -> Rdata.of(it.lookup().key().getBytes(StandardCharsets.UTF_8)))
                .toList())
        : definition.pooled().getFirst().whole();
  }
}
