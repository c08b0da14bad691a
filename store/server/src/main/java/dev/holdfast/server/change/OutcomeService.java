package dev.holdfast.server.change;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.RequestKeys;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.AcceptedOutcome;
import dev.holdfast.v1.GetOutcomeRequest;
import dev.holdfast.v1.GetOutcomeResponse;
import dev.holdfast.v1.OutcomeServiceGrpc;
import dev.holdfast.v1.RefusedOutcome;
import dev.holdfast.v1.UnknownRequest;
import io.grpc.stub.StreamObserver;
import java.time.Instant;

/// Returns the outcome of a request by its id.
public final class OutcomeService extends OutcomeServiceGrpc.OutcomeServiceImplBase {

  private static final int MAX_REFUSALS = 100;

  private final Reads reads;
  private final ResponseHeaders headers;

  public OutcomeService(Reads reads, ResponseHeaders headers) {
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void getOutcome(GetOutcomeRequest request, StreamObserver<GetOutcomeResponse> observer) {
    String id = RequestKeys.id("request_id", request.getRequestId());
    ReadState moment = reads.at(request.getRead());
    GetOutcomeResponse.Builder response =
        GetOutcomeResponse.newBuilder().setHeader(headers.of(moment));
    VisibleRequests requests = VisibleRequests.of(moment.state());
    requests
        .find(id)
        .ifPresentOrElse(
            entry -> addOutcome(entry, requests, response),
            () -> response.setUnknown(unknown(requests, moment.state().clock())));
    observer.onNext(response.build());
    observer.onCompleted();
  }

  private static void addOutcome(
      RequestTable.Entry entry, VisibleRequests requests, GetOutcomeResponse.Builder response) {
    if (entry.reply().outcome() instanceof Outcome.Refused refused) {
      RefusedOutcome.Builder outcome =
          response
              .getRefusedBuilder()
              .setRevision(entry.reply().revision())
              .setAt(TimeMessages.message(entry.at()))
              .setTotalCount(Math.toIntExact(requests.refusals(refused).count()));
      requests
          .refusals(refused)
          .limit(MAX_REFUSALS)
          .map(Refusals::message)
          .forEach(outcome::addRefusals);
    } else {
      response.setAccepted(
          AcceptedOutcome.newBuilder()
              .setRevision(entry.reply().revision())
              .setAt(TimeMessages.message(entry.at()))
              .setResult(entry.reply().result()));
    }
  }

  private static UnknownRequest unknown(VisibleRequests requests, Instant now) {
    UnknownRequest.Builder unknown = UnknownRequest.newBuilder();
    requests.forgottenBefore(now).map(TimeMessages::message).ifPresent(unknown::setForgottenBefore);
    return unknown.build();
  }
}
