package dev.holdfast.replica.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// The stored forms of the protocol's values, which follow from their types:
///
/// - A record is a message with a field for each component, numbered as [Stored] says. A record
///   with one component is stored as that component, unless that is a list.
/// - A sealed component is a choice of fields, one for each alternative. Where the alternatives
///   have numbers of their own, the choice is a message, and so is each of them.
/// - A list that may be absent is a message with the list as its field.
final class FieldCodecs {

  /// A point in time or a span of it, as java.time counts them.
  record Time(Seconds seconds, int nanos) {}

  record Seconds(long value) {}

  /// Numbers that always take 4 or 8 bytes.
  record Fixed32(int value) {}

  record Fixed64(long value) {}

  /// A refusal has either its four texts, as in all formats before 6, or its cause.
  record TextOrCause(
      String rule, String subject, String limit, String figure, Optional<Refusal> cause) {

    static TextOrCause of(Refusal refusal) {
      return refusal instanceof Refusal.Text(var rule, var subject, var limit, var figure)
          ? new TextOrCause(rule, subject, limit, figure, Optional.empty())
          : new TextOrCause("", "", "", "", Optional.of(refusal));
    }

    Refusal refusal() {
      return cause.orElseGet(() -> new Refusal.Text(rule, subject, limit, figure));
    }
  }

  private static final Map<Class<?>, FieldCodec> KNOWN = new HashMap<>();

  static {
    FieldCodec number = Scalar.number(Long.class, value -> value, value -> value);
    KNOWN.put(long.class, number);
    KNOWN.put(Long.class, number);
    FieldCodec count = Scalar.number(Integer.class, Integer::toUnsignedLong, value -> (int) value);
    KNOWN.put(int.class, count);
    KNOWN.put(Integer.class, count);
    KNOWN.put(OptionalInt.class, count);
    FieldCodec flag = Scalar.number(Boolean.class, value -> value ? 1 : 0, value -> value != 0);
    KNOWN.put(boolean.class, flag);
    KNOWN.put(Boolean.class, flag);
    KNOWN.put(String.class, Scalar.TEXT);
    KNOWN.put(
        Seconds.class,
        Scalar.number(
            Seconds.class,
            value -> CodedOutputStream.encodeZigZag64(value.value()),
            value -> new Seconds(CodedInputStream.decodeZigZag64(value))));
    KNOWN.put(
        Fixed32.class,
        Scalar.fixed(Integer.BYTES, it -> ((Fixed32) it).value(), it -> new Fixed32((int) it)));
    KNOWN.put(Fixed64.class, Scalar.fixed(Long.BYTES, it -> ((Fixed64) it).value(), Fixed64::new));
    FieldCodec time = message(Time.class);
    KNOWN.put(Instant.class, time.as(FieldCodecs::time, FieldCodecs::instant));
    KNOWN.put(Duration.class, time.as(FieldCodecs::time, FieldCodecs::duration));
    KNOWN.put(
        DomainName.class,
        Scalar.octets(DomainName.class, DomainName::toWire, DomainName::ofEndpoint));
    KNOWN.put(
        ByteString.class,
        Scalar.octets(ByteString.class, ByteString::toByteArray, UnsafeByteOperations::unsafeWrap));
    KNOWN.put(Digest.class, Scalar.octets(Digest.class, Digest::toBytes, Digest::of));
    KNOWN.put(Rdata.class, Scalar.octets(Rdata.class, Rdata::toBytes, Rdata::of));
    KNOWN.put(
        RecordType.class,
        Scalar.number(RecordType.class, RecordType::code, code -> RecordType.of((int) code)));
    FieldCodec set = RecordSetsCodec.ofOneSet(message(RecordSet.class));
    KNOWN.put(RecordSet.class, set);
    KNOWN.put(RecordSets.class, new RecordSetsCodec(shared(set)));
    KNOWN.put(HealthCheck.Options.class, shared(message(HealthCheck.Options.class)));
    KNOWN.put(Definition.class, shared(message(Definition.class)));
    KNOWN.put(Change.class, change());
    // This comes last, because the causes are made of the forms above.
    KNOWN.put(
        Refusal.class,
        message(TextOrCause.class)
            .as(it -> TextOrCause.of((Refusal) it), it -> ((TextOrCause) it).refusal()));
  }

  private FieldCodecs() {}

  private static Object time(Object value) {
    return value instanceof Instant instant
        ? new Time(new Seconds(instant.getEpochSecond()), instant.getNano())
        : new Time(new Seconds(((Duration) value).getSeconds()), ((Duration) value).getNano());
  }

  private static Object instant(Object value) {
    Time time = (Time) value;
    return Instant.ofEpochSecond(time.seconds().value(), time.nanos());
  }

  private static Object duration(Object value) {
    Time time = (Time) value;
    return Duration.ofSeconds(time.seconds().value(), time.nanos());
  }

  /// The usual form of a record whose objects occur many times; see [WireOutput#shared].
  private static FieldCodec shared(FieldCodec usual) {
    return new FieldCodec() {
      @Override
      public void write(Object value, WireOutput out) {
        out.shared(value, usual);
      }

      @Override
      public Object read(WireInput in) throws IOException {
        return usual.read(in);
      }
    };
  }

  private static FieldCodec change() {
    return new FieldCodec() {
      @Override
      public void write(Object value, WireOutput out) {
        int place = out.begin();
        out.changes().write((Change) value, out);
        out.end(place);
      }

      @Override
      public Object read(WireInput in) throws IOException {
        int behind = in.octets().pushLimit(in.octets().readRawVarint32());
        Change change = in.changes().read(in.octets().readTag(), in.octets());
        in.octets().popLimit(behind);
        return change;
      }
    };
  }

  private static FieldCodec of(Type type) {
    if (type instanceof ParameterizedType list) {
      return list(of(list.getActualTypeArguments()[0]));
    }
    Class<?> plain = (Class<?>) type;
    if (KNOWN.containsKey(plain)) {
      return KNOWN.get(plain);
    }
    if (plain.isEnum()) {
      return constants(plain);
    }
    return plain.isRecord() && isOne(plain) ? only(plain) : message(plain);
  }

  private static boolean isOne(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    return components.length == 1 && components[0].getType() != List.class;
  }

  private static FieldCodec only(Class<?> type) {
    RecordParts parts = new RecordParts(type);
    return of(type.getRecordComponents()[0].getGenericType())
        .as(value -> parts.part(value, 0), value -> parts.whole(new Object[] {value}));
  }

  private static FieldCodec list(FieldCodec element) {
    return new MessageCodec(MessageCodec.SAME, List.of(new Field.Repeated(element, 1)));
  }

  private static FieldCodec constants(Class<?> type) {
    Map<String, Integer> numbered = new HashMap<>();
    for (java.lang.reflect.Field field : type.getFields()) {
      number(field).ifPresent(number -> numbered.put(field.getName(), number));
    }
    List<?> constants = List.of(type.getEnumConstants());
    List<Integer> numbers =
        constants.stream()
            .map(it -> (Enum<?>) it)
            .map(it -> numbered.getOrDefault(it.name(), it.ordinal() + 1))
            .toList();
    return Scalar.number(
        Object.class,
        constant -> numbers.get(((Enum<?>) constant).ordinal()),
        number -> {
          int place = numbers.indexOf((int) number);
          if (place < 0) {
            throw new CodecException(
                "%s %d is not known here".formatted(type.getSimpleName(), number));
          }
          return constants.get(place);
        });
  }

  /// Values of `type` as messages. A record around one other record is stored as that one.
  static MessageCodec message(Class<?> type) {
    if (type.isSealed()) {
      return new MessageCodec(
          MessageCodec.SAME, List.of(isChoice(type) ? choice(type, 1) : numbered(type)));
    }
    RecordComponent[] components = type.getRecordComponents();
    RecordParts parts = new RecordParts(type);
    if (components.length == 1 && isMessage(components[0].getType())) {
      return message(components[0].getType()).around(parts);
    }
    List<Field> fields = new ArrayList<>();
    int next = 1;
    for (RecordComponent component : components) {
      int number = number(component).orElse(next);
      Class<?> raw = component.getType();
      if (isChoice(raw)) {
        fields.add(choice(raw, number));
        next += raw.getPermittedSubclasses().length;
      } else {
        fields.add(field(component, number));
        next++;
      }
    }
    return new MessageCodec(parts, fields);
  }

  private static boolean isMessage(Class<?> type) {
    return type.isRecord() && type.getRecordComponents().length > 1 && !KNOWN.containsKey(type);
  }

  private static Field field(RecordComponent component, int number) {
    Class<?> raw = component.getType();
    if (raw == OptionalInt.class) {
      return new Field.Maybe(new Field.Single(of(raw), number), true);
    }
    if (component.getGenericType() instanceof ParameterizedType generic) {
      FieldCodec element = of(generic.getActualTypeArguments()[0]);
      return raw == Optional.class
          ? new Field.Maybe(new Field.Single(element, number), false)
          : new Field.Repeated(element, number);
    }
    return new Field.Single(of(raw), number);
  }

  /// Whether the alternatives of `type` are fields of the message that it stands in.
  private static boolean isChoice(Class<?> type) {
    return type.isSealed() && number(type.getPermittedSubclasses()[0]).isEmpty();
  }

  private static Field choice(Class<?> type, int first) {
    List<Class<?>> alternatives = List.of(type.getPermittedSubclasses());
    List<Field.Single> fields = new ArrayList<>();
    for (Class<?> alternative : alternatives) {
      fields.add(new Field.Single(of(alternative), first + fields.size()));
    }
    return new Field.OneOf(type, alternatives, fields);
  }

  private static Field numbered(Class<?> type) {
    List<Class<?>> alternatives = List.of(type.getPermittedSubclasses());
    return new Field.OneOf(
        type,
        alternatives,
        alternatives.stream()
            .map(it -> new Field.Single(message(it), number(it).orElseThrow()))
            .toList());
  }

  private static Optional<Integer> number(AnnotatedElement element) {
    return Optional.ofNullable(element.getAnnotation(Stored.class)).map(Stored::value);
  }
}
