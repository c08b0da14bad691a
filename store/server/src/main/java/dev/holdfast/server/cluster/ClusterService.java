package dev.holdfast.server.cluster;

import com.google.protobuf.ByteString;
import dev.holdfast.access.Area;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.signer.ClusterSecret;
import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.AppliedFormats;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.consistency.ConsistencyCheck;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.drift.DriftMonitor;
import dev.holdfast.server.expiry.ExpiryMonitor;
import dev.holdfast.server.journal.Journal;
import dev.holdfast.server.journal.JournalCopy;
import dev.holdfast.server.privatezone.PrivateZoneMonitor;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.reload.RunningConfig;
import dev.holdfast.server.translation.control.FreezeMessages;
import dev.holdfast.server.translation.zone.SecondaryMessages;
import dev.holdfast.server.update.UpdateReports;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.ConfirmRequest;
import dev.holdfast.v1.ConfirmResponse;
import dev.holdfast.v1.Role;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import dev.holdfast.v1.UpdateReport;
import dev.holdfast.zone.Zone;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The cluster, as this node sees it.
public final class ClusterService extends ClusterServiceGrpc.ClusterServiceImplBase {

  /// The parts of the node that the status reports on.
  public record NodeParts(
      Replica replica,
      Supplier<Configuration> members,
      Supplier<ClusterSecret> secret,
      String version,
      String commit,
      Journal journal,
      JournalCopy journalCopy,
      PrivateZoneMonitor privateZones,
      RunningConfig config,
      Supplier<DnsClients> clients,
      UpdateReports updates,
      Supplier<List<Secondary>> secondaries,
      Supplier<Map<String, Long>> dnsReplies,
      ExpiryMonitor expiries,
      DriftMonitor drift,
      Supplier<Map<Optional<DomainName>, Map<String, Long>>> zoneReplies) {}

  private final Replica replica;
  private final Reads reads;
  private final NodeParts node;
  private final Collection<String> enactors;
  private final long startedNanos = System.nanoTime();

  /// @param enactors the callers that are connected to this node as enactors
  public ClusterService(Reads reads, NodeParts node, Collection<String> enactors) {
    this.replica = node.replica();
    this.reads = reads;
    this.node = node;
    this.enactors = enactors;
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
    observer.onNext(status(request));
    observer.onCompleted();
  }

  public StatusResponse status(StatusRequest request) {
    ReplicaStatus replicaStatus = replica.standing();
    Applied applied = replica.applied();
    State state = applied.state();
    Configuration configuration = node.members().get();
    StatusResponse.Builder status =
        StatusResponse.newBuilder()
            .setNodeId(replicaStatus.node())
            .setRole(role(replicaStatus.role()))
            .setTerm(replicaStatus.term())
            .setLeaderId(replicaStatus.leader().orElse(""))
            .setLeaderAddress(
                replicaStatus.leader().flatMap(configuration::member).map(Member::grpc).orElse(""))
            .addAllMembers(
                configuration.members().values().stream()
                    .map(member -> message(member, configuration))
                    .toList())
            .setAppliedIndex(Math.max(0, applied.index()))
            .setCommitIndex(Math.max(0, Math.max(replicaStatus.committedIndex(), applied.index())))
            .setRevision(state.revision())
            .setDnsRevision(replica.durable().state().revision())
            .addAllSecretIds(node.secret().get().ids())
            .setLeaderContactAge(TimeMessages.message(replicaStatus.sinceLeader()))
            .setVersion(node.version())
            .setCommit(node.commit())
            .setUptime(TimeMessages.message(Duration.ofNanos(System.nanoTime() - startedNanos)));
    checkup(replica.checkup(), status);
    clock(replica.clock(), status);
    replica.heapWarning().ifPresent(status::setHeapWarning);
    node.journal().warning().ifPresent(status::setJournalWarning);
    node.journalCopy().status().ifPresent(status::setJournalCopy);
    if (CallerInterceptor.identity() instanceof Identity.Node
        || Permissions.mayRead(state, CallerInterceptor.name(), Area.store())) {
      node.privateZones().addTo(status);
      node.config().addTo(status);
      DnsClients clients = node.clients().get();
      if (!clients.privateZones().networks().isEmpty()) {
        status.setHidesParentRecords(clients.parentRecords(state) == ParentRecords.HIDE);
      }
      clients
          .internalNetworks()
          .networks()
          .forEach(it -> status.addInternalNetworks(it.toString()));
      status.addAllSecondaryDifferences(SecondaryMessages.lasting(node.secondaries().get()));
    }
    replica
        .failedEntry()
        .ifPresent(entry ->
            status
                .getFailedEntryBuilder()
                .setIndex(entry.index())
                .setCommand(entry.command())
                .setCaller(entry.caller())
                .setCause(entry.cause()));
    AppliedFormats formats = replica.formats();
    status
        .setFormatVersion(formats.inUse())
        .setNewestFormatVersion(formats.newest())
        .setFormatWaitsFor(formats.waitingFor());
    UpdateReport updates = node.updates().forCaller(state);
    if (!updates.equals(UpdateReport.getDefaultInstance())) {
      status.setUpdates(updates);
    }
    count(state, status);
    freezes(state.freezes(), status);
    status.setDrainCount(state.drains().inForce(replica.clock().now()).size());
    node.dnsReplies()
        .get()
        .forEach((rcode, count) -> status.addDnsRepliesBuilder().setRcode(rcode).setCount(count));
    status.addAllEnactors(List.copyOf(enactors));
    if (request.getWithZoneReplies()) {
      zoneReplies(state, status);
    }
    if (request.getWithCertificates()
        && (CallerInterceptor.identity() instanceof Identity.Node
            || Permissions.mayRead(state, CallerInterceptor.name(), Area.store()))) {
      status.addAllCertificates(node.expiries().ownCertificates());
    }
    if (request.getWithDrift()) {
      drift(status);
    }
    if (request.getWithStateHash()) {
      status
          .setStateHash(ByteString.copyFrom(StateHash.of(state).toBytes()))
          .setStateHashIndex(Math.max(0, applied.index()));
    }
    return status.build();
  }

  private void drift(StatusResponse.Builder status) {
    // Other calls must not wait for the survey.
    SerialExecutor.pass();
    DriftMonitor.Reading reading = node.drift().read();
    reading.result().ifPresent(result -> status.setDrift(result.summary()));
    if (!reading.lag().isZero()) {
      status.setDriftLag(TimeMessages.message(reading.lag()));
    }
  }

  private void zoneReplies(State state, StatusResponse.Builder status) {
    node.zoneReplies()
        .get()
        .forEach((zone, replies) -> {
          if (Permissions.mayRead(
              state, CallerInterceptor.name(), zone.map(Area::zone).orElse(Area.store()))) {
            var message =
                status.addZoneRepliesBuilder().setZone(zone.map(DomainName::toString).orElse(""));
            replies.forEach(
                (rcode, count) -> message.addRepliesBuilder().setRcode(rcode).setCount(count));
          }
        });
  }

  private static void checkup(ConsistencyCheck checkup, StatusResponse.Builder status) {
    checkup
        .alarms()
        .forEach(alarm ->
            status
                .addAlarmsBuilder()
                .setRule(alarm.kind().rule())
                .setNodeId(alarm.node())
                .setMessage(alarm.toString()));
    checkup
        .sum()
        .ifPresent(sum ->
            status
                .setStateSum(ByteString.copyFrom(sum.digest().toBytes()))
                .setStateSumIndex(Math.max(0, checkup.index())));
    if (checkup.comparedIndex() >= 0) {
      status.setComparedIndex(checkup.comparedIndex());
    }
    status.setStateOctets(checkup.stateBytes()).addAllDifferingNodeIds(checkup.differing());
  }

  private static void clock(StoreClock clock, StatusResponse.Builder status) {
    clock.offset().map(TimeMessages::message).ifPresent(status::setClockOffset);
    clock.warning().ifPresent(status::setClockWarning);
  }

  private static void count(State state, StatusResponse.Builder status) {
    int endpoints = 0;
    long deleted = 0;
    for (Zone zone : state.zones().all()) {
      endpoints += zone.endpoints().size();
      deleted += zone.deleted();
    }
    int open = 0;
    int sealed = 0;
    for (Plan plan : state.plans().all()) {
      switch (plan) {
        case Plan.Open _ -> open++;
        case Plan.Sealed _ -> sealed++;
        case Plan.Cleaned _ -> {
          // Only its number is left.
        }
      }
    }
    status
        .setZoneCount(state.zones().byName().size())
        .setEndpointCount(endpoints)
        .setDeletedNameCount(deleted)
        .setSealedPlanCount(sealed)
        .setOpenPlanCount(open);
  }

  private static void freezes(Freezes freezes, StatusResponse.Builder status) {
    freezes.store().map(FreezeMessages::store).ifPresent(status::setStoreFreeze);
    status
        .setFrozenZoneCount(freezes.zones().size())
        .setFrozenEndpointCount(freezes.endpoints().size());
  }

  private static Role role(ReplicaStatus.Role role) {
    return switch (role) {
      case LEADER -> Role.ROLE_LEADER;
      case FOLLOWER -> Role.ROLE_FOLLOWER;
      case CANDIDATE -> Role.ROLE_CANDIDATE;
      case LEADER_ELECT -> Role.ROLE_STARTING;
      case LEARNER -> Role.ROLE_LEARNER;
    };
  }

  private static dev.holdfast.v1.Member message(Member member, Configuration configuration) {
    return dev.holdfast.v1.Member.newBuilder()
        .setNodeId(member.id())
        .setGrpcAddress(member.grpc())
        .setDnsAddress(member.dns())
        .setHttpAddress(member.http())
        .setLearner(!configuration.isVoter(member.id()))
        .build();
  }

  @Override
  public void confirm(ConfirmRequest request, StreamObserver<ConfirmResponse> observer) {
    observer.onNext(
        ConfirmResponse.newBuilder()
            .setReadIndex(reads.confirmHere())
            .setTerm(replica.standing().term())
            .build());
    observer.onCompleted();
  }
}
