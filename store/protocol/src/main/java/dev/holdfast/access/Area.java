package dev.holdfast.access;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Stored;
import dev.holdfast.zone.Zones;

/// The part of the store that a command or a read concerns, for comparison with scopes.
public sealed interface Area {

  /// A whole scope, including names created in it later.
  @Stored(1)
  record All(Scope scope) implements Area {
    @Override
    public String toString() {
      return scope.toString();
    }
  }

  @Stored(2)
  record Name(DomainName owner) implements Area {
    @Override
    public String toString() {
      return owner.toString();
    }
  }

  /// No name at all, such as an empty plan: a role counts whatever its scope.
  @Stored(3)
  record Nowhere() implements Area {
    @Override
    public String toString() {
      return "any scope";
    }
  }

  static Area store() {
    return new All(Scope.STORE);
  }

  static Area zone(DomainName apex) {
    return new All(new Scope.OneZone(apex));
  }

  default boolean isCoveredBy(Scope scope, Zones zones) {
    return switch (this) {
      case All(Scope all) -> scope.covers(all);
      case Name(DomainName owner) -> scope.covers(owner, zones);
      case Nowhere() -> true;
    };
  }
}
