package dev.holdfast.replica.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Stored;
import dev.holdfast.replica.backup.BackupManifest;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Field numbers follow from the order of components. This test keeps them what they are: data of
/// every release has them.
class StoredFieldsTest {

  private static final Path KNOWN = Path.of("src/test/resources/stored-fields.txt");

  private final Map<String, String> found = new TreeMap<>();

  @Test
  void noFieldChangesItsNumberOrItsType() throws IOException {
    for (Class<?> type :
        List.of(
            Request.class,
            Reply.class,
            FieldCodecs.TextOrCause.class,
            StateRecord.class,
            LogEntry.Stored.class,
            BackupManifest.class)) {
      visit(type);
    }
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.write(KNOWN, found.values());
    }
    assertThat(found.values())
        .as("numbers of stored fields; for new ones run this with -Dgolden.rewrite=true")
        .containsExactlyElementsOf(Files.readAllLines(KNOWN));
  }

  private void visit(Type type) {
    if (type instanceof ParameterizedType generic) {
      visit(generic.getActualTypeArguments()[0]);
    } else if (type instanceof Class<?> plain && plain.getName().startsWith("dev.holdfast.")) {
      if (plain.isEnum()) {
        noteConstants(plain);
      } else if (plain.isSealed()) {
        if (plain.getPermittedSubclasses()[0].isAnnotationPresent(Stored.class)) {
          note(plain);
        }
        List.of(plain.getPermittedSubclasses()).forEach(this::visit);
      } else if (plain.isRecord() && !found.containsKey(plain.getName())) {
        note(plain);
        for (RecordComponent component : plain.getRecordComponents()) {
          visit(component.getGenericType());
        }
      }
    }
  }

  /// Adds a line with the name of each part, its number, and Protobuf's wire type.
  private void note(Class<?> type) {
    List<Field> fields = FieldCodecs.message(type).fields();
    RecordComponent[] components =
        type.isRecord() ? type.getRecordComponents() : new RecordComponent[0];
    List<String> line = new ArrayList<>(List.of(type.getName().replaceFirst(".*\\.", "") + ":"));
    for (int i = 0; i < fields.size(); i++) {
      boolean isNamed = components.length == fields.size();
      line.add(isNamed ? components[i].getName() : "-");
      line.add(numbers(fields.get(i)));
    }
    found.put(type.getName(), String.join(" ", line));
  }

  /// Adds a line with the constants of an enum, which are numbered from 1 where nothing else
  /// stands.
  private void noteConstants(Class<?> type) {
    String constants =
        Arrays.stream(type.getFields())
            .filter(java.lang.reflect.Field::isEnumConstant)
            .map(constant -> {
              Stored number = constant.getAnnotation(Stored.class);
              return constant.getName() + (number == null ? "" : " " + number.value());
            })
            .collect(Collectors.joining(", "));
    found.put(type.getName(), type.getSimpleName() + ": " + constants);
  }

  private static String numbers(Field field) {
    if (field instanceof Field.OneOf choice) {
      return IntStream.range(0, choice.fields().size())
          .mapToObj(i ->
              choice.alternatives().get(i).getSimpleName() + " " + numbers(choice.fields().get(i)))
          .collect(Collectors.joining(", ", "(", ")"));
    }
    return (field.tag() >>> 3) + "/" + (field.tag() & 7);
  }
}
