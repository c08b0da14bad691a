package dev.holdfast.cli.console;

import dev.holdfast.record.DomainName;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Selects the entries of a list that concern a zone or a name.
public final class NameFilter {

  private NameFilter() {}

  /// Accepts the entries at and below `typed`, and those above it, because a setting for a zone or
  /// a suffix also applies to the names in it. Without `typed`, it accepts all.
  public static <T> Predicate<T> related(Optional<String> typed, Function<T, String> nameOf) {
    DomainName given = typed.map(DomainName::of).orElse(DomainName.ROOT);
    return entry -> {
      DomainName name = DomainName.ofEndpoint(nameOf.apply(entry)).plain();
      return name.isWithin(given) || given.isWithin(name);
    };
  }
}
