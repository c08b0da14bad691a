package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.InvalidChangeBatchException;
import software.amazon.awssdk.services.route53.model.InvalidInputException;

/// Writes changes to a hosted zone in as few batches as the limits allow. A change that Route 53
/// refuses holds up no other endpoint.
final class Route53Write {

  /// Matches Route 53's errors for a batch that deletes a record set which has changed, or creates
  /// one that exists. The API has no error codes for these cases.
  private static final Pattern OVERTAKEN = Pattern.compile("not found|do not match|already exists");

  /// The name of the limit on the record sets of a hosted zone.
  private static final String LIMIT = "MAX_RRSETS_BY_ZONE";

  private static final String FULL =
      "the hosted zone is full. Ask Amazon for a higher limit of record sets, or delete some.";

  private final Route53Service service;
  private final DomainName name;
  private final Route53Zone zone;
  private final Route53Propagation propagation;
  private final List<TargetChange> written = new ArrayList<>();
  private final Map<DomainName, String> refused = new TreeMap<>();
  private boolean full;

  Route53Write(
      Route53Service service, DomainName name, Route53Zone zone, Route53Propagation propagation) {
    this.service = service;
    this.name = name;
    this.zone = zone;
    this.propagation = propagation;
  }

  Target.Result write(List<TargetChange> changes) {
    List<TargetChange> possible = new ArrayList<>();
    for (TargetChange change : changes) {
      zone.problem(change)
          .ifPresentOrElse(cause -> refused.put(change.owner(), cause), () -> possible.add(change));
    }
    for (List<TargetChange> batch : Route53Batch.of(zone, possible, refused)) {
      if (!send(batch)) {
        return new Target.Result(written, true, refused);
      }
    }
    return new Target.Result(written, false, refused);
  }

  /// Sends a batch. If Route 53 does not accept some of it, each half is sent alone.
  ///
  /// @return false if the zone has changed since it was read
  private boolean send(List<TargetChange> all) {
    List<TargetChange> batch = all.stream().filter(this::hasSpace).toList();
    if (batch.isEmpty()) {
      return true;
    }
    if (!zone.markers().isCurrent(batch)) {
      return false;
    }
    List<MarkerChange> markers = zone.markers().changes(batch);
    List<Change> changes = changes(batch, markers);
    if (batch.size() > 1 && Route53Batch.isTooLarge(changes)) {
      return sendHalves(batch);
    }
    try {
      Optional<String> accepted = request(changes);
      if (accepted.isEmpty()) {
        return false;
      }
      propagation.add(accepted.get(), batch);
    } catch (TargetException refusal) {
      if (!isOfContents(refusal)) {
        throw refusal;
      }
      if (batch.size() == 1) {
        refuse(batch.getFirst(), refusal);
        return true;
      }
      return sendHalves(batch);
    }
    zone.apply(changes, markers);
    written.addAll(batch);
    return true;
  }

  private boolean sendHalves(List<TargetChange> batch) {
    int half = batch.size() / 2;
    return send(batch.subList(0, half)) && send(batch.subList(half, batch.size()));
  }

  /// The content of a batch. It also requires that the zone is still adopted.
  private List<Change> changes(List<TargetChange> batch, List<MarkerChange> markers) {
    List<Change> changes = new ArrayList<>();
    if (markers.stream().noneMatch(one -> one.marker().equals(Markers.root(name)))) {
      changes.addAll(zone.requireAdoption());
    }
    markers.forEach(one -> changes.addAll(zone.changes(one)));
    batch.forEach(one -> changes.addAll(zone.changes(one)));
    return changes;
  }

  private static boolean isOfContents(TargetException refusal) {
    return refusal.getCause() instanceof InvalidChangeBatchException
        || refusal.getCause() instanceof InvalidInputException;
  }

  private void refuse(TargetChange change, TargetException refusal) {
    boolean noSpace = refusal.cause().contains(LIMIT);
    full |= noSpace;
    refused.put(change.owner(), noSpace ? FULL : refusal.cause());
  }

  /// Once the hosted zone is found full, no further changes that add record sets are sent.
  private boolean hasSpace(TargetChange change) {
    if (full && growth(change) > 0) {
      refused.put(change.owner(), FULL);
      return false;
    }
    return true;
  }

  private int growth(TargetChange change) {
    return zone.changes(change).stream()
        .mapToInt(one -> one.action() == ChangeAction.CREATE ? 1 : -1)
        .sum();
  }

  /// @return the ID of the change; empty if the zone has changed since it was read, so that nothing
  ///   was written
  Optional<String> request(List<Change> changes) {
    try {
      return Optional.of(
          service
              .change(
                  name,
                  changes.size(),
                  client ->
                      client.changeResourceRecordSets(request ->
                          request
                              .hostedZoneId(zone.id())
                              .changeBatch(batch -> batch.changes(changes))))
              .changeInfo()
              .id());
    } catch (TargetException refusal) {
      if (refusal.getCause() instanceof InvalidChangeBatchException
          && OVERTAKEN.matcher(refusal.cause()).find()) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  /// A change batch while endpoints are added to it.
  private static final class Route53Batch {

    /// Limits of a request: records, and characters of their values.
    private static final int RECORDS = 1_000;

    private static final int CHARACTERS = 32_000;

    /// The space reserved for the root marker, which every batch compares.
    private static final int RESERVED_RECORDS = 2;

    private static final int RESERVED_CHARACTERS = 200;

    /// The characters to reserve in a marker for a generation that it does not have yet.
    private static final int GENERATION = 20;

    private final List<TargetChange> endpoints = new ArrayList<>();
    private final Set<DomainName> markers = new HashSet<>();
    private int records = RESERVED_RECORDS;
    private int characters = RESERVED_CHARACTERS;

    private Route53Batch() {}

    /// Distributes changes over batches.
    ///
    /// @param refused receives the changes that fit into no batch, with the reason
    static List<List<TargetChange>> of(
        Route53Zone zone, List<TargetChange> changes, Map<DomainName, String> refused) {
      List<Route53Batch> batches = new ArrayList<>();
      List<TargetChange> inOrder =
          UpdateMessage.groups(zone.markers(), changes).stream().flatMap(List::stream).toList();
      for (TargetChange change : inOrder) {
        if (batches.isEmpty() || !batches.getLast().add(zone, change)) {
          Route53Batch next = new Route53Batch();
          if (next.add(zone, change)) {
            batches.add(next);
          } else {
            refused.put(
                change.owner(),
                "its records do not fit into one request of %d records and %d characters"
                    .formatted(RECORDS, CHARACTERS));
          }
        }
      }
      return batches.stream().map(batch -> batch.endpoints).toList();
    }

    /// @return false if there is no room
    private boolean add(Route53Zone zone, TargetChange change) {
      List<Change> all = new ArrayList<>(zone.changes(change));
      List<MarkerChange> compared =
          zone.markers().changes(List.of(change)).stream()
              .filter(one -> !markers.contains(one.marker()))
              .toList();
      compared.forEach(one -> all.addAll(zone.changes(one)));
      int nextRecords = records + records(all);
      int nextCharacters =
          characters + characters(all) + change.owner().toString().length() + GENERATION;
      if (nextRecords > RECORDS || nextCharacters > CHARACTERS) {
        return false;
      }
      records = nextRecords;
      characters = nextCharacters;
      compared.forEach(one -> markers.add(one.marker()));
      endpoints.add(change);
      return true;
    }

    /// Whether a request would be refused for its size.
    static boolean isTooLarge(List<Change> changes) {
      return records(changes) > RECORDS || characters(changes) > CHARACTERS;
    }

    private static int records(List<Change> changes) {
      return changes.stream()
          .mapToInt(change -> change.resourceRecordSet().resourceRecords().size())
          .sum();
    }

    private static int characters(List<Change> changes) {
      return changes.stream()
          .flatMap(change -> change.resourceRecordSet().resourceRecords().stream())
          .mapToInt(record -> record.value().length())
          .sum();
    }
  }
}
