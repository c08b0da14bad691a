package dev.holdfast.dns.server;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.RequestReader;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.CountedZones;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Responder;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.traffic.TrafficSampler;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.update.UpdateHandler;
import dev.holdfast.dns.view.ZoneView;
import dev.holdfast.dns.view.ZoneViews;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers the requests of all sockets from the current zones, and reports each to the listener.
final class RequestHandler {

  private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

  private final Responder responder;
  private final Optional<UpdateHandler> updates;
  private final Optional<TransferResponder> transfers;
  private final DnsServerListener listener;
  private final ThreadLocal<ReplyCounts> counts;
  private final ThreadLocal<TrafficSampler> samplers;

  /// Counts the replies that are completed on other threads, which synchronize on it.
  private final ReplyCounts lateCounts;

  private final LogLimit failureLog = LogLimit.oncePerMinute();
  private volatile ZoneViews views;

  RequestHandler(
      ZoneViews views,
      Responder responder,
      Optional<UpdateHandler> updates,
      Optional<TransferResponder> transfers,
      DnsServerListener listener,
      CountedZones counted) {
    this.lateCounts = new ReplyCounts(counted);
    this.views = views;
    this.responder = responder;
    this.updates = updates;
    this.transfers = transfers;
    this.listener = listener;
    this.samplers = ThreadLocal.withInitial(listener::sampler);
    listener.counts(lateCounts);
    this.counts =
        ThreadLocal.withInitial(() -> {
          ReplyCounts ofThread = new ReplyCounts(counted);
          listener.counts(ofThread);
          return ofThread;
        });
  }

  void useViews(ZoneViews next) {
    views = next;
  }

  /// The counts of this thread.
  ReplyCounts counts() {
    return counts.get();
  }

  /// The sampler of this thread.
  TrafficSampler sampler() {
    return samplers.get();
  }

  DnsServerListener listener() {
    return listener;
  }

  /// What a request over a connection has to wait for before it is answered, if anything.
  Optional<CompletableFuture<Void>> precondition(byte[] request) {
    return transfers.flatMap(responder -> responder.precondition(request));
  }

  Reply answer(byte[] request, Client client) {
    Transport transport = client.transport();
    long start = System.nanoTime();
    try {
      Reply reply = reply(request, client);
      switch (reply) {
        case Reply.Silence _ -> listener.ignored(transport);
        case Reply.Limited _ -> {
          // RateLimit has counted this reply already.
        }
        case Reply.Stream _ -> count(counts(), transport, request, Rcode.NOERROR, start);
        case Reply.Message message -> {
          count(counts(), transport, request, message.rcode(), start);
          if (message.truncated()) {
            listener.truncated(transport);
          }
        }
        case Reply.Later later ->
            later
                .message()
                .whenComplete((message, bug) -> {
                  if (later.message().isCancelled()) {
                    listener.ignored(transport);
                    return;
                  }
                  if (bug != null) {
                    failed(transport, bug);
                    return;
                  }
                  synchronized (lateCounts) {
                    count(lateCounts, transport, request, message.rcode(), start);
                  }
                });
      }
      TrafficSampler sampler = sampler();
      sampler.advanceTo(start);
      if (sampler.isDue()) {
        sampler.record(client, request, reply, start);
      }
      return reply;
    } catch (RuntimeException | Error bug) {
      failed(transport, bug);
      return Reply.SILENCE;
    }
  }

  private Reply reply(byte[] request, Client client) {
    if (updates.isPresent() && UpdateHandler.isUpdate(request)) {
      return new Reply.Later(updates.get().answer(request, client));
    }
    ZoneView view = views.of(client.address());
    return transfers.isPresent() && TransferResponder.isTransfer(request)
        ? transfers.get().answer(view, request, client)
        : responder.respond(view.zones().get(), request, client);
  }

  private void count(
      ReplyCounts counts, Transport transport, byte[] request, Rcode rcode, long start) {
    int zone =
        RequestReader.questionName(request)
            .flatMap(name -> views.store().enclosing(name))
            .map(found -> counts.zones().number(found.name()))
            .orElse(CountedZones.OTHER);
    counts.add(
        transport, zone, RequestReader.questionType(request), rcode, System.nanoTime() - start);
  }

  /// Counts and logs an unexpected exception. It costs one answer, and the server continues.
  void failed(Transport transport, Throwable bug) {
    listener.failed(transport);
    failureLog.log(
        leftOut -> LOG.error("failed to answer a DNS request; no reply was sent{}", leftOut, bug));
  }
}
