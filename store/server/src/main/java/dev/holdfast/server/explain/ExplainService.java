package dev.holdfast.server.explain;

import dev.holdfast.contract.Failure;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Times;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.WaitLimit;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.journal.JournalPages;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.signing.Signing;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainServiceGrpc;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Explains DNS answers.
public final class ExplainService extends ExplainServiceGrpc.ExplainServiceImplBase {

  /// A caller whose clock is ahead by less than this may still ask for its own present.
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

  private final Reads reads;
  private final JournalPages journal;
  private final ResponseHeaders headers;
  private final Supplier<GeoIpTable> places;
  private final Supplier<DnsClients> clients;
  private final Optional<DomainName> catalog;
  private final BooleanSupplier answersDns;

  public ExplainService(
      Reads reads,
      ResponseHeaders headers,
      JournalPages journal,
      Supplier<GeoIpTable> places,
      Supplier<DnsClients> clients,
      Optional<DomainName> catalog,
      BooleanSupplier answersDns) {
    this.journal = journal;
    this.reads = reads;
    this.headers = headers;
    this.places = places;
    this.clients = clients;
    this.catalog = catalog;
    this.answersDns = answersDns;
  }

  @Override
  public void explain(ExplainRequest request, StreamObserver<ExplainResponse> observer) {
    Query query = Query.of(request, places.get(), clients.get());
    if (catalog.filter(query.name()::isWithin).isPresent()) {
      throw Field.of("name")
          .invalid(
              "%s is in the catalog zone, which the nodes make from the list of zones; see 'holdfast zone list'"
                  .formatted(query.name()));
    }
    ReadState moment = reads.confirmedIfPossible(request.getRead());
    ResponseHeader header = headers.of(moment);
    Explanation explanation =
        new Explanation(moment.state().at(moment.now()), CallerInterceptor.name(), query);
    ExplainResponse.Builder response =
        request.hasAt()
            ? explanation.ofPast(withinTimeLimit(), earlierTime(request, query, moment))
            : explanation.ofPresent();
    if (header.hasAge()
        && (header.getLeaderId().isEmpty()
            || request.getRead().getConsistency() != Consistency.CONSISTENCY_LOCAL)) {
      response.addWarnings(
          "Node %s cannot reach a leader, so this is from its local replica, which may be out of date. Its answers follow no edit and no health check until it has a leader again."
              .formatted(header.getNodeId()));
      response.addNextSteps("'holdfast status' shows which nodes are missing.");
    }
    if (!request.hasAt() && !answersDns.getAsBoolean()) {
      response.addWarnings(
          "Node %s answers all DNS queries with SERVFAIL, because it has no recent data. This is what it would answer otherwise."
              .formatted(header.getNodeId()));
    }
    observer.onNext(response.setHeader(header).build());
    observer.onCompleted();
  }

  private static Instant earlierTime(ExplainRequest request, Query query, ReadState moment) {
    Instant time = Times.instant(Field.of("at"), request.getAt());
    if (time.isAfter(moment.now().plus(CLOCK_TOLERANCE))) {
      throw Field.of("at")
          .invalid(
              "%s is in the future; the store's time is %s. Give an earlier time, or none for the present"
                  .formatted(
                      time.truncatedTo(ChronoUnit.SECONDS),
                      moment.now().truncatedTo(ChronoUnit.SECONDS)));
    }
    if (query.type().filter(it -> it.equals(RecordType.SOA) || Signing.isOfKeys(it)).isPresent()) {
      throw Field.of("type")
          .invalid(
              "the audit log has no SOA and none of the keys that the nodes make; leave out the time");
    }
    return time;
  }

  /// A search must not go on when its caller has given up.
  private JournalPages withinTimeLimit() {
    WaitLimit limit = WaitLimit.ofThisCall();
    return (state, request) -> {
      if (!limit.left().isPositive()) {
        throw new Failure.TooLate(
                "The search of the audit log has not ended in time; allow more time, or read the name's history")
            .toException();
      }
      return journal.page(state, request);
    };
  }
}
