package dev.holdfast.server.zone;

import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.UnicodeNames;
import dev.holdfast.server.watch.WatchTarget;
import dev.holdfast.v1.Selection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Selects endpoints for a list or a watch. Every condition that is set must match.
record EndpointSelection(
    Optional<DomainName> zone,
    Optional<DomainName> under,
    String namePrefix,
    Predicate<DomainName> namePart,
    Set<DomainName> names) {

  static EndpointSelection of(Selection selection) {
    Field field = Field.of("selection");
    return new EndpointSelection(
        optional(field.child("zone"), selection.getZone()),
        optional(field.child("under"), selection.getUnder()),
        asStored(selection.getNamePrefix()),
        UnicodeNames.containing(selection.getNamePart()),
        Set.copyOf(names(field.child("names"), selection.getNamesList())));
  }

  /// Names are stored in lower case and as A-labels, so `Bücher` finds `xn--bcher-kva.example.`.
  private static String asStored(String part) {
    return ALabelForm.orUnchanged(part).toLowerCase(Locale.ROOT);
  }

  private static List<DomainName> names(Field field, List<String> texts) {
    return texts.isEmpty() ? List.of() : Names.readDistinct(field, texts, 1);
  }

  private static Optional<DomainName> optional(Field field, String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(Names.read(field, text));
  }

  /// Fails if the zone does not exist: a watch of a mistyped zone would look like one without
  /// changes.
  EndpointSelection checkedAgainst(State state) {
    zone.ifPresent(apex -> Lookups.zone(state, apex));
    return this;
  }

  /// The watch targets that cover every match, by the most selective condition.
  Set<WatchTarget> interests() {
    if (!names.isEmpty()) {
      return names.stream().map(WatchTarget.Owner::new).collect(Collectors.toUnmodifiableSet());
    }
    if (under.isPresent() && zone.map(apex -> under.get().isWithin(apex)).orElse(true)) {
      return Set.of(new WatchTarget.Under(under.get()));
    }
    return Set.of(
        zone.<WatchTarget>map(WatchTarget.InZone::new)
            .orElseGet(() ->
                namePrefix.isEmpty()
                    ? new WatchTarget.Everything()
                    : new WatchTarget.Prefix(namePrefix)));
  }

  boolean matches(DomainName apex, DomainName owner) {
    return zone.map(apex::equals).orElse(true)
        && under.map(owner::isWithin).orElse(true)
        && (names.isEmpty() || names.contains(owner))
        && hasName(owner);
  }

  boolean hasName(DomainName owner) {
    return owner.beginsWith(namePrefix) && namePart.test(owner);
  }
}
