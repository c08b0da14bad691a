package dev.holdfast.server.http;

import dev.holdfast.contract.Failure;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.net.SocketOption;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import jdk.net.ExtendedSocketOptions;

/// A request and its response: whole with [#respond], or in parts with [#begin] and [#write].
public final class HttpExchange {

  /// How long a client may take for each part of a response.
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /// With these, TCP finds a vanished client after about 30 seconds, as the pings of gRPC do.
  private static final Map<SocketOption<Integer>, Integer> KEEP_ALIVE =
      Map.of(
          ExtendedSocketOptions.TCP_KEEPIDLE, 20,
          ExtendedSocketOptions.TCP_KEEPINTERVAL, 5,
          ExtendedSocketOptions.TCP_KEEPCOUNT, 2);

  private final ReceivedRequest request;
  private final Channel channel;
  private final BooleanSupplier becomeStream;
  private final HttpHeaders headers = new DefaultHttpHeaders();
  private State state = State.UNANSWERED;

  private enum State {
    UNANSWERED,
    IN_PARTS,
    WHOLE
  }

  /// @param becomeStream counts the connection among the streams, or returns false at their limit
  HttpExchange(ReceivedRequest request, Channel channel, BooleanSupplier becomeStream) {
    this.becomeStream = becomeStream;
    this.request = request;
    this.channel = channel;
  }

  public ReceivedRequest request() {
    return request;
  }

  /// Sets a header of the response, before any part of it is sent.
  public void header(String name, String value) {
    headers.set(name, value);
  }

  /// Prepares for a response that lasts until its client leaves. It is the last one of its
  /// connection.
  ///
  /// @param left is called when the connection has ended, and must not wait
  /// @throws io.grpc.StatusRuntimeException if the node has too many such connections
  public void outlast(Runnable left) {
    if (!becomeStream.getAsBoolean()) {
      throw new Failure.OverLimit(
              "connections for gRPC and for streams over HTTP",
              "limits.connections, or half of it for one client",
              "one more",
              Optional.of(RETRY_AFTER))
          .toException();
    }
    headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    channel.closeFuture().addListener(_ -> left.run());
    try {
      channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
      KEEP_ALIVE.forEach(
          (option, value) -> channel.config().setOption(NioChannelOption.of(option), value));
    } catch (ChannelException _) {
      // The client has left already, and the listener reports that.
    }
  }

  /// Sends a whole response. The answer to a HEAD request goes without its body.
  public void respond(int status, byte[] body) throws IOException {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(status),
            Unpooled.wrappedBuffer(body),
            headers,
            EmptyHttpHeaders.INSTANCE);
    HttpUtil.setContentLength(response, body.length);
    state = State.WHOLE;
    send(dated(response));
  }

  /// Begins a response of unknown length.
  public void begin(int status) throws IOException {
    HttpResponse response =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), headers);
    HttpUtil.setTransferEncodingChunked(response, true);
    state = State.IN_PARTS;
    send(dated(response));
  }

  public void write(byte[] part) throws IOException {
    send(new DefaultHttpContent(Unpooled.wrappedBuffer(part)));
  }

  /// Ends the response. If the handler has sent none, the connection is closed.
  void end() throws IOException {
    switch (state) {
      case UNANSWERED -> channel.close();
      case IN_PARTS -> send(LastHttpContent.EMPTY_LAST_CONTENT);
      case WHOLE -> {}
    }
  }

  private static HttpResponse dated(HttpResponse response) {
    response
        .headers()
        .set(
            HttpHeaderNames.DATE,
            DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC)));
    return response;
  }

  private void send(Object part) throws IOException {
    ChannelFuture sent = channel.writeAndFlush(part);
    try {
      if (!sent.await(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        channel.close();
        throw new IOException("the client reads nothing");
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("the node stops", stopping);
    }
    if (!sent.isSuccess()) {
      throw new IOException("the connection has ended", sent.cause());
    }
  }
}
