package dev.holdfast.dns.text;

import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The value of a record as the fields of a form, such as the preference and the mail server of an
/// MX record.
///
/// A type has several fields if each field of its grammar is one number, name or string. All other
/// types have a single field, which holds the value as [ValueReview#typed] reads it. Strings are
/// typed without their quotes, and names may be typed in Unicode.
public final class ValueFields {

  /// A word, or all from the first quote on.
  private static final Pattern WORD = Pattern.compile("\"(?s:.*)|[^\\s\"]+");

  private final RecordType type;

  /// Empty if the whole value is a single field.
  private final List<RdataField> fields;

  private final List<String> labels;

  private ValueFields(RecordType type, List<RdataField> grammar) {
    List<String> names = grammar.stream().flatMap(field -> label(field).stream()).toList();
    boolean isNamed = !grammar.isEmpty() && names.size() == grammar.size();
    this.type = type;
    this.fields = isNamed && grammar.size() > 1 ? grammar : List.of();
    this.labels = isNamed ? names : List.of(labelOfWhole(type));
  }

  public static ValueFields of(RecordType type) {
    return new ValueFields(
        type, RdataGrammar.of(type.code()).map(RdataGrammar::fields).orElse(List.of()));
  }

  /// The types that have a mnemonic and a text form, without SOA, which belongs to the zone.
  public static List<RecordType> types() {
    return RdataGrammar.codes().stream()
        .map(RecordType::of)
        .filter(type -> TypeText.hasMnemonic(type) && !type.equals(RecordType.SOA))
        .toList();
  }

  private static Optional<String> label(RdataField field) {
    return switch (field) {
      case NumberField it -> Optional.of(it.name());
      case NameField it -> Optional.of(it.name());
      case StringFields.One it -> Optional.of(it.name());
      case StringFields.Tag it -> Optional.of(it.name());
      case StringFields.Rest it -> Optional.of(it.name());
      case RdataField _ -> Optional.empty();
    };
  }

  private static String labelOfWhole(RecordType type) {
    if (type.isAddress()) {
      return type.equals(RecordType.A) ? "IPv4 address" : "IPv6 address";
    }
    return ValueReview.isText(type) ? "text" : "value";
  }

  public List<String> labels() {
    return labels;
  }

  /// The texts of the fields, for which [#join] returns the same value.
  public List<String> split(Rdata value) {
    String text = RdataText.print(type, value);
    if (GenericRdata.isGeneric(text)) {
      return IntStream.range(0, labels.size()).mapToObj(i -> i == 0 ? text : "").toList();
    }
    List<String> words = new ArrayList<>();
    ValueWords rest = ValueWords.of(text, DomainName.ROOT);
    while (rest.hasNext()) {
      words.add(rest.text("value"));
    }
    if (!fields.isEmpty()) {
      return words;
    }
    // Several strings lose their quotes only if the joined text is cut into the same strings again.
    String plain = String.join("", words).replace("\\\"", "\"");
    return List.of(ValueReview.isText(type) && means(plain, value) ? plain : text);
  }

  private boolean means(String text, Rdata value) {
    try {
      return join(List.of(text)).equals(value);
    } catch (InvalidRecordException _) {
      return false;
    }
  }

  /// Checks the text of one field by itself.
  ///
  /// @throws InvalidRecordException if no value can have it in the field at `index`
  public void check(int index, String text) {
    if (text.isBlank() && (fields.isEmpty() || !isString(fields.get(index)))) {
      throw new InvalidRecordException("the %s is missing".formatted(labels.get(index)));
    }
    if (fields.isEmpty()) {
      var _ = ValueReview.typed(type, whole(text));
      return;
    }
    RdataField field = fields.get(index);
    ValueWords words = ValueWords.of(RdataText.ascii(word(field, text)), DomainName.ROOT);
    field.parse(words, new WireWriter());
    words.end();
    ValueReview.requireQualified(words.relativeNames());
  }

  /// The value of these fields, of which there is one for each label.
  ///
  /// @throws InvalidRecordException if they are no valid value
  public Rdata join(List<String> texts) {
    String typed =
        fields.isEmpty()
            ? whole(texts.getFirst())
            : IntStream.range(0, fields.size())
                .mapToObj(i -> word(fields.get(i), texts.get(i)))
                .collect(Collectors.joining(" "));
    return RdataText.parse(type, ValueReview.typed(type, typed));
  }

  private static boolean isString(RdataField field) {
    return field instanceof StringFields.One || field instanceof StringFields.Rest;
  }

  private static String word(RdataField field, String text) {
    String word = text.strip();
    if (!isString(field)) {
      return withALabels(word);
    }
    return word.startsWith("\"") ? word : ValueReview.quoted(text);
  }

  private String whole(String text) {
    return ValueReview.isText(type) ? text : withALabels(text);
  }

  /// Outside quotes, only a name can have characters that are not ASCII.
  private static String withALabels(String text) {
    return WORD.matcher(text)
        .replaceAll(word ->
            Matcher.quoteReplacement(
                word.group().startsWith("\"")
                    ? word.group()
                    : ALabelForm.orUnchanged(word.group())));
  }
}
