package dev.holdfast.mapping;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.record.InvalidRecordException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The path of a field in a request, as its sender would write it: `record_sets[3].values[0]`. The
/// text is made only for an error. A reader that gets [#FROM_NODE] applies no limits.
public final class Field {

  /// Stands for every field of a message that a node has written. The limits of requests do not
  /// apply to it, because a node of another release may have stored more than this release accepts.
  /// The records still check their own invariants.
  public static final Field FROM_NODE = new Field(() -> "a field in the message of a node");

  private final Supplier<String> path;

  private Field(Supplier<String> path) {
    this.path = path;
  }

  public static Field of(String name) {
    return new Field(() -> name);
  }

  boolean isOfRequest() {
    return this != FROM_NODE;
  }

  public Field child(String name) {
    return isOfRequest() ? new Field(() -> path() + "." + name) : this;
  }

  public Field at(int index) {
    return isOfRequest() ? new Field(() -> path() + "[" + index + "]") : this;
  }

  public String path() {
    return path.get();
  }

  /// The failure for an invalid value in this field. Throw it before the request changes anything.
  public RuntimeException invalid(String problem) {
    return isOfRequest()
        ? new Failure.InvalidInput(path(), problem).toException()
        : new InvalidRecordException(path() + " " + problem);
  }

  /// Runs `reader`; an [InvalidRecordException] becomes the failure of this field.
  public <T> T read(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (InvalidRecordException wrong) {
      throw isOfRequest() ? invalid(wrong.getMessage()) : wrong;
    }
  }

  /// Like [#read], for records whose constructors throw a plain [IllegalArgumentException].
  <T> T construct(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException wrong) {
      throw isOfRequest() ? invalid(wrong.getMessage()) : wrong;
    }
  }

  /// Reads the entries of this repeated field. `reader` gets the path of each entry.
  public <M, T> List<T> each(List<M> entries, BiFunction<Field, M, T> reader) {
    return entries.isEmpty()
        ? List.of()
        : IntStream.range(0, entries.size())
            .mapToObj(i -> reader.apply(at(i), entries.get(i)))
            .toList();
  }

  /// Checks the number of entries in this field.
  public void count(int found, int least, int most, String things) {
    if ((found < least || found > most) && isOfRequest()) {
      throw invalid("holds %d %s; it may hold %d to %d".formatted(found, things, least, most));
    }
  }

  /// A number of the range `least` to `most`, from an unsigned field.
  public long number(long unsigned, long least, long most) {
    if ((unsigned < least || unsigned > most) && isOfRequest()) {
      throw invalid("%s is not in %d..%d".formatted(Long.toUnsignedString(unsigned), least, most));
    }
    return unsigned;
  }

  /// A number of the range `least` to `most`, from an unsigned field of 32 bits.
  public int number(int unsigned, int least, int most) {
    return (int) number(Integer.toUnsignedLong(unsigned), least, most);
  }

  /// Checks a generation: the store assigns positive ones only.
  public long generation(long unsigned) {
    if (unsigned < 1) {
      throw invalid(
          "%s is not a generation; the first is 1".formatted(Long.toUnsignedString(unsigned)));
    }
    return unsigned;
  }

  /// The overrides that a change names.
  public static List<Long> overrides(List<Long> ids) {
    Field field = of("override_ids");
    field.count(ids.size(), 0, Limits.OVERRIDES_PER_CALL, "overrides");
    for (int i = 0; i < ids.size(); i++) {
      field.at(i).number(ids.get(i), 1, Long.MAX_VALUE);
    }
    return List.copyOf(ids);
  }
}
