package dev.holdfast.replica;

import dev.holdfast.plan.PlanTotals;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.Hosts;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// Lists a value of the protocol as readable lines, one for each component:
/// `State.zones[eu.example.].floor = 0`. Empty components are left out, so that a new component
/// does not change the lines of older values.
final class Listing {

  /// Components that are computed from others.
  private static final Set<String> DERIVED =
      Set.of("answering", "octets", "heldAt", "entriesById", "places");

  private final List<String> lines = new ArrayList<>();

  private Listing() {}

  static List<String> of(String path, Object value) {
    Listing listing = new Listing();
    listing.add(path, value);
    return listing.lines;
  }

  private void add(String path, Object value) {
    switch (value) {
      case Aliases _, Hosts _, PlanTotals _ -> {
        // Derived too.
      }
      case OptionalInt maybe -> maybe.ifPresent(it -> add(path, it));
      case Optional<?> maybe -> maybe.ifPresent(it -> add(path, it));
      case Map<?, ?> map -> map.forEach((key, it) -> add("%s[%s]".formatted(path, key), it));
      case Collection<?> values -> {
        int at = 0;
        for (Object it : values) {
          add("%s[%d]".formatted(path, at++), it);
        }
      }
      case Record record -> components(path, record);
      default -> lines.add("%s = %s".formatted(path, value));
    }
  }

  private void components(String path, Record record) {
    RecordComponent[] components = record.getClass().getRecordComponents();
    int before = lines.size();
    for (RecordComponent component : components) {
      if (!DERIVED.contains(component.getName())) {
        add(path + "." + component.getName(), component(record, component));
      }
    }
    if (lines.size() == before) {
      lines.add("%s = %s".formatted(path, record.getClass().getSimpleName()));
    }
  }

  private static Object component(Record record, RecordComponent component) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
