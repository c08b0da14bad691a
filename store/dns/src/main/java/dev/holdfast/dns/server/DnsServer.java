package dev.holdfast.dns.server;

import dev.holdfast.dns.responder.AnswerCache;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.CachedResponder;
import dev.holdfast.dns.responder.RandomSource;
import dev.holdfast.dns.responder.Responder;
import dev.holdfast.dns.responder.SignedAnswers;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.zone.Zones;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// A running DNS server: answers on its addresses until it is closed.
public final class DnsServer implements AutoCloseable {

  private static final long CLOSE_SECONDS = 5;

  /// Compiled answers may take one of so many parts of the heap: in 512 MiB, those of about 300 000
  /// names.
  private static final int HEAP_PARTS_FOR_ANSWERS = 16;

  private final EventLoopGroup threads;
  private final ServerSockets listening;
  private final List<InetSocketAddress> addresses = new ArrayList<>();
  private Optional<InetSocketAddress> tlsAddress = Optional.empty();

  private DnsServer(EventLoopGroup threads, ServerSockets listening) {
    this.threads = threads;
    this.listening = listening;
  }

  /// Starts to answer.
  ///
  /// @param zones called for each query; must be quick and must not block
  /// @param keys of callers that sign their queries
  /// @throws DnsServerUnavailableException if any address cannot be bound; then none is
  public static DnsServer start(
      DnsServerOptions options,
      Supplier<Zones> zones,
      AnswerPolicy policy,
      TsigKeys keys,
      Signer signer,
      DnsServerListener listener) {
    return start(options, zones, policy, keys, signer, listener, SocketKind.best());
  }

  /// Has no TSIG keys, and cannot sign.
  public static DnsServer start(
      DnsServerOptions options,
      Supplier<Zones> zones,
      AnswerPolicy policy,
      DnsServerListener listener) {
    return start(options, zones, policy, TsigKeys.NONE, Signer.withoutSecret(), listener);
  }

  static DnsServer start(
      DnsServerOptions options,
      Supplier<Zones> zones,
      AnswerPolicy policy,
      TsigKeys keys,
      Signer signer,
      DnsServerListener listener,
      SocketKind sockets) {
    SignedAnswers signed = new SignedAnswers(signer);
    Responder responder =
        new Responder(
            policy,
            new TsigVerifier(keys),
            signed,
            RandomSource.RANDOM,
            options.responses(),
            options.rateLimit());
    RequestHandler handler =
        new RequestHandler(zones, responder, options.updates(), options.transfers(), listener);
    EventLoopGroup threads =
        new MultiThreadIoEventLoopGroup(
            options.threads(), new DefaultThreadFactory("dns-server"), sockets.ioHandlers());
    AnswerCache answers =
        new AnswerCache(zones, Runtime.getRuntime().maxMemory() / HEAP_PARTS_FOR_ANSWERS);
    ServerSockets listening =
        new ServerSockets(
            options,
            handler,
            () ->
                new DatagramResponder(
                    handler,
                    new CachedResponder(
                        answers,
                        signed,
                        policy,
                        RandomSource.RANDOM,
                        options.responses(),
                        options.rateLimit())),
            sockets,
            threads);
    DnsServer front = new DnsServer(threads, listening);
    try {
      options.addresses().forEach(address -> front.addresses.add(front.listening.bind(address)));
      front.tlsAddress = options.tls().map(tls -> front.listening.bindTls(tls.address()));
      return front;
    } catch (RuntimeException unavailable) {
      front.close();
      throw unavailable;
    }
  }

  /// The addresses listened on, in the order of the options, with the ports they got.
  public List<InetSocketAddress> addresses() {
    return List.copyOf(addresses);
  }

  /// Where DNS over TLS is answered, with the port it got.
  public Optional<InetSocketAddress> tlsAddress() {
    return tlsAddress;
  }

  /// The port of the first address.
  public int port() {
    return addresses.getFirst().getPort();
  }

  /// Stops answering and closes all connections.
  @Override
  public void close() {
    listening.close();
    threads
        .shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
  }
}
