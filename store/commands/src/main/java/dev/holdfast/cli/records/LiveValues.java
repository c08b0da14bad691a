package dev.holdfast.cli.records;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.Comparison;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.TransactBranch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// One plain record set as it was read, and the changes that add or remove some of its values.
/// Values are compared as DNS compares them, so `2001:DB8:0::1` is `2001:db8::1`.
///
/// @param set has only its name and type if the record set does not exist
/// @param generation of the name
record LiveValues(RecordType type, RecordSet set, long generation, ResponseHeader header) {

  /// The TTL of a new record set, as in a plan file.
  static final int DEFAULT_TTL_SECONDS = 3600;

  /// @throws CommandException if the record set has pools, an ALIAS, variants or weights
  static LiveValues read(HoldfastClient client, String name, RecordType type) {
    String typeText = TypeText.print(type);
    GetRecordSetsResponse response =
        client
            .recordSets()
            .read(GetRecordSetsRequest.newBuilder().addNames(name).addTypes(typeText).build());
    // The response has the name under which the store keeps the type, which differs for a DS.
    LiveEndpoint live =
        response.getEndpointsCount() > 0
            ? response.getEndpoints(0)
            : LiveEndpoint.newBuilder().setName(response.getMissing(0)).build();
    RecordSet set =
        (live.getRecordSetsCount() > 0 ? live.getRecordSets(0).toBuilder() : RecordSet.newBuilder())
            .setName(live.getName())
            .setType(typeText)
            .build();
    requirePlain(live, set);
    return new LiveValues(type, set, live.getGeneration(), response.getHeader());
  }

  private static void requirePlain(LiveEndpoint live, RecordSet set) {
    String inFile = "Edit its entry in the plan file.";
    if (live.getDefinition().getPooledCount() > 0) {
      throw notPlain(
          set, "has pools", inFile + " To take a backend out for a while, use 'holdfast drain'.");
    }
    if (live.getDefinition().getAliasesCount() > 0) {
      throw notPlain(
          set,
          "is an ALIAS of " + live.getDefinition().getAliases(0).getTarget(),
          "Change the addresses of that target, or edit the ALIAS in the plan file.");
    }
    if (set.getVariantsCount() > 0) {
      throw notPlain(set, "has variants for some subnets or locations", inFile);
    }
    if (set.getWeightsCount() > 0) {
      throw notPlain(
          set,
          "has weights",
          set.getType().equals("CNAME")
              ? inFile
              : "Edit its entry in the plan file, or put all its values:\n  "
                  + Advice.command(
                      "holdfast records put %s %d %s %s",
                      set.getName(),
                      set.getTtlSeconds(),
                      set.getType(),
                      WeightedValues.print(set)));
    }
  }

  private static CommandException notPlain(RecordSet set, String what, String nextStep) {
    return CommandException.refused(
        "Refused: %s %s %s, so single values cannot be added or removed. %s"
            .formatted(set.getName(), set.getType(), what, nextStep));
  }

  static RecordSetKey key(String name, RecordType type) {
    return RecordSetKey.newBuilder().setName(name).setType(TypeText.print(type)).build();
  }

  private boolean exists() {
    return set.getValuesCount() > 0;
  }

  /// The condition that the record set is still as it was read.
  Comparison unchanged() {
    Comparison.Builder comparison = Comparison.newBuilder().setName(set.getName());
    return exists()
        ? comparison.setGeneration(generation).build()
        : comparison.setType(set.getType()).setExists(false).build();
  }

  /// Empty if the record set has the values and the TTL already.
  Optional<TransactBranch> adding(List<String> values, Optional<Integer> ttlSeconds) {
    RecordSet next =
        set.toBuilder()
            .addAllValues(except(values, set.getValuesList()))
            .setTtlSeconds(ttlSeconds.orElse(exists() ? set.getTtlSeconds() : DEFAULT_TTL_SECONDS))
            .build();
    boolean isSingleton = type.equals(RecordType.CNAME) || type.equals(RecordType.DNAME);
    if (isSingleton && exists() && next.getValuesCount() > 1) {
      throw CommandException.refused(
          "Refused: %s has a %s to %s already, and can have only one. To replace it:\n  %s"
              .formatted(
                  set.getName(),
                  set.getType(),
                  set.getValues(0),
                  Advice.command(
                      "holdfast records put %s %d %s %s",
                      set.getName(), next.getTtlSeconds(), set.getType(), next.getValues(1))));
    }
    return changeTo(next);
  }

  /// Empty if the record set has none of the values.
  Optional<TransactBranch> removing(List<String> values) {
    return changeTo(
        set.toBuilder().clearValues().addAllValues(except(set.getValuesList(), values)).build());
  }

  private Optional<TransactBranch> changeTo(RecordSet next) {
    if (next.equals(set)) {
      return Optional.empty();
    }
    TransactBranch.Builder branch = TransactBranch.newBuilder();
    return Optional.of(
        next.getValuesCount() == 0
            ? branch.addDelete(key(set.getName(), type)).build()
            : branch.addPut(next).build());
  }

  private List<String> except(List<String> values, List<String> others) {
    Set<Rdata> excluded =
        others.stream().map(it -> RdataText.parse(type, it)).collect(Collectors.toSet());
    return values.stream().filter(it -> !excluded.contains(RdataText.parse(type, it))).toList();
  }
}
