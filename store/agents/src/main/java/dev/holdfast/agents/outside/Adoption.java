package dev.holdfast.agents.outside;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Takes over a zone that a target already serves, and releases it again.
public final class Adoption {

  private final HoldfastClient client;
  private final Target target;
  private final DomainName zone;
  private final StoreReader store;

  public Adoption(HoldfastClient client, Target target, DomainName zone) {
    this.client = client;
    this.target = target;
    this.zone = zone;
    this.store = new StoreReader(client, target, zone);
  }

  /// Shows what [#adopt] would change. In the result, `live` is what the target holds, and
  /// `planned` is what the store has.
  public DiffPlanResponse compare() {
    DiffPlanResponse.Builder result = DiffPlanResponse.newBuilder();
    TargetZone held = target.read(zone);
    List<Difference> differences = Difference.between(held, store.readAfter(held));
    Map<DomainName, Refusal> refusals =
        TargetGuard.ofPerson(client, store).refusals(held, differences);
    for (Difference difference : differences) {
      result.addEndpoints(
          message(difference, Optional.ofNullable(refusals.get(difference.owner()))));
    }
    return result
        .setWouldEnactCount(differences.size() - refusals.size())
        .setWouldRefuseCount(refusals.size())
        .build();
  }

  private static EndpointDiff message(Difference difference, Optional<Refusal> refusal) {
    String owner = difference.owner().toString();
    EndpointDiff.Builder diff =
        EndpointDiff.newBuilder()
            .setName(owner)
            .setLive(
                LiveEndpoint.newBuilder()
                    .setName(owner)
                    .setGeneration(difference.target().generation())
                    .addAllRecordSets(messages(owner, difference.target().contents())))
            .setPlanned(
                PlannedEndpoint.newBuilder()
                    .setName(owner)
                    .addAllRecordSets(messages(owner, difference.store().contents())))
            .setChangesContent(difference.changesRecords())
            .setOutcome(Verdict.Outcome.OUTCOME_ENACTED);
    refusal.ifPresent(found -> diff.setOutcome(Verdict.Outcome.OUTCOME_REFUSED).addRefusals(found));
    return diff.build();
  }

  private static List<dev.holdfast.v1.RecordSet> messages(String owner, RecordSets contents) {
    return contents.asList().stream()
        .map(set -> RecordSetMessages.message(owner, set).toBuilder().clearWeights().build())
        .toList();
  }

  /// Marks the zone as Holdfast's and writes all that the store has in it. Names that only the
  /// target has stay as they are.
  ///
  /// @throws TargetException if the target refuses, or a guard refuses the change at the zone's
  ///   apex
  public TargetPass.Summary adopt() {
    target.requireFence(zone);
    TargetZone held = target.read(zone);
    int first = held.isAdopted() ? 0 : writeApex(held);
    TargetPass.Summary rest = TargetPass.ofAdoption(client, target, zone).run();
    return new TargetPass.Summary(first + rest.written(), rest.notices());
  }

  /// Writes the apex together with its [MailHosts], and returns how many endpoints it has written.
  private int writeApex(TargetZone held) {
    List<Difference> first = apexAndMailHosts(Difference.between(held, store.readAfter(held)));
    Map<DomainName, Refusal> refusals = TargetGuard.ofPerson(client, store).refusals(held, first);
    if (refusals.containsKey(zone)) {
      throw TargetException.refused(target.toString(), zone, refusals.get(zone).getMessage());
    }
    Target.Result result =
        target.write(
            zone,
            first.stream()
                .filter(difference -> !refusals.containsKey(difference.owner()))
                .map(Difference::change)
                .toList());
    if (result.refused().containsKey(zone)) {
      throw TargetException.refused(target.toString(), zone, result.refused().get(zone));
    }
    return result.written().size();
  }

  /// A mail host may have MX records that name further hosts.
  private List<Difference> apexAndMailHosts(List<Difference> all) {
    List<Difference> found = new ArrayList<>();
    found.add(all.stream().filter(one -> one.owner().equals(zone)).findFirst().orElseThrow());
    for (int i = 0; i < found.size(); i++) {
      for (DomainName host : MailHosts.of(found.get(i).change(), zone)) {
        for (Difference other : all) {
          if (MailHosts.covers(other.owner(), host)
              && other.kind() != Difference.Kind.AHEAD
              && !other.store().contents().isEmpty()
              && !found.contains(other)) {
            found.add(other);
          }
        }
      }
    }
    return found;
  }

  /// Removes all markers; the records stay.
  ///
  /// @return how many markers there were
  public int release() {
    int removed = 0;
    for (int round = 0; round < TargetPass.ROUNDS; round++) {
      TargetZone held = target.read(zone);
      int markers = held.markerNames().size();
      if (markers == 0) {
        return removed;
      }
      if (target.release(held)) {
        removed += markers;
      }
    }
    throw TargetException.refused(
        target.toString(),
        zone,
        "markers change while they are removed. Delete those below %s manually."
            .formatted(EndpointMarker.root(zone)));
  }
}
