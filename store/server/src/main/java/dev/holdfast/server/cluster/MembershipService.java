package dev.holdfast.server.cluster;

import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.Members;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.OutcomeUnknownException;
import dev.holdfast.replica.OverloadedException;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.MembershipChange;
import dev.holdfast.replica.membership.MembershipRefusedException;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.WaitLimit;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.translation.cluster.MembershipMessages;
import dev.holdfast.server.translation.cluster.MembershipRequests;
import dev.holdfast.v1.AddMemberRequest;
import dev.holdfast.v1.AddMemberResponse;
import dev.holdfast.v1.GetMembershipRequest;
import dev.holdfast.v1.GetMembershipResponse;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.MembershipServiceGrpc;
import dev.holdfast.v1.PromoteMemberRequest;
import dev.holdfast.v1.PromoteMemberResponse;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RemoveMemberRequest;
import dev.holdfast.v1.RemoveMemberResponse;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TransferLeadershipRequest;
import dev.holdfast.v1.TransferLeadershipResponse;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds and removes members, and transfers the leadership. Only the leader runs these calls, and it
/// logs their caller and reason.
public final class MembershipService extends MembershipServiceGrpc.MembershipServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          MembershipServiceGrpc.getGetMembershipMethod(),
          MembershipServiceGrpc.getAddMemberMethod(),
          MembershipServiceGrpc.getPromoteMemberMethod(),
          MembershipServiceGrpc.getRemoveMemberMethod(),
          MembershipServiceGrpc.getTransferLeadershipMethod());

  private static final Logger log = LoggerFactory.getLogger(MembershipService.class);
  private static final Duration RETRY_AFTER = Duration.ofMillis(200);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);

  private final Replica replica;
  private final Supplier<Configuration> known;
  private final Consumer<String> refusedRules;

  /// @param known returns the current members with their addresses
  /// @param refusedRules receives the rule of every refusal
  public MembershipService(
      Replica replica, Supplier<Configuration> known, Consumer<String> refusedRules) {
    this.replica = replica;
    this.known = known;
    this.refusedRules = refusedRules;
  }

  @Override
  public void getMembership(
      GetMembershipRequest request, StreamObserver<GetMembershipResponse> observer) {
    observer.onNext(
        GetMembershipResponse.newBuilder().setMembership(membership(known.get())).build());
    observer.onCompleted();
  }

  @Override
  public void addMember(AddMemberRequest request, StreamObserver<AddMemberResponse> observer) {
    Membership after =
        make(
            new MembershipChange.Add(MembershipRequests.member(request)),
            request.getHeader(),
            request.getIfVersion());
    observer.onNext(AddMemberResponse.newBuilder().setMembership(after).build());
    observer.onCompleted();
  }

  @Override
  public void promoteMember(
      PromoteMemberRequest request, StreamObserver<PromoteMemberResponse> observer) {
    Membership after =
        make(
            new MembershipChange.Promote(MembershipRequests.id(request.getNodeId())),
            request.getHeader(),
            request.getIfVersion());
    observer.onNext(PromoteMemberResponse.newBuilder().setMembership(after).build());
    observer.onCompleted();
  }

  @Override
  public void removeMember(
      RemoveMemberRequest request, StreamObserver<RemoveMemberResponse> observer) {
    Membership after =
        make(
            new MembershipChange.Remove(MembershipRequests.id(request.getNodeId())),
            request.getHeader(),
            request.getIfVersion());
    observer.onNext(RemoveMemberResponse.newBuilder().setMembership(after).build());
    observer.onCompleted();
  }

  @Override
  public void transferLeadership(
      TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> observer) {
    Optional<String> successor =
        Optional.of(request.getNodeId()).filter(id -> !id.isEmpty()).map(MembershipRequests::id);
    logRequest("a transfer of leadership to " + successor.orElse("any"), request.getHeader());
    String leader =
        outcome(members -> members.transfer(successor, TRANSFER_TIMEOUT), request.getHeader());
    observer.onNext(TransferLeadershipResponse.newBuilder().setLeaderId(leader).build());
    observer.onCompleted();
  }

  private Membership make(MembershipChange change, RequestHeader header, long ifVersion) {
    logRequest(change.toString(), header);
    Optional<Long> expected = Optional.of(ifVersion).filter(version -> version != 0);
    Notes notes =
        new Notes(replica, CallerInterceptor.name(), Changes.reason(header.getReason()), change);
    // The request is noted first, so that no crash can leave a change without its caller.
    outcome(_ -> notes.add("requested"), header);
    return membership(
        outcome(members -> notes.withResult(members.change(change, expected)), header));
  }

  /// Adds the entries of one change to the audit log. An earlier format refuses them, and the
  /// change goes on.
  private record Notes(Replica replica, String caller, String reason, MembershipChange change) {
    CompletableFuture<Committed> add(String result) {
      String subject =
          switch (change) {
            case MembershipChange.Add(var member) ->
                "add %s at %s".formatted(member.id(), member.raft());
            case MembershipChange.Promote(String id) -> "promote " + id;
            case MembershipChange.Remove(String id) -> "remove " + id;
          };
      return replica.submit(
          new Request(Optional.empty(), caller, reason, new Command.NoteMembers(subject, result)));
    }

    /// Ends as `made` does, after noting its result. The note is made even if the caller has left.
    CompletableFuture<Configuration> withResult(CompletableFuture<Configuration> made) {
      return made.thenApply(it ->
              "done; configuration %d has the voters %s"
                  .formatted(it.version(), String.join(", ", it.voters().keySet())))
          .exceptionally(failed ->
              (failed.getCause() instanceof MembershipRefusedException
                      ? "refused: "
                      : "not finished: ")
                  + failed.getCause().getMessage())
          .thenCompose(this::add)
          .handle((_, unnoted) -> {
            if (unnoted != null) {
              log.info("The audit log may lack the result of {}: {}", change, unnoted.getMessage());
            }
            return made;
          })
          .thenCompose(it -> it);
    }
  }

  private static void logRequest(String what, RequestHeader header) {
    log.info("{} asks for {}; reason: {}", CallerInterceptor.name(), what, header.getReason());
  }

  private Membership membership(Configuration configuration) {
    return MembershipMessages.membership(
        configuration, replica.members().progress(), replica.stalledMembers(), replica.standing());
  }

  private interface Operation<T> {
    CompletableFuture<T> at(Members members);
  }

  private <T> T outcome(Operation<T> operation, RequestHeader header) {
    WaitLimit timeout = WaitLimit.ofThisCall();
    try {
      return timeout.await(operation.at(replica.members()));
    } catch (TimeoutException _) {
      throw new Failure.OutcomeUnknown(
              header.getRequestId(),
              !timeout.ofCaller(),
              "The change of the members is still under way: a new member may be catching up; ask"
                  + " again")
          .toException();
    } catch (ExecutionException failed) {
      throw failure(failed.getCause(), header.getRequestId());
    }
  }

  private RuntimeException failure(Throwable cause, String requestId) {
    return switch (cause) {
      case MembershipRefusedException refused -> refusal(refused);
      case OverloadedException busy ->
          new Failure.Unavailable(busy.getMessage(), RETRY_AFTER).toException();
      case NotLeaderException moved ->
          new Failure.Unavailable(
                  "Node %s cannot change the members now: %s; try again"
                      .formatted(replica.standing().node(), moved.getMessage()),
                  RETRY_AFTER)
              .toException();
      case OutcomeUnknownException unknown ->
          new Failure.OutcomeUnknown(requestId, true, unknown.getMessage()).toException();
      default -> new IllegalStateException("the members could not be changed", cause);
    };
  }

  private RuntimeException refusal(MembershipRefusedException refused) {
    refusedRules.accept(refused.rule());
    return new Failure.Refused(
            List.of(
                Refusal.newBuilder()
                    .setRule(refused.rule())
                    .setSubject(refused.subject())
                    .setLimit(refused.limit())
                    .setFigure(refused.figure())
                    .setMessage(refused.getMessage())
                    .build()),
            1,
            Optional.empty())
        .toException();
  }
}
