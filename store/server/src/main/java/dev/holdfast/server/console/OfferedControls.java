package dev.holdfast.server.console;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.Selection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tells a list of records which parts of the store its reader may list, and where to offer
/// changes. The store still judges every call itself.
final class OfferedControls {

  private OfferedControls() {}

  /// The input has the `names` on the page, and the `zone` unless the page lists the whole store.
  static Map<String, ?> of(FormInput input, Forms.Caller caller) {
    Scope page =
        Optional.of(input.text("zone"))
            .filter(zone -> !zone.isEmpty())
            .<Scope>map(zone -> new Scope.OneZone(Names.read(Field.of("zone"), zone)))
            .orElse(Scope.STORE);
    List<DomainName> names = Names.readDistinct(Field.of("names"), input.texts("names"), 0);
    return Map.of(
        "selections",
        parts(page, Role.READER, caller).stream().map(OfferedControls::selection).toList(),
        "mayReadAll",
        caller.has(Role.READER, new Area.All(page)),
        "mayChangeAll",
        caller.has(Role.OPERATOR, new Area.All(page)),
        "mayChangeSome",
        !parts(page, Role.WRITER, caller).isEmpty(),
        "changeable",
        namesWith(Role.WRITER, names, caller),
        "overridable",
        namesWith(Role.OPERATOR, names, caller));
  }

  private static List<String> namesWith(Role role, List<DomainName> names, Forms.Caller caller) {
    return names.stream()
        .filter(name -> caller.has(role, new Area.Name(name)))
        .map(DomainName::toString)
        .toList();
  }

  /// The parts of `page` in which the caller has `role`.
  private static List<Scope> parts(Scope page, Role role, Forms.Caller caller) {
    if (caller.has(role, new Area.All(page))) {
      return List.of(page);
    }
    return caller.state().access().scopesOf(caller.name(), role).stream()
        .distinct()
        .filter(scope ->
            page.covers(scope)
                || (scope instanceof Scope.Suffix(DomainName name)
                    && page.covers(name, caller.state().zones())))
        .toList();
  }

  private static Selection selection(Scope scope) {
    return switch (scope) {
      case Scope.WholeStore() -> Selection.getDefaultInstance();
      case Scope.OneZone(DomainName apex) ->
          Selection.newBuilder().setZone(apex.toString()).build();
      case Scope.Suffix(DomainName name) ->
          Selection.newBuilder().setUnder(name.toString()).build();
    };
  }
}
