package dev.holdfast.server.console;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.server.gateway.ApiJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// What a person has typed into a form, and the problems of its fields. All problems are collected,
/// so that the page can show each at its field. A field that is missing is empty.
final class FormInput {

  private final Struct fields;
  private final Map<String, String> problems = new LinkedHashMap<>();

  FormInput(byte[] json) {
    this.fields = (Struct) ApiJson.parse(json, Struct.getDefaultInstance());
  }

  String text(String name) {
    return value(name).getStringValue();
  }

  /// A DNS name, which may be typed in Unicode.
  String name(String field) {
    return ALabelForm.orUnchanged(text(field).strip());
  }

  List<String> texts(String name) {
    return texts(value(name));
  }

  /// A list of lists of texts.
  List<List<String>> rows(String name) {
    return value(name).getListValue().getValuesList().stream().map(FormInput::texts).toList();
  }

  private Value value(String name) {
    return fields.getFieldsOrDefault(name, Value.getDefaultInstance());
  }

  private static List<String> texts(Value list) {
    return list.getListValue().getValuesList().stream().map(Value::getStringValue).toList();
  }

  /// The result of `reader`, or nothing if it finds a problem, which then belongs to `field`.
  <T> Optional<T> read(String field, Supplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (InvalidRecordException wrong) {
      reject(field, wrong.getMessage());
      return Optional.empty();
    }
  }

  void reject(String field, String problem) {
    problems.putIfAbsent(field, problem);
  }

  boolean hasProblems() {
    return !problems.isEmpty();
  }

  /// The response for a form that has problems.
  Map<String, ?> problems() {
    return Map.of("problems", problems);
  }
}
