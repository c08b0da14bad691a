package dev.holdfast.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.CountedZones;
import dev.holdfast.dns.responder.Messages;
import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Responder;
import dev.holdfast.dns.responder.Responders;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.zone.Zones;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: for any octets over a connection, in pieces of any size, each whole request gets one
/// response, in order. The connection ends at the first message that is no request.
class ConnectionFuzzTest {

  private static final DnsServerOptions OPTIONS =
      DnsServerOptions.builder(new InetSocketAddress(0))
          .connections(new ConnectionLimits(1, 1, Duration.ofMinutes(1)))
          .build();

  private static final Zones ZONES =
      TestZones.of(
          """
          $ORIGIN example.
          @ 60 SOA ns1 hostmaster 1 7200 900 1209600 300
          @ 60 NS ns1
          ns1 60 A 192.0.2.1
          $GENERATE 1-40 big 60 A 10.0.0.$
          """);

  /// Keeps the order of addresses, so that two responses to one request are equal.
  private final Responder responder =
      new Responder(
          AnswerPolicy.ALWAYS,
          new TsigVerifier(TsigKeys.NONE),
          Responders.unsigned(),
          _ -> 0,
          ResponseOptions.standard(),
          RateLimit.none());

  private final RequestHandler handler =
      new RequestHandler(
          ZoneViews.single(() -> ZONES),
          responder,
          Optional.empty(),
          Optional.empty(),
          DnsServerListener.NONE,
          new CountedZones());

  /// The first octet of an input is the size of the pieces in which the rest arrives; 0 for one
  /// piece.
  static Stream<byte[]> streams() {
    byte[] one = framed(Messages.query("ns1.example. A").toWire());
    byte[] other = framed(Messages.edns("big.example. A", 4096).toWire());
    byte[] noise = framed(new byte[] {1, 2, 3});
    byte[] empty = {0, 0};
    return Stream.of(
            joined(one),
            joined(one, other, one),
            joined(Collections.nCopies(12, other).toArray(byte[][]::new)),
            joined(one, noise, other),
            joined(other, empty, one),
            joined(one, new byte[] {5, 0, 1}))
        .flatMap(stream ->
            IntStream.of(0, 1, 7).mapToObj(piece -> joined(new byte[] {(byte) piece}, stream)));
  }

  @MethodSource("streams")
  @FuzzTest
  void everyWholeRequestGetsItsResponse(byte[] input) {
    if (input.length == 0) {
      return;
    }
    byte[] stream = Arrays.copyOfRange(input, 1, input.length);
    int piece = input[0] == 0 ? Math.max(1, stream.length) : input[0] & 0xff;
    Expected expected = expected(stream);

    EmbeddedChannel connection =
        new EmbeddedChannel(new ConnectionInitializer(handler, OPTIONS, Optional.empty())) {
          @Override
          protected SocketAddress remoteAddress0() {
            return new InetSocketAddress("127.0.0.1", 1);
          }
        };
    try {
      for (int at = 0; at < stream.length && connection.isOpen(); at += piece) {
        connection.writeInbound(
            Unpooled.copiedBuffer(stream, at, Math.min(piece, stream.length - at)));
      }
      connection.runPendingTasks();

      assertThat(sent(connection)).isEqualTo(expected.octets());
      assertThat(connection.isOpen()).isEqualTo(expected.open());
    } finally {
      connection.finishAndReleaseAll();
    }
  }

  /// @param octets that are sent back
  /// @param open whether the connection goes on
  private record Expected(byte[] octets, boolean open) {}

  private Expected expected(byte[] stream) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int at = 0;
    while (at + 2 <= stream.length) {
      int length = (stream[at] & 0xff) << 8 | stream[at + 1] & 0xff;
      if (at + 2 + length > stream.length) {
        break;
      }
      byte[] request = Arrays.copyOfRange(stream, at + 2, at + 2 + length);
      switch (responder.respond(ZONES, request, Messages.client(Transport.TCP))) {
        case Reply.Silence _, Reply.Limited _ -> {
          return new Expected(out.toByteArray(), false);
        }
        case Reply.Message message -> out.writeBytes(framed(message.octets()));
        case Reply.Later _, Reply.Stream _ ->
            throw new AssertionError("there are no updates and transfers here");
      }
      at += 2 + length;
    }
    return new Expected(out.toByteArray(), true);
  }

  private static byte[] sent(EmbeddedChannel connection) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (ByteBuf response = connection.readOutbound();
        response != null;
        response = connection.readOutbound()) {
      byte[] octets = new byte[response.readableBytes()];
      response.readBytes(octets);
      response.release();
      out.writeBytes(octets);
    }
    return out.toByteArray();
  }

  private static byte[] framed(byte[] message) {
    return joined(new byte[] {(byte) (message.length >>> 8), (byte) message.length}, message);
  }

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    Stream.of(parts).forEach(whole::writeBytes);
    return whole.toByteArray();
  }
}
