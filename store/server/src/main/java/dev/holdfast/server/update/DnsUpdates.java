package dev.holdfast.server.update;

import dev.holdfast.access.KeyLimit;
import dev.holdfast.contract.CallMetadata;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.contract.LogLimit;
import dev.holdfast.dns.lookup.ExtendedError;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.Request;
import dev.holdfast.dns.message.RequestReader;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.tsig.ResponseSigner;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.tsig.Verification;
import dev.holdfast.dns.update.UpdateHandler;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedErrorCodeOption;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Section;

/// Answers DNS updates. It verifies the signature, queues the update in the name of the key's
/// owner, and signs the response.
public final class DnsUpdates implements UpdateHandler {

  private static final Logger log = LoggerFactory.getLogger(DnsUpdates.class);

  /// An estimate of the memory for a queued update, without its octets and records.
  private static final int BYTES_PER_UPDATE = 2048;

  /// A compressed name takes two octets of a message, but is stored in full.
  private static final int BYTES_PER_RECORD = 768;

  private static final int ID_OCTETS = 20;

  /// The octets of a message's ID, its first field.
  private static final int ID_LENGTH = 2;

  private static final String UNKNOWN = "an unknown caller";

  private final TsigVerifier signatures;
  private final Predicate<Client> trusted;
  private final Supplier<PrivateZones> privateZones;
  private final UpdateTransaction transaction;
  private final UpdateQueue queue;
  private final UpdateRefusals refusals;
  private final LogLimit lines = LogLimit.perSecond(System::nanoTime);

  /// @param trusted which clients need no signature
  public DnsUpdates(
      TsigVerifier signatures,
      Predicate<Client> trusted,
      Supplier<PrivateZones> privateZones,
      UpdateTransaction transaction,
      UpdateQueue queue,
      UpdateRefusals refusals) {
    this.signatures = signatures;
    this.trusted = trusted;
    this.privateZones = privateZones;
    this.transaction = transaction;
    this.queue = queue;
    this.refusals = refusals;
  }

  /// An update with its sender, as far as that could be identified.
  ///
  /// @param signature signs the response
  private record Received(
      Message message, Client client, String caller, UnaryOperator<byte[]> signature) {}

  /// Verifies the signature on the calling thread. Under overload, messages therefore wait in the
  /// socket and not in memory.
  @Override
  public CompletableFuture<Reply.Message> answer(byte[] request, Client client) {
    return switch (signatures.verify(request)) {
      case Verification.Malformed _ -> {
        log(client, UNKNOWN, new UpdateOutcome(Rcode.FORMERR, "the message is malformed"));
        yield CompletableFuture.completedFuture(
            new Reply.Message(UpdateResponse.malformed(request), Rcode.FORMERR, false));
      }
      case Verification.Unsigned _ -> {
        Received update =
            new Received(read(request), client, CallMetadata.ANONYMOUS, UnaryOperator.identity());
        yield trusted.test(client)
            ? carryOut(update, "dns-" + UUID.randomUUID(), Optional.empty())
            : completed(
                update, UpdateOutcome.refused("updates need a TSIG key; see 'holdfast access'"));
      }
      case Verification.Rejected(ResponseSigner signer, String reason) ->
          completed(
              new Received(read(request), client, UNKNOWN, signer::sign),
              new UpdateOutcome(Rcode.NOTAUTH, reason));
      case Verification.Verified(String caller, ResponseSigner signer, var limit) ->
          carryOut(new Received(read(request), client, caller, signer::sign), id(request), limit);
    };
  }

  private CompletableFuture<Reply.Message> completed(Received update, UpdateOutcome outcome) {
    return CompletableFuture.completedFuture(reply(update, outcome));
  }

  private Reply.Message reply(Received update, UpdateOutcome outcome) {
    log(update.client(), update.caller(), outcome);
    byte[] response = UpdateResponse.write(update.message(), outcome);
    return new Reply.Message(update.signature().apply(response), outcome.rcode(), false);
  }

  /// Derives the request id from a signed message, so that only a repetition of the message gets
  /// the same id. The message's own ID field is left out, because forwarders change it.
  private static String id(byte[] signed) {
    MessageDigest sum = Digest.sha256();
    sum.update(signed, ID_LENGTH, signed.length - ID_LENGTH);
    byte[] hash = sum.digest();
    return "dns-" + HexFormat.of().formatHex(hash, 0, ID_OCTETS);
  }

  private CompletableFuture<Reply.Message> carryOut(
      Received update, String id, Optional<KeyLimit> limit) {
    UpdateTransaction.Order order =
        transaction.order(
            update.message(),
            update.caller(),
            limit,
            id,
            "DNS UPDATE from " + HostAndPort.text(update.client().address()),
            firstName(update, Section.ZONE)
                .filter(zone -> privateZones.get().hides(zone, update.client().address()))
                .isPresent());
    UpdateQueue.Job job =
        new UpdateQueue.Job(
            id,
            update.caller(),
            transaction.names(order),
            bytes(update.message()),
            decided -> counted(update, outcome(order, decided)));
    return queue
        .add(job)
        .map(later -> later.thenApply(outcome -> reply(update, outcome)))
        .orElseGet(() -> CompletableFuture.failedFuture(new CancellationException()));
  }

  /// The octets count twice, because the message is kept both as it came and in its parsed form.
  private static int bytes(Message update) {
    int records =
        IntStream.rangeClosed(Section.ZONE, Section.ADDITIONAL)
            .map(update.getHeader()::getCount)
            .sum();
    return BYTES_PER_UPDATE + BYTES_PER_RECORD * records + 2 * update.numBytes();
  }

  private UpdateOutcome outcome(UpdateTransaction.Order order, Runnable decided) {
    try {
      return transaction.carryOut(order, decided);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return UpdateOutcome.unknown("the node is shutting down");
    } catch (RuntimeException bug) {
      log.error("failed to carry out a DNS UPDATE", bug);
      return UpdateOutcome.BROKEN;
    }
  }

  /// Counts a refusal for the status. Only identified callers get here, because anybody could
  /// otherwise raise an alert.
  private UpdateOutcome counted(Received update, UpdateOutcome outcome) {
    if (outcome.isRefusal()) {
      DomainName zone = firstName(update, Section.ZONE).orElse(DomainName.ROOT);
      refusals.add(update.caller(), zone, firstName(update, Section.UPDATE).orElse(zone), outcome);
    }
    return outcome;
  }

  private static Optional<DomainName> firstName(Received update, int section) {
    return update.message().getSection(section).stream()
        .findFirst()
        .map(record -> DnsjavaRecords.name(record.getName()));
  }

  private static Message read(byte[] request) {
    try {
      return new Message(request);
    } catch (IOException impossible) {
      // The signature was read from the same octets.
      throw new UncheckedIOException(impossible);
    }
  }

  private void log(Client client, String caller, UpdateOutcome outcome) {
    if (outcome.isNotable()) {
      lines.log(leftOut ->
          log.info(
              "DNS UPDATE by {} at {}: {}, {}{}",
              caller,
              HostAndPort.text(client.address()),
              outcome.rcode(),
              outcome.reason(),
              leftOut));
    }
  }

  /// Writes responses to updates, without their signatures.
  private static final class UpdateResponse {

    private static final int OTHER = 0;

    /// A reason of this length fits into the usual payload beside the longest names and signature.
    private static final int LONG_REASON = 550;

    private static final int SHORT_REASON = 200;

    private UpdateResponse() {}

    /// The response to a message that cannot be read. It has an OPT record if the message has one,
    /// because the client would otherwise conclude that this server lacks EDNS.
    static byte[] malformed(byte[] request) {
      Message response = header((request[0] & 0xff) << 8 | request[1] & 0xff, Rcode.FORMERR);
      if (RequestReader.read(request) instanceof Request.Rejected read
          && read.edns() instanceof Edns.Offered) {
        response.addRecord(new OPTRecord(Transport.UDP_PAYLOAD_OCTETS, 0, 0), Section.ADDITIONAL);
      }
      return response.toWire();
    }

    /// Clients with EDNS get the reason as an Extended DNS Error (RFC 8914).
    static byte[] write(Message request, UpdateOutcome outcome) {
      Message response = header(request.getHeader().getID(), outcome.rcode());
      if (request.getSection(Section.ZONE).size() == 1) {
        response.addRecord(request.getQuestion(), Section.ZONE);
      }
      if (request.getOPT() != null) {
        response.addRecord(
            new OPTRecord(Transport.UDP_PAYLOAD_OCTETS, 0, 0, 0, reason(outcome, request.getOPT())),
            Section.ADDITIONAL);
      }
      return response.toWire();
    }

    private static Message header(int id, Rcode rcode) {
      Message response = new Message(id);
      response.getHeader().setOpcode(Opcode.UPDATE);
      response.getHeader().setFlag(Flags.QR);
      response.getHeader().setRcode(rcode.code());
      return response;
    }

    private static List<EDNSOption> reason(UpdateOutcome outcome, OPTRecord offered) {
      int limit =
          offered.getPayloadSize() >= Transport.UDP_PAYLOAD_OCTETS ? LONG_REASON : SHORT_REASON;
      String text = outcome.reason();
      int code =
          switch (outcome.rcode()) {
            case REFUSED -> ExtendedError.PROHIBITED;
            case NOTAUTH -> ExtendedError.NOT_AUTHORITATIVE;
            case SERVFAIL -> ExtendedError.NOT_READY;
            default -> OTHER;
          };
      return text.isEmpty()
          ? List.of()
          : List.of(
              new ExtendedErrorCodeOption(code, text.substring(0, Math.min(text.length(), limit))));
    }
  }
}
