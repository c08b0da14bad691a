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

/// Answers the requests of one TCP or TLS connection in their order. A client may send many
/// requests without waiting for the responses (RFC 7766).
///
/// While the client does not read its responses, no more requests are read. A connection therefore
/// holds at most the responses up to Netty's high water mark, and the requests of one read.
final class ConnectionHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

  /// How many messages of a zone transfer are written at once. One write of 64 KiB costs the kernel
  /// less than four writes of 16 KiB.
  private static final int MESSAGES_PER_WRITE = 4;

  private final RequestHandler handler;
  private final Client client;
  private final OpenConnections.Connection connection;
  private final Queue<ByteBuf> queued = new ArrayDeque<>();
  private boolean answering;
  private boolean hasSentRequest;

  /// Whether a request waits for its precondition. Later requests wait with it.
  private boolean waiting;

  /// The unsent messages of a zone transfer. Later requests wait until all of them are sent.
  private Iterator<byte[]> transfer = Collections.emptyIterator();

  private Optional<Executor> transferThreads = Optional.empty();

  /// Whether the next messages of the transfer are being built.
  private boolean buildingTransfer;

  /// The responses that other threads still work on. A client that waits for one is not idle.
  private int pendingResponses;

  ConnectionHandler(RequestHandler handler, Client client, OpenConnections.Connection connection) {
    this.handler = handler;
    this.client = client;
    this.connection = connection;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object request) {
    if (!hasSentRequest) {
      hasSentRequest = true;
      connection.busy();
    }
    queued.add((ByteBuf) request);
    answerQueued(context);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    context.flush();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    continueTransfer(context);
    answerQueued(context);
    context.flush();
  }

  /// Answers queued requests while the client reads. A flush may make the channel writable and call
  /// this method again; then the running loop continues.
  private void answerQueued(ChannelHandlerContext context) {
    if (answering) {
      return;
    }
    answering = true;
    while (!waiting
        && !buildingTransfer
        && !transfer.hasNext()
        && !queued.isEmpty()
        && context.channel().isWritable()) {
      take(context, queued.remove());
      if (!context.channel().isWritable()) {
        context.flush();
      }
    }
    answering = false;
    context.channel().config().setAutoRead(queued.isEmpty());
  }

  private void take(ChannelHandlerContext context, ByteBuf request) {
    byte[] octets = ByteBufUtil.getBytes(request);
    request.release();
    Optional<CompletableFuture<Void>> precondition = handler.precondition(octets);
    if (precondition.isEmpty()) {
      answer(context, octets);
      return;
    }
    waiting = true;
    precondition
        .get()
        .whenCompleteAsync((_, bug) -> resume(context, octets, bug), context.executor());
  }

  private void resume(ChannelHandlerContext context, byte[] request, Throwable bug) {
    waiting = false;
    if (bug != null) {
      exceptionCaught(context, bug);
    } else if (context.channel().isActive()) {
      answer(context, request);
      answerQueued(context);
      context.flush();
    }
  }

  private void answer(ChannelHandlerContext context, byte[] octets) {
    switch (handler.answer(octets, client)) {
      case Reply.Silence _, Reply.Limited _ -> {
        // Send the responses to earlier requests of the same read before closing.
        context.flush();
        context.close();
      }
      case Reply.Message message -> send(context, message.octets());
      case Reply.Stream stream -> {
        transfer = stream.messages();
        transferThreads = stream.threads();
        continueTransfer(context);
      }
      case Reply.Later later -> {
        pendingResponses++;
        later
            .message()
            .whenCompleteAsync(
                (message, failure) -> {
                  pendingResponses--;
                  if (failure == null) {
                    send(context, message.octets());
                    context.flush();
                  }
                },
                context.executor());
      }
    }
  }

  /// Builds and sends the next messages of a transfer in a separate task, so that a long transfer
  /// does not keep other connections waiting.
  private void continueTransfer(ChannelHandlerContext context) {
    if (!buildingTransfer && transfer.hasNext() && context.channel().isWritable()) {
      buildingTransfer = true;
      Iterator<byte[]> messages = transfer;
      CompletableFuture.supplyAsync(
              () -> next(context, messages), transferThreads.orElse(context.executor()))
          .whenCompleteAsync((built, bug) -> sendNext(context, built, bug), context.executor());
    }
  }

  private static List<byte[]> next(ChannelHandlerContext context, Iterator<byte[]> messages) {
    List<byte[]> built = new ArrayList<>(MESSAGES_PER_WRITE);
    while (built.size() < MESSAGES_PER_WRITE
        && context.channel().isActive()
        && messages.hasNext()) {
      built.add(messages.next());
    }
    return built;
  }

  private void sendNext(ChannelHandlerContext context, List<byte[]> messages, Throwable bug) {
    if (!context.channel().isActive()) {
      return;
    }
    if (bug != null) {
      transfer = Collections.emptyIterator();
      exceptionCaught(context, bug);
      return;
    }
    messages.forEach(message -> send(context, message));
    context.flush();
    buildingTransfer = false;
    continueTransfer(context);
    answerQueued(context);
    context.flush();
  }

  private static void send(ChannelHandlerContext context, byte[] octets) {
    ByteBuf response = context.alloc().directBuffer(2 + octets.length);
    response.writeShort(octets.length).writeBytes(octets);
    context.write(response, context.voidPromise());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent && pendingResponses == 0) {
      abandonTransfer("the client stopped reading");
      context.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    abandonTransfer("the connection was closed");
  }

  private void abandonTransfer(String reason) {
    if (transfer.hasNext()) {
      LOG.info(
          "stopped an incomplete transfer to {}: {}", HostAndPort.text(client.address()), reason);
      transfer = Collections.emptyIterator();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    closeAfter(cause, context);
  }

  static void closeAfter(Throwable cause, ChannelHandlerContext context) {
    if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
      LOG.debug("a connection broke", cause);
    } else {
      LOG.warn("closed a DNS connection after an unexpected error", cause);
    }
    context.close();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    queued.forEach(ByteBuf::release);
    queued.clear();
  }
}
