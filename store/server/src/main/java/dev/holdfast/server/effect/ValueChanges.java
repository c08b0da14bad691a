package dev.holdfast.server.effect;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.drift.Drift;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.translation.health.DefinitionText;
import dev.holdfast.v1.NameEffect;
import dev.holdfast.v1.RecordSetEffect;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The values and pools that one name loses and gains.
final class ValueChanges {
  private static final int SETS_LISTED = 10;
  private static final int VALUES_LISTED = 20;
  private static final int CHARACTERS = 200;

  private ValueChanges() {}

  static NameEffect of(DomainName owner, Wanted before, Wanted after) {
    List<RecordType> types =
        Stream.concat(
                before.differing(after).stream(),
                Stream.concat(typesNotIn(before, after), typesNotIn(after, before)))
            .distinct()
            .sorted()
            .toList();
    return NameEffect.newBuilder()
        .setName(owner.toString())
        .addAllRecordSets(
            types.stream().limit(SETS_LISTED).map(type -> ofSet(type, before, after)).toList())
        .setOmittedCount(Math.max(0, types.size() - SETS_LISTED))
        .build();
  }

  /// The types of the records that `other` lacks, or has with other values or capitals.
  private static Stream<RecordType> typesNotIn(Wanted one, Wanted other) {
    return one.contents().asList().stream()
        .filter(set -> other.contents().find(set.type()).filter(set::isIdenticalTo).isEmpty())
        .map(RecordSet::type);
  }

  private static RecordSetEffect ofSet(RecordType type, Wanted before, Wanted after) {
    Optional<RecordSet> was = before.contents().find(type);
    Optional<RecordSet> is = after.contents().find(type);
    List<String> removed = onlyIn(values(was), values(is));
    List<String> added = onlyIn(values(is), values(was));
    RecordSetEffect.Builder effect = RecordSetEffect.newBuilder().setType(TypeText.print(type));
    removed.stream().limit(VALUES_LISTED).map(ValueChanges::cut).forEach(effect::addRemoved);
    added.stream().limit(VALUES_LISTED).map(ValueChanges::cut).forEach(effect::addAdded);
    was.map(RecordSet::ttlSeconds).ifPresent(effect::setTtlSecondsBefore);
    is.map(RecordSet::ttlSeconds).ifPresent(effect::setTtlSecondsAfter);
    List<String> oldParts = parts(before.definition(), type);
    List<String> newParts = parts(after.definition(), type);
    return effect
        .setOmittedCount(
            removed.size() + added.size() - effect.getRemovedCount() - effect.getAddedCount())
        .setDefinitionBefore(difference(oldParts, newParts))
        .setDefinitionAfter(difference(newParts, oldParts))
        .build();
  }

  private static List<String> onlyIn(List<String> these, List<String> others) {
    Set<String> excluded = Set.copyOf(others);
    return these.stream().filter(it -> !excluded.contains(it)).toList();
  }

  private static List<String> values(Optional<RecordSet> set) {
    List<String> texts = new ArrayList<>();
    List<RecordSet> variants = set.map(RecordSet::split).orElse(List.of());
    for (int number = 0; number < variants.size(); number++) {
      RecordSet variant = variants.get(number);
      String clients = number == 0 ? "" : " for " + set.orElseThrow().conditions().get(number - 1);
      for (int i = 0; i < variant.rdata().size(); i++) {
        texts.add(
            RdataText.print(variant.type(), variant.rdata().get(i))
                + (variant.isWeighted() ? "=" + variant.weights().get(i) : "")
                + clients);
      }
    }
    return texts;
  }

  private static List<String> parts(Definition definition, RecordType type) {
    return DefinitionText.lines(definition.only(type::equals)).stream()
        .map(DefinitionText.Line::text)
        .toList();
  }

  private static String difference(List<String> these, List<String> others) {
    return cut(String.join("; ", onlyIn(these, others)));
  }

  private static String cut(String text) {
    return Drift.line(text, CHARACTERS) + (text.length() > CHARACTERS ? "..." : "");
  }
}
