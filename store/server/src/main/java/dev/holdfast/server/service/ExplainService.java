package dev.holdfast.server.service;

import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.explain.Explanation;
import dev.holdfast.server.explain.Query;
import dev.holdfast.server.translation.Field;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.stub.StreamObserver;

/// Explains DNS answers.
final class ExplainService extends ExplainServiceGrpc.ExplainServiceImplBase {

  private final Reads reads;
  private final ResponseHeaders headers;
  private final Services.Dependencies node;

  ExplainService(Reads reads, ResponseHeaders headers, Services.Dependencies node) {
    this.reads = reads;
    this.headers = headers;
    this.node = node;
  }

  @Override
  public void explain(ExplainRequest request, StreamObserver<ExplainResponse> observer) {
    Query query = Query.of(request, node.places().get());
    if (node.catalog().filter(query.name()::isWithin).isPresent()) {
      throw Field.of("name")
          .invalid(
              "%s is in the catalog zone, which the nodes make from the list of zones; see 'holdfast zone list'"
                  .formatted(query.name()));
    }
    ReadState moment = reads.confirmedIfPossible(request.getRead());
    ResponseHeader header = headers.of(moment);
    Explanation explanation =
        new Explanation(moment.state().at(moment.now()), CallerInterceptor.name(), query);
    ExplainResponse.Builder response = explanation.ofPresent();
    if (header.hasAge()
        && (header.getLeaderId().isEmpty()
            || request.getRead().getConsistency() != Consistency.CONSISTENCY_LOCAL)) {
      response.addWarnings(
          "Node %s cannot reach a leader, so this is from its own copy, which may be out of date. Its answers follow no edit and no health check until it has a leader again."
              .formatted(header.getNodeId()));
      response.addNextSteps("'holdfast status' shows which nodes are missing.");
    }
    if (!request.hasAt() && !node.answersDns().getAsBoolean()) {
      response.addWarnings(
          "Node %s answers all DNS queries with SERVFAIL, because it has no recent data. This is what it would answer otherwise."
              .formatted(header.getNodeId()));
    }
    observer.onNext(response.setHeader(header).build());
    observer.onCompleted();
  }
}
