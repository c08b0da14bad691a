package dev.holdfast.dns.server;

import dev.holdfast.dns.responder.AnswerPrefetch;
import dev.holdfast.dns.responder.CachedResponder;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.traffic.TrafficSampler;
import dev.holdfast.dns.view.ZoneViews;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Answers the datagrams of one socket, one after the other, and reuses one request buffer and one
/// response buffer. It tries the [CachedResponder] first, and passes all other requests to the
/// [RequestHandler], which also answers TCP.
final class DatagramResponder {

  /// No datagram is longer. Some clients send even large updates over UDP.
  static final int MAX_REQUEST_OCTETS = 65_536;

  /// A smaller batch has too few cache misses to overlap.
  private static final int MIN_PREFETCHED = 4;

  private final byte[] request = new byte[MAX_REQUEST_OCTETS];
  private final byte[] response = new byte[Transport.UDP_PAYLOAD_OCTETS];
  private final RequestHandler handler;
  private final ProxyHeader proxyHeader = new ProxyHeader();
  private final AnswerPrefetch prefetch = new AnswerPrefetch(DatagramBatch.SIZE);
  private volatile Clients clients;
  private ReplyCounts counts;
  private TrafficSampler sampler;
  private Optional<CompletableFuture<Reply.Message>> pendingResponse = Optional.empty();
  private long lastNanos;
  private int clientPort;

  DatagramResponder(RequestHandler handler, Clients clients) {
    this.handler = handler;
    this.clients = clients;
  }

  /// How the clients of one socket are told apart. A reload replaces all of it at once, so that no
  /// request combines the views of one configuration with the caches of another.
  ///
  /// @param cachedByView one for each of the `views`
  record Clients(ZoneViews views, List<CachedResponder> cachedByView, Proxies proxies) {
    CachedResponder cached(byte[] client) {
      return cachedByView.get(cachedByView.size() == 1 ? 0 : views.of(client).number());
    }
  }

  /// May be called on any thread.
  void use(Clients next) {
    clients = next;
  }

  /// The buffer into which the socket copies the next request.
  byte[] request() {
    return request;
  }

  /// The buffer that holds the last response.
  byte[] response() {
    return response;
  }

  /// Prefetches the cached answers to the first `count` requests of `batch`. With several views,
  /// that would gain little, because each client's cache would have to be found twice.
  void prefetch(DatagramBatch batch, int count) {
    List<CachedResponder> cached = clients.cachedByView();
    if (count >= MIN_PREFETCHED && cached.size() == 1) {
      for (int i = 0; i < count; i++) {
        prefetch.add(request, batch.copyReceived(i, request));
      }
      prefetch.load(cached.getFirst());
    }
  }

  /// Must be called before each batch of requests, on the thread that answers them. It starts the
  /// clock for the metrics.
  void beginBatch() {
    if (counts == null) {
      counts = handler.counts();
      sampler = handler.sampler();
    }
    lastNanos = System.nanoTime();
    sampler.advanceTo(lastNanos);
  }

  /// Answers the first `length` octets of the request buffer, and returns the length of the
  /// response. Returns 0 if there is no response, or if it is not ready; the socket then calls
  /// [#sendLater].
  ///
  /// @param sender the client's address in 4 or 16 octets
  int respond(int length, byte[] sender, int port) {
    clientPort = port;
    Clients known = clients;
    try {
      return known.proxies().contains(sender)
          ? answerProxied(known, length, sender)
          : answer(known, length, sender);
    } catch (RuntimeException | Error bug) {
      handler.failed(Transport.UDP, bug);
      return 0;
    }
  }

  private int answerProxied(Clients known, int length, byte[] proxy) {
    int header = proxyHeader.read(request, length, proxy);
    if (header < 0) {
      known.proxies().rejected(Transport.UDP, proxy);
      return 0;
    }
    System.arraycopy(request, header, request, 0, length - header);
    clientPort = proxyHeader.port();
    return answer(known, length - header, proxyHeader.client());
  }

  private int answer(Clients known, int length, byte[] sender) {
    CachedResponder cached = known.cached(sender);
    int octets = cached.respond(request, length, sender, response);
    if (octets != 0 && sampler.isDue()) {
      sample(cached, length, sender, octets);
    }
    if (octets == CachedResponder.LIMITED) {
      return 0;
    }
    long now;
    if (octets > 0) {
      now = System.nanoTime();
      counts.add(
          Transport.UDP, cached.zoneNumber(), cached.type(), cached.rcode(), now - lastNanos);
    } else {
      octets = respondUncompiled(Arrays.copyOf(request, length), client(sender));
      now = System.nanoTime();
    }
    lastNanos = now;
    return octets;
  }

  /// Samples a request that the cache has answered. The handler samples all other requests.
  private void sample(CachedResponder cached, int length, byte[] sender, int octets) {
    Reply reply =
        octets == CachedResponder.LIMITED
            ? Reply.LIMITED
            : new Reply.Message(Arrays.copyOf(response, octets), cached.rcode(), false);
    sampler.record(client(sender), Arrays.copyOf(request, length), reply, lastNanos);
  }

  private int respondUncompiled(byte[] wholeRequest, Client client) {
    return switch (handler.answer(wholeRequest, client)) {
      case Reply.Later later -> {
        pendingResponse = Optional.of(later.message());
        yield 0;
      }
      case Reply.Silence _, Reply.Limited _, Reply.Stream _ -> 0;
      case Reply.Message message -> {
        System.arraycopy(message.octets(), 0, response, 0, message.octets().length);
        yield message.octets().length;
      }
    };
  }

  private Client client(byte[] address) {
    try {
      return new Client(Transport.UDP, InetAddress.getByAddress(address), clientPort);
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// If the response to the last request is still being made, sends it as soon as it is ready.
  ///
  /// @param route is called at once, and returns the function that sends the response on another
  ///   thread
  void sendLater(Supplier<Consumer<byte[]>> route) {
    if (pendingResponse.isPresent()) {
      var _ = pendingResponse.get().thenApply(Reply.Message::octets).thenAccept(route.get());
    }
    pendingResponse = Optional.empty();
  }

  /// Counts `count` responses that could not be sent.
  void dropped(int count) {
    for (int i = 0; i < count; i++) {
      handler.listener().dropped(Transport.UDP);
    }
  }
}
