package dev.holdfast.wanted;

import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.nio.charset.StandardCharsets;

/// The TXT record of a name that has failed closed and has no other record. A name without records
/// does not exist in DNS, so a wildcard would answer for it: here, at secondaries and at outside
/// targets. The record is part of the answer, and never of what is [Wanted].
public final class Placeholder {

  /// Names store this text, so it must not change.
  public static final String TEXT = "holdfast: no healthy backend";

  private static final Rdata VALUE =
      Rdata.of((Character.toString(TEXT.length()) + TEXT).getBytes(StandardCharsets.US_ASCII));

  private Placeholder() {}

  /// `contents`, or the placeholder if a name that fails closed would have no record.
  public static RecordSets ifEmpty(RecordSets contents, Definition definition) {
    return contents.isEmpty() && definition.failsClosed()
        ? RecordSets.of(
            RecordSet.of(
                RecordType.TXT, definition.pooled().getFirst().lastResort().ttlSeconds(), VALUE))
        : contents;
  }

  /// `contents` without the placeholder, which a DNS update may have joined with other values.
  public static RecordSets removedFrom(RecordSets contents, Definition definition) {
    if (!definition.failsClosed()) {
      return contents;
    }
    return contents
        .find(RecordType.TXT)
        .filter(set -> set.rdata().contains(VALUE))
        .map(set ->
            set.without(VALUE::equals)
                .map(contents::with)
                .orElseGet(() -> contents.without(RecordType.TXT)))
        .orElse(contents);
  }
}
