package dev.holdfast.server.cluster;

import dev.holdfast.access.Area;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.dns.lookup.LookupPath;
import dev.holdfast.dns.traffic.TrafficLists;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.Lane;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.call.WaitLimit;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.translation.cluster.TrafficMessages;
import dev.holdfast.v1.ReadTrafficRequest;
import dev.holdfast.v1.ReadTrafficResponse;
import dev.holdfast.v1.TrafficServiceGrpc;
import dev.holdfast.zone.Zones;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Adds up the DNS traffic of all members. Each member applies the caller's roles before it
/// shortens its lists, so that the busy zones of other teams do not take the caller's rows.
public final class TrafficService extends TrafficServiceGrpc.TrafficServiceImplBase {
  private static final int DEFAULT_MINUTES = 5;
  private static final int DEFAULT_LIMIT = 10;

  /// Each member returns this many entries, because the top of the sum need not be at the top of
  /// any member's list.
  private static final int MAX_LIMIT = 250;

  private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(3);

  private final Optional<TrafficLists> traffic;
  private final Replica replica;
  private final Supplier<Configuration> members;
  private final Peers peers;

  public TrafficService(
      Optional<TrafficLists> traffic,
      Replica replica,
      Supplier<Configuration> members,
      Peers peers) {
    this.traffic = traffic;
    this.replica = replica;
    this.members = members;
    this.peers = peers;
  }

  @Override
  public void readTraffic(
      ReadTrafficRequest request, StreamObserver<ReadTrafficResponse> observer) {
    int minutes =
        request.getMinutes() == 0
            ? DEFAULT_MINUTES
            : Field.of("minutes").number(request.getMinutes(), 1, TrafficLists.MINUTES);
    int limit =
        request.getLimit() == 0
            ? DEFAULT_LIMIT
            : Field.of("limit").number(request.getLimit(), 1, MAX_LIMIT);
    boolean isOfName = !request.getName().isEmpty();
    Optional<TrafficLists.Filter> filter =
        isOfName ? Optional.of(nameFilter(request)) : filter(request.getZone());
    // Other calls must not wait for the members.
    SerialExecutor.pass();
    Map<String, Future<ReadTrafficResponse>> calls =
        request.getThisNodeOnly() ? Map.of() : askOthers(request);
    Map<String, ReadTrafficResponse> shares = new TreeMap<>();
    shares.put(
        self(),
        traffic
            .map(lists -> lists.summary(minutes, filter))
            .map(summary ->
                isOfName
                    ? TrafficMessages.ofName(self(), summary, MAX_LIMIT)
                    : TrafficMessages.of(self(), summary, MAX_LIMIT))
            .orElseGet(() -> TrafficMessages.switchedOff(self())));
    calls.forEach((id, call) -> shares.put(id, result(id, call)));
    observer.onNext(
        isOfName
            ? TrafficMessages.sumOfName(shares.values(), limit)
            : TrafficMessages.sum(shares.values(), limit)
                .setPartial(filter.isPresent() && request.getZone().isEmpty())
                .build());
    observer.onCompleted();
  }

  private String self() {
    return replica.standing().node();
  }

  private TrafficLists.Filter nameFilter(ReadTrafficRequest request) {
    if (!request.getZone().isEmpty()) {
      throw Field.of("name").invalid("cannot be combined with zone");
    }
    DomainName owner = Names.endpoint(Field.of("name"), request.getName()).plain();
    State state = replica.applied().state();
    String caller = CallerInterceptor.name();
    return new TrafficLists.Filter(
        _ -> false,
        asked ->
            isAnsweredBy(owner, asked, state.zones())
                && Permissions.mayRead(state, caller, new Area.Name(asked)));
  }

  private static boolean isAnsweredBy(DomainName owner, DomainName asked, Zones zones) {
    DomainName top = owner.isWildcard() ? owner.parent().orElseThrow() : owner;
    return asked.equals(owner)
        || (asked.isBelow(top)
            && LookupPath.of(zones, asked, RecordType.CNAME, RecordSet::flattened)
                .filter(path -> path.visits().getFirst().owner().equals(owner))
                .isPresent());
  }

  private Optional<TrafficLists.Filter> filter(String zone) {
    State state = replica.applied().state();
    if (!zone.isEmpty()) {
      // MethodAccess has checked the caller's role for this zone.
      DomainName apex = Names.read(Field.of("zone"), zone);
      Lookups.zone(state, apex);
      return Optional.of(
          new TrafficLists.Filter(
              apex::equals,
              name ->
                  state.zones().enclosing(name).filter(it -> it.name().equals(apex)).isPresent()));
    }
    String caller = CallerInterceptor.name();
    return Permissions.mayRead(state, caller, Area.store())
        ? Optional.empty()
        : Optional.of(
            new TrafficLists.Filter(
                apex -> Permissions.mayRead(state, caller, Area.zone(apex)),
                name -> Permissions.mayRead(state, caller, new Area.Name(name))));
  }

  /// A member that hangs gets at most half of the caller's time, so that the caller still gets the
  /// rest.
  private Map<String, Future<ReadTrafficResponse>> askOthers(ReadTrafficRequest request) {
    ReadTrafficRequest share =
        request.toBuilder().setThisNodeOnly(true).setLimit(MAX_LIMIT).build();
    long nanos = Math.min(MEMBER_TIMEOUT.toNanos(), WaitLimit.ofThisCall().left().toNanos() / 2);
    Metadata headers = new Metadata();
    headers.put(CallMetadata.CALLER, CallerInterceptor.name());
    headers.put(CallMetadata.FORWARDED_BY, self());
    Map<String, Future<ReadTrafficResponse>> calls = new TreeMap<>();
    for (String id : members.get().members().keySet()) {
      if (!id.equals(self())) {
        peers
            .channelTo(id, Lane.READS)
            .map(channel ->
                TrafficServiceGrpc.newFutureStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .withDeadlineAfter(nanos, TimeUnit.NANOSECONDS))
            .ifPresent(member -> calls.put(id, member.readTraffic(share)));
      }
    }
    return calls;
  }

  private static ReadTrafficResponse result(String id, Future<ReadTrafficResponse> call) {
    try {
      return call.get();
    } catch (ExecutionException failed) {
      return TrafficMessages.failed(id, Status.fromThrowable(failed));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return TrafficMessages.failed(id, Status.CANCELLED);
    }
  }
}
