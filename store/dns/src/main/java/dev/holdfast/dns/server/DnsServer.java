package dev.holdfast.dns.server;

import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.responder.AnswerCache;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.CachedResponder;
import dev.holdfast.dns.responder.CountedZones;
import dev.holdfast.dns.responder.RandomSource;
import dev.holdfast.dns.responder.Responder;
import dev.holdfast.dns.responder.SignedAnswers;
import dev.holdfast.dns.server.ConnectionInitializer.Encryption;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.record.Network;
import dev.holdfast.zone.Zones;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// A running DNS server: answers on its addresses until it is closed.
public final class DnsServer implements AutoCloseable {

  private static final long CLOSE_SECONDS = 5;

  private final EventLoopGroup threads;
  private final ServerSockets listening;
  private final List<InetSocketAddress> addresses = new ArrayList<>();
  private Optional<InetSocketAddress> tlsAddress = Optional.empty();

  private DnsServer(EventLoopGroup threads, ServerSockets listening) {
    this.threads = threads;
    this.listening = listening;
  }

  /// Binds all addresses and starts to answer.
  ///
  /// @param keys the TSIG keys of clients that sign their queries
  /// @throws DnsServerUnavailableException if an address cannot be bound; the others are then
  ///   closed again
  public static DnsServer start(
      DnsServerOptions options,
      ZoneViews views,
      AnswerPolicy policy,
      TsigKeys keys,
      Signer signer,
      DnsServerListener listener) {
    return start(options, views, policy, keys, signer, listener, SocketKind.best());
  }

  /// Starts a server that has no TSIG keys and no private zones, and cannot sign zones.
  ///
  /// @param zones called for each query; must be quick and must not block
  public static DnsServer start(
      DnsServerOptions options,
      Supplier<Zones> zones,
      AnswerPolicy policy,
      DnsServerListener listener) {
    return start(
        options, ZoneViews.single(zones), policy, TsigKeys.NONE, Signer.withoutSecret(), listener);
  }

  static DnsServer start(
      DnsServerOptions options,
      ZoneViews views,
      AnswerPolicy policy,
      TsigKeys keys,
      Signer signer,
      DnsServerListener listener,
      SocketKind sockets) {
    Supplier<Zones> store = views.storeSource();
    SignedAnswers signed = new SignedAnswers(signer, new SignedZones(_ -> store.get()));
    Responder responder =
        new Responder(
            policy,
            new TsigVerifier(keys),
            signed,
            RandomSource.RANDOM,
            options.responses(),
            options.rateLimit(),
            options.identity());
    CountedZones counted = new CountedZones();
    RequestHandler handler =
        new RequestHandler(
            views, responder, options.updates(), options.transfers(), listener, counted);
    Function<AnswerCache, CachedResponder> cached =
        cache ->
            new CachedResponder(
                cache,
                signed,
                policy,
                RandomSource.RANDOM,
                options.responses(),
                options.rateLimit());
    EventLoopGroup threads =
        new MultiThreadIoEventLoopGroup(
            options.threads(), new DefaultThreadFactory("dns-server"), sockets.ioHandlers());
    ServerSockets listening =
        new ServerSockets(
            options,
            handler,
            new DatagramResponders(handler, counted, cached, views, options.proxies()),
            sockets,
            threads);
    DnsServer server = new DnsServer(threads, listening);
    try {
      options.addresses().forEach(address -> server.addresses.add(server.listening.bind(address)));
      server.tlsAddress = options.tls().map(tls -> server.listening.bindTls(tls.address()));
      return server;
    } catch (RuntimeException unavailable) {
      server.close();
      throw unavailable;
    }
  }

  /// Answers all later requests with these views and proxies. The answer caches start empty.
  /// `views` must have the same store as before.
  public synchronized void reconfigure(ZoneViews views, List<Network> proxies) {
    listening.reconfigure(views, proxies);
  }

  /// The bound addresses with their actual ports, in the order of the options.
  public List<InetSocketAddress> addresses() {
    return List.copyOf(addresses);
  }

  /// The bound address for DNS over TLS, with its actual port.
  public Optional<InetSocketAddress> tlsAddress() {
    return tlsAddress;
  }

  /// Stops answering and closes all connections.
  @Override
  public void close() {
    listening.close();
    threads
        .shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
  }

  /// Opens and closes the server's sockets. Each address gets one socket for TCP, and one or more
  /// for UDP that share the load. One more socket serves TLS.
  private static final class ServerSockets implements AutoCloseable {

    /// How many ports are tried for an address with port 0. The free port that UDP gets may be in
    /// use for TCP.
    private static final int PORT_ATTEMPTS = 16;

    private static final int BACKLOG = 256;

    /// A connection stops reading requests when more than 64 KiB of responses wait to be sent, and
    /// continues below 16 KiB.
    private static final WriteBufferWaterMark CONNECTION_WATER_MARK =
        new WriteBufferWaterMark(1 << 14, 1 << 16);

    private final SocketKind sockets;
    private final RequestHandler handler;
    private final DatagramResponders responders;
    private final List<ConnectionInitializer> initializers = new ArrayList<>();
    private final ServerBootstrap tcpListener;
    private final ExecutorService handshakes =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("dns-handshakes").factory());
    private final Optional<ServerBootstrap> tlsListener;
    private final int datagramSockets;
    private final boolean mayComeLater;
    private final List<Runnable> closeActions = new ArrayList<>();

    ServerSockets(
        DnsServerOptions options,
        RequestHandler handler,
        DatagramResponders responders,
        SocketKind sockets,
        EventLoopGroup threads) {
      this.sockets = sockets;
      this.handler = handler;
      this.responders = responders;
      datagramSockets = sockets.datagramSockets(options.threads());
      tcpListener =
          new ServerBootstrap()
              .group(threads)
              .channel(sockets.listener())
              .option(ChannelOption.SO_REUSEADDR, true)
              .option(ChannelOption.SO_BACKLOG, BACKLOG)
              .childOption(ChannelOption.TCP_NODELAY, true)
              .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, CONNECTION_WATER_MARK)
              .childHandler(initializer(options, Optional.empty()));
      mayComeLater = options.addressesMayComeLater();
      if (mayComeLater && sockets == SocketKind.EPOLL) {
        tcpListener.option(EpollChannelOption.IP_FREEBIND, true);
      }
      tlsListener =
          options
              .tls()
              .map(tls ->
                  tcpListener
                      .clone()
                      .childHandler(
                          initializer(options, Optional.of(new Encryption(tls, handshakes)))));
    }

    private ConnectionInitializer initializer(
        DnsServerOptions options, Optional<Encryption> encryption) {
      ConnectionInitializer initializer = new ConnectionInitializer(handler, options, encryption);
      initializers.add(initializer);
      return initializer;
    }

    void reconfigure(ZoneViews views, List<Network> proxies) {
      initializers.forEach(initializer -> initializer.useProxies(proxies));
      handler.useViews(views);
      responders.reconfigure(views, proxies);
    }

    /// Listens on `address` over UDP and TCP, and returns the address with its actual port.
    InetSocketAddress bind(InetSocketAddress address) {
      int attempts = address.getPort() == 0 ? PORT_ATTEMPTS : 1;
      while (true) {
        int before = closeActions.size();
        try {
          InetSocketAddress bound = openDatagrams(address);
          for (int i = 1; i < datagramSockets; i++) {
            openDatagrams(bound);
          }
          return open("TCP", bound, tcpListener.bind(bound));
        } catch (DnsServerUnavailableException unavailable) {
          closeFrom(before);
          if (--attempts == 0) {
            throw unavailable;
          }
        }
      }
    }

    /// Listens on `address` over TLS, and returns the address with its actual port. The options
    /// must contain the settings for TLS.
    InetSocketAddress bindTls(InetSocketAddress address) {
      return open("TLS", address, tlsListener.orElseThrow().bind(address));
    }

    /// Closes all sockets; their ports are free when it returns.
    @Override
    public void close() {
      closeFrom(0);
      handshakes.shutdown();
    }

    private void closeFrom(int first) {
      List<Runnable> opened = closeActions.subList(first, closeActions.size());
      opened.forEach(Runnable::run);
      opened.clear();
    }

    private InetSocketAddress openDatagrams(InetSocketAddress address) {
      try {
        DatagramSocket socket =
            sockets.datagrams(address, datagramSockets > 1, mayComeLater, responders.create());
        closeActions.add(socket::close);
        return socket.address();
      } catch (IOException failed) {
        throw unavailable("UDP", address, failed);
      }
    }

    private InetSocketAddress open(
        String transport, InetSocketAddress address, ChannelFuture binding) {
      binding.awaitUninterruptibly();
      if (!binding.isSuccess()) {
        throw unavailable(transport, address, binding.cause());
      }
      closeActions.add(() -> binding.channel().close().awaitUninterruptibly());
      return (InetSocketAddress) binding.channel().localAddress();
    }

    private static DnsServerUnavailableException unavailable(
        String transport, InetSocketAddress address, Throwable cause) {
      return new DnsServerUnavailableException(
          "cannot listen for DNS over %s on %s port %d: %s"
              .formatted(transport, address.getHostString(), address.getPort(), cause.getMessage()),
          cause);
    }
  }
}
