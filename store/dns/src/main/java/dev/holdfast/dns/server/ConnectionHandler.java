package dev.holdfast.dns.server;

import dev.holdfast.connection.OpenConnections;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The requests of one connection over TCP or TLS, answered in order; a client may send many
/// without waiting (RFC 7766).
///
/// While the client does not read its responses, no more requests are read. Memory per connection
/// is therefore bounded: responses up to the water mark, and the requests of one read.
final class ConnectionHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

  /// One write of 64 KiB costs the kernel less than four of 16 KiB.
  private static final int MESSAGES_A_TURN = 4;

  private final RequestHandler handler;
  private final Client client;
  private final OpenConnections.Connection place;
  private final Queue<ByteBuf> held = new ArrayDeque<>();
  private boolean answering;
  private boolean hasAsked;

  /// The rest of a response of several messages. Later requests wait behind it.
  private Iterator<byte[]> rest = Collections.emptyIterator();

  private Optional<Executor> restThreads = Optional.empty();

  /// Whether the next messages of that response are being made.
  private boolean continues;

  ConnectionHandler(RequestHandler handler, Client client, OpenConnections.Connection place) {
    this.handler = handler;
    this.client = client;
    this.place = place;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object request) {
    if (!hasAsked) {
      hasAsked = true;
      place.busy();
    }
    held.add((ByteBuf) request);
    answerHeld(context);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    context.flush();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    continueSoon(context);
    answerHeld(context);
    context.flush();
  }

  /// Answers queued requests while the client reads. A flush may make the channel writable and call
  /// this method again; then the running loop continues.
  private void answerHeld(ChannelHandlerContext context) {
    if (answering) {
      return;
    }
    answering = true;
    while (!continues && !rest.hasNext() && !held.isEmpty() && context.channel().isWritable()) {
      answer(context, held.remove());
      if (!context.channel().isWritable()) {
        context.flush();
      }
    }
    answering = false;
    context.channel().config().setAutoRead(held.isEmpty());
  }

  private void answer(ChannelHandlerContext context, ByteBuf request) {
    byte[] octets = ByteBufUtil.getBytes(request);
    request.release();
    switch (handler.answer(octets, client)) {
      case Reply.Silence _, Reply.Limited _ -> {
        // Requests that came before it in the same read have their responses still unflushed.
        context.flush();
        context.close();
      }
      case Reply.Message message -> send(context, message.octets());
      case Reply.Stream stream -> {
        rest = stream.messages();
        restThreads = stream.threads();
        continueSoon(context);
      }
      case Reply.Later later ->
          later
              .message()
              .thenAcceptAsync(
                  message -> {
                    send(context, message.octets());
                    context.flush();
                  },
                  context.executor());
    }
  }

  /// Sends the next messages in a turn of their own, so that other connections have theirs.
  private void continueSoon(ChannelHandlerContext context) {
    if (!continues && rest.hasNext() && context.channel().isWritable()) {
      continues = true;
      Iterator<byte[]> messages = rest;
      CompletableFuture.supplyAsync(
              () -> next(context, messages), restThreads.orElse(context.executor()))
          .whenCompleteAsync((made, bug) -> sendNext(context, made, bug), context.executor());
    }
  }

  private static List<byte[]> next(ChannelHandlerContext context, Iterator<byte[]> messages) {
    List<byte[]> made = new ArrayList<>(MESSAGES_A_TURN);
    while (made.size() < MESSAGES_A_TURN && context.channel().isActive() && messages.hasNext()) {
      made.add(messages.next());
    }
    return made;
  }

  private void sendNext(ChannelHandlerContext context, List<byte[]> messages, Throwable bug) {
    if (!context.channel().isActive()) {
      return;
    }
    if (bug != null) {
      rest = Collections.emptyIterator();
      exceptionCaught(context, bug);
      return;
    }
    messages.forEach(message -> send(context, message));
    context.flush();
    continues = false;
    continueSoon(context);
    answerHeld(context);
    context.flush();
  }

  private static void send(ChannelHandlerContext context, byte[] octets) {
    ByteBuf response = context.alloc().directBuffer(2 + octets.length);
    response.writeShort(octets.length).writeBytes(octets);
    context.write(response, context.voidPromise());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent) {
      abandonRest("the client stopped reading");
      context.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    abandonRest("the connection was closed");
  }

  private void abandonRest(String reason) {
    if (rest.hasNext()) {
      LOG.info(
          "ended a transfer to {} before its end: {}", HostAndPort.text(client.address()), reason);
      rest = Collections.emptyIterator();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
      LOG.debug("a connection broke", cause);
    } else {
      LOG.warn("closed a DNS connection after an unexpected error", cause);
    }
    context.close();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    held.forEach(ByteBuf::release);
    held.clear();
  }
}
