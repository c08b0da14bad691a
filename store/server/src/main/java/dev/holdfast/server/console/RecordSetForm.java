package dev.holdfast.server.console;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TtlText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueFields;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.dns.zonefile.TypedOwner;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The form of one record set, in which each value is a row of [ValueFields]. The second field of
/// the first row is called `values.0.1`, and the weight of that row is called `weights.0`.
final class RecordSetForm {

  private RecordSetForm() {}

  /// The types that the form offers, each with its fields.
  static Map<String, ?> types() {
    return Map.of(
        "types",
        ValueFields.types().stream()
            .map(type ->
                Map.of(
                    "type", TypeText.print(type),
                    "labels", ValueFields.of(type).labels(),
                    "mayHaveWeights", RecordSet.canVary(type)))
            .toList());
  }

  /// The rows for the `values` of a live record set.
  static Map<String, ?> split(FormInput input) {
    RecordType type = RecordSetMessages.type(Field.of("type"), input.text("type"));
    ValueFields fields = ValueFields.of(type);
    return Map.of(
        "rows",
        Field.of("values")
            .each(
                input.texts("values"),
                (field, text) -> fields.split(field.read(() -> RdataText.parse(type, text)))));
  }

  /// The record set as the API takes it, or the problems of the form.
  static Map<String, ?> read(FormInput input, Forms.Caller caller) {
    RecordType type = RecordSetMessages.type(Field.of("type"), input.text("type"));
    var set = dev.holdfast.v1.RecordSet.newBuilder().setType(TypeText.print(type));
    owner(input, type, caller).map(DomainName::toString).ifPresent(set::setName);
    input.read("ttl", () -> TtlText.parse(input.text("ttl").strip())).ifPresent(set::setTtlSeconds);
    List<List<String>> rows = input.rows("values");
    Field.of("values").count(rows.size(), 0, Limits.VALUES_PER_RECORD_SET, "values");
    ValueFields fields = ValueFields.of(type);
    Set<Rdata> seen = new HashSet<>();
    for (int i = 0; i < rows.size(); i++) {
      String row = "values." + i;
      Optional<Rdata> value = value(input, row, fields, rows.get(i));
      if (value.isPresent() && !seen.add(value.get())) {
        input.reject(row + ".0", "an earlier row has the same value");
      }
      List<String> texts = rows.get(i);
      value.ifPresent(it -> set.addValues(text(type, it, texts)));
    }
    List<String> weights = input.texts("weights");
    for (int i = 0; i < weights.size(); i++) {
      String text = weights.get(i).strip();
      input.read("weights." + i, () -> weight(text)).ifPresent(set::addWeights);
    }
    return input.hasProblems() ? input.problems() : Map.of("recordSet", set.build());
  }

  /// Without a `zone`, the name is one that the page has from the API. At and below a zone cut, a
  /// typed name is the outer side, so that a delegation does not replace the inner zone's records.
  private static Optional<DomainName> owner(FormInput input, RecordType type, Forms.Caller caller) {
    if (input.text("zone").isEmpty()) {
      return Optional.of(Names.endpoint(Field.of("name"), input.text("name")));
    }
    DomainName zone = Names.read(Field.of("zone"), input.text("zone"));
    Zones zones = caller.state().zones();
    Optional<DomainName> owner =
        input.read(
            "name",
            () ->
                zones.endpointOf(
                    zones.nameIn(zone, TypedOwner.in(zone, input.name("name"))), type));
    owner
        .filter(name -> !caller.has(Role.WRITER, new Area.Name(name)))
        .ifPresent(
            name -> input.reject("name", "you lack the role writer at %s".formatted(name.plain())));
    return owner;
  }

  private static Optional<Rdata> value(
      FormInput input, String row, ValueFields fields, List<String> texts) {
    int count = fields.labels().size();
    Field.of(row).count(texts.size(), count, count, "fields");
    boolean isValid = true;
    for (int i = 0; i < count; i++) {
      try {
        fields.check(i, texts.get(i));
      } catch (InvalidRecordException wrong) {
        input.reject(row + "." + i, wrong.getMessage());
        isValid = false;
      }
    }
    return isValid ? input.read(row + ".0", () -> fields.join(texts)) : Optional.empty();
  }

  /// Text keeps the backslashes that were typed, so that the preview can warn of their loss.
  private static String text(RecordType type, Rdata value, List<String> fields) {
    return ValueReview.isText(type) && fields.getFirst().contains("\\")
        ? ValueReview.typed(type, fields.getFirst())
        : RdataText.print(type, value);
  }

  private static int weight(String text) {
    if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > RecordSet.MAX_WEIGHT) {
      throw new InvalidRecordException(
          "a weight is a whole number from 0 to " + RecordSet.MAX_WEIGHT);
    }
    return Integer.parseInt(text);
  }
}
