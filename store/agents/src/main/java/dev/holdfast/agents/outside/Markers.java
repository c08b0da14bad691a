package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/// The markers of a zone at a target: TXT records that hold the generations of all endpoints. One
/// marker holds the generations of many endpoints, so a write changes few records besides the
/// endpoints' own.
///
/// The markers form a tree, whose root is `_holdfast._holdfast.example.` When the text of a marker
/// is full, it is divided into four: `0._holdfast._holdfast.example.` to
/// `3._holdfast._holdfast.example.`, then `00` to `03`, and so on. An endpoint belongs to the
/// marker whose digits are a prefix of the hash of its name. So each endpoint is in exactly one
/// marker, and all enactors that write it compare the same one. A divided marker remains, without
/// names, so that a late enactor cannot create it again.
///
/// Markers cannot collide with endpoints, because names at or below `_holdfast.example.` in the
/// store are never written to a target.
///
/// @param groups the markers by the digits in their names
record Markers(DomainName zone, NavigableMap<String, Group> groups) {

  static final int TTL = 60;

  /// The most characters in one marker. A change of one endpoint sends the whole marker twice, once
  /// to compare it and once to replace it.
  private static final int CHARACTERS = 1_000;

  /// The number of base-4 digits in a hash.
  private static final int DIGITS = 16;

  private static final Pattern LABEL = Pattern.compile("([0-3]{1,16})\\.");

  /// One marker as a target has it.
  ///
  /// @param generations by owner; empty if the marker was divided or edited manually
  record Group(RecordSet held, SortedMap<DomainName, Long> generations) {}

  /// A marker that was divided.
  private static final Group DIVIDED =
      new Group(MarkerText.recordSet("divided"), Collections.emptySortedMap());

  static Markers none(DomainName zone) {
    return new Markers(zone, new TreeMap<>());
  }

  /// The name of the root marker.
  static DomainName root(DomainName zone) {
    DomainName markers = EndpointMarker.root(zone);
    return EndpointMarker.of(markers, zone).orElseThrow();
  }

  private DomainName name(String digits) {
    DomainName root = root(zone);
    return digits.isEmpty() ? root : DomainName.of(digits + "." + root);
  }

  /// The endpoints that have a generation.
  List<DomainName> owners() {
    return groups.values().stream()
        .flatMap(group -> group.generations().keySet().stream())
        .toList();
  }

  List<DomainName> names() {
    return groups.keySet().stream().map(this::name).toList();
  }

  /// The digits in the name of a marker, or empty if the name is not that of a marker.
  private Optional<String> digits(DomainName marker) {
    DomainName root = root(zone);
    if (!marker.isBelow(root)) {
      return marker.equals(root) ? Optional.of("") : Optional.empty();
    }
    String text = marker.toString();
    return Optional.of(LABEL.matcher(text.substring(0, text.length() - root.toString().length())))
        .filter(Matcher::matches)
        .map(found -> found.group(1));
  }

  /// Whether the root marker exists. Enactors write nothing without it.
  boolean isPresent() {
    return groups.containsKey("");
  }

  Markers copy() {
    return new Markers(zone, new TreeMap<>(groups));
  }

  /// The generation of an endpoint; 0 if it has none.
  long generation(DomainName owner) {
    return groups.getOrDefault(markerPrefix(owner), DIVIDED).generations().getOrDefault(owner, 0L);
  }

  /// An endpoint as the target holds it. If an earlier release has adopted the zone again, both
  /// kinds of marker have a generation for it, and the higher one counts.
  Endpoint endpoint(DomainName owner, RecordSets contents, Optional<RecordSet> ownMarker) {
    long own = ownMarker.map(marker -> OldMarkerText.generation(owner, marker)).orElse(0L);
    return new Endpoint(Math.max(own, generation(owner)), contents, ownMarker);
  }

  Optional<RecordSet> held(DomainName marker) {
    return digits(marker).map(groups::get).map(Group::held);
  }

  /// Records the content that the target has for `marker`.
  ///
  /// @return the endpoints whose generations are, or were, in it
  Collection<DomainName> put(DomainName marker, Optional<RecordSet> held) {
    return replace(
        marker, held.map(set -> new Group(set, MarkerText.generations(marker, zone, set))));
  }

  private Collection<DomainName> replace(DomainName marker, Optional<Group> next) {
    Optional<String> digits = digits(marker);
    if (digits.isEmpty()) {
      return List.of();
    }
    List<DomainName> owners = new ArrayList<>();
    next.ifPresent(group -> owners.addAll(group.generations().keySet()));
    Group before =
        next.isPresent() ? groups.put(digits.get(), next.get()) : groups.remove(digits.get());
    if (before != null) {
      owners.addAll(before.generations().keySet());
    }
    return owners;
  }

  /// The hash of a name in base 4. The digits of its marker are a prefix of it.
  static String hash(DomainName owner) {
    CRC32 hash = new CRC32();
    hash.update(owner.toWire());
    char[] digits = new char[DIGITS];
    for (int i = 0; i < DIGITS; i++) {
      digits[i] = (char) ('0' + (hash.getValue() >>> (2 * (DIGITS - 1 - i)) & 3));
    }
    return new String(digits);
  }

  /// The digits of the marker that `owner` belongs to, whether or not that marker exists.
  String markerPrefix(DomainName owner) {
    String hash = hash(owner);
    String nearest = groups.floorKey(hash);
    if (nearest != null && hash.startsWith(nearest) && !isDivided(nearest)) {
      return nearest;
    }
    int digits = 0;
    while (digits < DIGITS && isDivided(hash.substring(0, digits))) {
      digits++;
    }
    return hash.substring(0, digits);
  }

  /// Whether a marker has children. Its own text does not decide, because it may have been edited.
  private boolean isDivided(String digits) {
    String next = groups.higherKey(digits);
    return next != null && next.startsWith(digits);
  }

  /// Whether these markers are still the ones on which the changes were based. Without the root
  /// marker, only a change of the apex may be written, which adopts the zone.
  boolean isCurrent(List<TargetChange> changes) {
    return (isPresent() || changes.stream().anyMatch(change -> change.owner().equals(zone)))
        && changes.stream().allMatch(this::isCurrent);
  }

  private boolean isCurrent(TargetChange change) {
    Endpoint held = change.held();
    return endpoint(change.owner(), held.contents(), held.ownMarker()).equals(held);
  }

  /// The marker comparisons and replacements that must accompany a write of `batch`. A missing root
  /// marker is created.
  List<MarkerChange> changes(List<TargetChange> batch) {
    SortedMap<String, SortedMap<DomainName, Long>> byPrefix = new TreeMap<>();
    if (!isPresent() && !isDivided("")) {
      byPrefix.put("", new TreeMap<>());
    }
    List<MarkerChange> changes = new ArrayList<>();
    for (TargetChange change : batch) {
      DomainName owner = change.owner();
      SortedMap<DomainName, Long> generations =
          byPrefix.computeIfAbsent(markerPrefix(owner), _ -> new TreeMap<>());
      if (change.generation() > 0) {
        generations.put(owner, change.generation());
      }
      change
          .held()
          .ownMarker()
          .ifPresent(own ->
              changes.add(
                  new MarkerChange(
                      EndpointMarker.of(owner, zone).orElseThrow(),
                      Optional.of(own),
                      Optional.empty())));
    }
    Stream<String> compared =
        byPrefix.keySet().stream()
            .filter(markerPrefix -> !markerPrefix.isEmpty() && !groups.containsKey(markerPrefix))
            .map(markerPrefix -> markerPrefix.substring(0, markerPrefix.length() - 1));
    Stream.concat(isPresent() || byPrefix.containsKey("") ? Stream.of() : Stream.of(""), compared)
        .distinct()
        .forEach(divided -> changes.add(same(divided)));
    byPrefix.forEach((markerPrefix, some) -> {
      SortedMap<DomainName, Long> all =
          new TreeMap<>(groups.getOrDefault(markerPrefix, DIVIDED).generations());
      all.putAll(some);
      write(markerPrefix, all, changes);
    });
    return changes;
  }

  private void write(
      String markerPrefix, SortedMap<DomainName, Long> generations, List<MarkerChange> changes) {
    RecordSet text = MarkerText.recordSet(name(markerPrefix), zone, generations);
    if (text.rdata().getFirst().length() <= CHARACTERS || markerPrefix.length() == DIGITS) {
      changes.add(change(markerPrefix, new Group(text, generations)));
      return;
    }
    changes.add(change(markerPrefix, DIVIDED));
    SortedMap<String, SortedMap<DomainName, Long>> parts = new TreeMap<>();
    generations.forEach((owner, generation) ->
        parts
            .computeIfAbsent(
                hash(owner).substring(0, markerPrefix.length() + 1), _ -> new TreeMap<>())
            .put(owner, generation));
    parts.forEach((part, some) -> write(part, some, changes));
  }

  /// Compares a divided marker when one of its children is created. If the zone was restored from
  /// an old copy, that marker may hold the names itself again.
  private MarkerChange same(String divided) {
    return change(divided, groups.getOrDefault(divided, DIVIDED));
  }

  private MarkerChange change(String markerPrefix, Group after) {
    return new MarkerChange(
        name(markerPrefix),
        Optional.ofNullable(groups.get(markerPrefix)).map(Group::held),
        Optional.of(after));
  }

  /// Notes changes that the target has carried out.
  void apply(List<MarkerChange> changes) {
    changes.forEach(change -> replace(change.marker(), change.after()));
  }
}
