package dev.holdfast.dns.transfer;

import dev.holdfast.access.Token;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.lookup.SoaSet;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.tsig.DnsjavaKey;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Sends messages to secondaries, over UDP wherever that is enough.
public final class SecondaryClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int UDP_OCTETS = 1232;

  private final List<InetAddress> sources;
  private final TsigKeys keys;

  /// @param sources the addresses to send from, because secondaries accept messages only from their
  ///   primaries. A secondary without a source of its own gets the first one of its address family
  /// @param keys the keys that sign messages
  public SecondaryClient(List<InetAddress> sources, TsigKeys keys) {
    this.sources = List.copyOf(sources);
    this.keys = keys;
  }

  /// Reports that `zone` has changed; completes when the secondary has acknowledged it. The SOA
  /// lets a secondary that has this version ignore the message (RFC 1996, section 3.7).
  CompletionStage<Message> notify(Zone zone, SecondaryAddress secondary) {
    Message message = Message.newQuery(question(zone.name()));
    RecordSet soa = SoaSet.of(zone).set();
    message.addRecord(
        Record.newRecord(
            DnsjavaRecords.name(zone.name()),
            Type.SOA,
            DClass.IN,
            soa.ttlSeconds(),
            soa.rdata().getFirst().toBytes()),
        Section.ANSWER);
    message.getHeader().setOpcode(Opcode.NOTIFY);
    message.getHeader().unsetFlag(Flags.RD);
    message.getHeader().setFlag(Flags.AA);
    return send(message, secondary, new SimpleResolver(secondary.address()));
  }

  /// The SOA record that a secondary answers.
  ///
  /// @param signers the tags of the keys that have signed it
  record AnsweredSoa(Serial serial, List<Integer> signers) {}

  /// Asks the secondary for the SOA of `zone`, with signatures if the nodes sign the zone.
  CompletionStage<AnsweredSoa> soa(Zone zone, SecondaryAddress secondary) {
    return soa(zone, secondary, new SimpleResolver(secondary.address()));
  }

  /// Knot refuses every query for a catalog over UDP, so a refused query is repeated over TCP. If
  /// that fails too, the refusal is the result.
  CompletionStage<AnsweredSoa> catalogSoa(Zone zone, SecondaryAddress secondary) {
    return soa(zone, secondary)
        .exceptionallyCompose(failure -> {
          if (!isRefusal(failure)) {
            return CompletableFuture.failedFuture(failure);
          }
          SimpleResolver tcp = new SimpleResolver(secondary.address());
          tcp.setTCP(true);
          return soa(zone, secondary, tcp)
              .exceptionallyCompose(_ -> CompletableFuture.failedFuture(failure));
        });
  }

  private CompletionStage<AnsweredSoa> soa(
      Zone zone, SecondaryAddress secondary, SimpleResolver resolver) {
    Message query = Message.newQuery(question(zone.name()));
    query.getHeader().unsetFlag(Flags.RD);
    if (zone.signing().isPresent()) {
      query.addRecord(new OPTRecord(UDP_OCTETS, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    }
    return send(query, secondary, resolver)
        .thenApply(
            response -> soa(query.getQuestion().getName(), response.getSection(Section.ANSWER)));
  }

  /// A server that lacks the zone can answer with the SOA of its parent, if a wildcard there is a
  /// CNAME to the apex.
  private static AnsweredSoa soa(Name zone, List<Record> answer) {
    return new AnsweredSoa(
        answer.stream()
            .filter(it -> it instanceof SOARecord && it.getName().equals(zone))
            .map(soa -> Serial.of(((SOARecord) soa).getSerial()))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("the answer has no SOA")),
        answer.stream()
            .filter(RRSIGRecord.class::isInstance)
            .map(signature -> ((RRSIGRecord) signature).getFootprint())
            .toList());
  }

  private static Record question(DomainName zone) {
    return Record.newRecord(DnsjavaRecords.name(zone), Type.SOA, DClass.IN);
  }

  private CompletionStage<Message> send(
      Message message, SecondaryAddress secondary, SimpleResolver resolver) {
    if (secondary.address().isUnresolved()) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "the host %s is unknown".formatted(secondary.address().getHostString())));
    }
    if (secondary.key().isPresent()) {
      Optional<Token> key = secondary.key().flatMap(keys::find);
      if (key.isEmpty()) {
        return CompletableFuture.failedFuture(
            new IllegalStateException(
                "key %s is unknown, expired or revoked".formatted(secondary.key().get())));
      }
      if (key.get().limit().isPresent()) {
        return CompletableFuture.failedFuture(
            new IllegalStateException(
                "key %s is limited to updates; use a key without a limit"
                    .formatted(key.get().id())));
      }
      resolver.setTSIGKey(DnsjavaKey.of(key.get()));
    }
    Optional<String> problem = secondary.source().flatMap(SecondaryClient::sourceProblem);
    if (problem.isPresent()) {
      return CompletableFuture.failedFuture(new IllegalStateException(problem.get()));
    }
    resolver.setTimeout(TIMEOUT);
    resolver.setEDNS(-1);
    Stream.concat(secondary.source().stream(), sources.stream())
        .filter(it -> it.getClass().isInstance(secondary.address().getAddress()))
        .findFirst()
        .filter(it -> !it.isAnyLocalAddress())
        .ifPresent(resolver::setLocalAddress);
    return resolver
        .sendAsync(message)
        .thenApply(response -> {
          if (response.getRcode() != Rcode.NOERROR) {
            throw new ErrorResponse(message.getHeader().getOpcode(), response.getRcode());
          }
          return response;
        });
  }

  /// Why this machine cannot send from `source`; empty if it can. dnsjava would try a thousand
  /// ports, and then blame the ports.
  public static Optional<String> sourceProblem(InetAddress source) {
    try (DatagramSocket _ = new DatagramSocket(0, source)) {
      return Optional.empty();
    } catch (SocketException failure) {
      return Optional.of(
          "the node cannot send from the source address %s: %s"
              .formatted(HostAndPort.text(source), failure.getMessage()));
    }
  }

  /// A response whose code is not NOERROR.
  private static final class ErrorResponse extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int rcode;

    ErrorResponse(int opcode, int rcode) {
      super(Opcode.string(opcode) + " gets " + Rcode.string(rcode));
      this.rcode = rcode;
    }
  }

  static boolean isRefusal(Throwable failure) {
    return cause(failure) instanceof ErrorResponse response && response.rcode == Rcode.REFUSED;
  }

  /// A secondary answers SERVFAIL for a zone that it knows but has not copied, or that has expired.
  static boolean lacksCopy(Throwable failure) {
    return cause(failure) instanceof ErrorResponse response && response.rcode == Rcode.SERVFAIL;
  }

  static boolean isErrorResponse(Throwable failure) {
    return cause(failure) instanceof ErrorResponse;
  }

  /// Whether no response has come.
  static boolean isSilence(Throwable failure) {
    return cause(failure) instanceof IOException || cause(failure) instanceof TimeoutException;
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  static String reason(Throwable failure) {
    Throwable cause = cause(failure);
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }
}
