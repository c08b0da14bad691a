package dev.holdfast.server.call;

import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// The status that each member, including this node, has just reported.
///
/// @param byId empty for a member that did not answer
public record MemberReports(SortedMap<String, Optional<StatusResponse>> byId) {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  public static MemberReports ask(Collection<String> members, Peers peers) {
    return ask(members, peers, StatusRequest.getDefaultInstance());
  }

  public static MemberReports ask(Collection<String> members, Peers peers, StatusRequest request) {
    Map<String, Optional<Future<StatusResponse>>> calls = new TreeMap<>();
    for (String id : members) {
      calls.put(
          id,
          peers
              .channelTo(id, Lane.FAST)
              .map(channel ->
                  ClusterServiceGrpc.newFutureStub(channel)
                      .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                      .status(request)));
    }
    SortedMap<String, Optional<StatusResponse>> reports = new TreeMap<>();
    calls.forEach((id, call) -> reports.put(id, call.flatMap(MemberReports::result)));
    return new MemberReports(reports);
  }

  private static Optional<StatusResponse> result(Future<StatusResponse> call) {
    try {
      return Optional.of(call.get());
    } catch (ExecutionException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /// These reports with the node's own status, which a busy node may not have sent to itself in
  /// time.
  public MemberReports with(StatusResponse own) {
    SortedMap<String, Optional<StatusResponse>> all = new TreeMap<>(byId);
    all.put(own.getNodeId(), Optional.of(own));
    return new MemberReports(all);
  }

  /// A member that did not answer.
  public Optional<String> silent() {
    return byId.keySet().stream().filter(id -> byId.get(id).isEmpty()).findFirst();
  }

  /// A member that answered and lacks `secret`.
  public Optional<String> lacking(String secret) {
    return byId.keySet().stream()
        .filter(id ->
            byId.get(id).filter(status -> !status.getSecretIdsList().contains(secret)).isPresent())
        .findFirst();
  }

  /// A member that answered, and answers DNS from a state before `revision`.
  public Optional<String> behind(long revision) {
    return byId.keySet().stream()
        .filter(id -> byId.get(id).filter(status -> status.getDnsRevision() < revision).isPresent())
        .findFirst();
  }
}
