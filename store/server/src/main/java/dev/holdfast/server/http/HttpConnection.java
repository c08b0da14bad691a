package dev.holdfast.server.http;

import dev.holdfast.connection.OpenConnections;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers the requests of one connection, one after the other. It reads no further requests while
/// it answers one.
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {

  private static final Logger log = LoggerFactory.getLogger(HttpConnection.class);

  /// How long a client may take for a whole request, including the idle time before it.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private final HttpHandler handler;
  private final Executor threads;
  private final OpenConnections.Connection place;
  private final OpenConnections streams;
  private final RequestBody.Quota bodies;
  private Optional<HttpRequest> head = Optional.empty();
  private RequestBody body;
  private boolean answering;

  /// Whether the response under way is the last one, so that further input means nothing.
  private boolean isLast;

  /// The data that the client has sent after the request that is being answered.
  private final Queue<HttpObject> held = new ArrayDeque<>();

  private Optional<Future<?>> timeout = Optional.empty();

  HttpConnection(
      HttpHandler handler,
      Executor threads,
      OpenConnections.Connection place,
      OpenConnections streams,
      RequestBody.Quota bodies) {
    this.handler = handler;
    this.threads = threads;
    this.place = place;
    this.streams = streams;
    this.bodies = bodies;
    this.body = new RequestBody(bodies);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    awaitRequest(context);
  }

  private void awaitRequest(ChannelHandlerContext context) {
    if (isLast) {
      return;
    }
    body.release();
    body = new RequestBody(bodies);
    head = Optional.empty();
    timeout =
        Optional.of(
            context
                .executor()
                .schedule(
                    () -> context.close(), REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    place.idle();
    answering = false;
    while (!answering && !held.isEmpty()) {
      HttpObject part = held.remove();
      try {
        read(context, part);
      } finally {
        ReferenceCountUtil.release(part);
      }
    }
    context.channel().config().setAutoRead(!answering);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (isLast) {
      return;
    }
    if (answering) {
      held.add(ReferenceCountUtil.retain(part));
    } else {
      read(context, part);
    }
  }

  private void read(ChannelHandlerContext context, HttpObject part) {
    if (part.decoderResult().isFailure()) {
      refuse(context);
      return;
    }
    if (part instanceof HttpRequest begun) {
      head = Optional.of(begun);
      body.expect(HttpUtil.getContentLength(begun, 0L));
    }
    if (head.isEmpty()) {
      // This is the rest of a body that was too large, and whose request has its response.
      return;
    }
    if (part instanceof HttpContent content) {
      body.add(content.content());
    }
    if (part instanceof LastHttpContent || (body.isDropped() && HttpUtil.isKeepAlive(head.get()))) {
      answer(context, head.get());
    }
  }

  private void answer(ChannelHandlerContext context, HttpRequest begun) {
    ReceivedRequest request;
    try {
      request = request(context.channel(), begun);
    } catch (URISyntaxException _) {
      refuse(context);
      return;
    }
    answering = true;
    context.channel().config().setAutoRead(false);
    timeout.ifPresent(it -> it.cancel(false));
    place.busy();
    HttpExchange exchange =
        new HttpExchange(request, context.channel(), () -> becomeStream(context, request.from()));
    threads.execute(() -> answer(context, exchange));
  }

  /// Moves this connection from the limit of the HTTP port to that of the streams, for the rest of
  /// its life. Otherwise a few hundred watches would keep health checks and the console out.
  ///
  /// @return false if the streams are at their limit
  private boolean becomeStream(ChannelHandlerContext context, InetAddress from) {
    Channel channel = context.channel();
    Optional<OpenConnections.Connection> counted = streams.add(from, channel::close);
    if (counted.isEmpty()) {
      return false;
    }
    counted.get().busy();
    channel.closeFuture().addListener(_ -> counted.get().closed());
    place.closed();
    context
        .executor()
        .execute(() -> {
          isLast = true;
          body.release();
          // Only a read shows that the client has closed the connection.
          channel.config().setAutoRead(true);
        });
    return true;
  }

  private ReceivedRequest request(Channel channel, HttpRequest begun) throws URISyntaxException {
    return new ReceivedRequest(
        begun.method().name(),
        new URI(begun.uri()),
        begun.headers(),
        ((InetSocketAddress) channel.remoteAddress()).getAddress(),
        Optional.ofNullable(channel.pipeline().get(SslHandler.class))
            .map(tls -> tls.engine().getSession()),
        body.content());
  }

  private void answer(ChannelHandlerContext context, HttpExchange exchange) {
    try {
      handler.handle(exchange);
      exchange.end();
      context.executor().execute(() -> awaitRequest(context));
    } catch (IOException gone) {
      log.debug("A response was not taken", gone);
      context.close();
    } catch (RuntimeException bug) {
      log.error("The request {} failed", exchange.request().uri(), bug);
      context.close();
    }
  }

  private static void refuse(ChannelHandlerContext context) {
    context
        .writeAndFlush(
            new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.BAD_REQUEST, Unpooled.EMPTY_BUFFER))
        .addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    timeout.ifPresent(it -> it.cancel(false));
    body.release();
    held.forEach(ReferenceCountUtil::release);
    held.clear();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.debug("An HTTP connection broke", cause);
    context.close();
  }
}
