package dev.holdfast.dns.transfer;

import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.ExtendedError;
import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.lookup.SoaSet;
import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.EdnsOption;
import dev.holdfast.dns.message.Request;
import dev.holdfast.dns.message.RequestReader;
import dev.holdfast.dns.message.Response;
import dev.holdfast.dns.message.ResponseWriter;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.ResponseSigner;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.tsig.Verification;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Message;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/// Answers requests for zone transfers.
public final class TransferResponder {

  private static final Logger LOG = LoggerFactory.getLogger(TransferResponder.class);
  private static final int IXFR = 251;
  private static final int AXFR = 252;

  /// The bits for a response and for the opcode, all clear in a query.
  private static final int NOT_A_QUERY = 0xf8;

  private final TsigVerifier signatures;
  private final AnswerPolicy policy;
  private final TransferAccess access;
  private final ZoneHistory history;
  private final Signer signer;
  private final SignedTransfers signedTransfers;

  public TransferResponder(
      TsigVerifier signatures,
      AnswerPolicy policy,
      TransferAccess access,
      ZoneHistory history,
      Signer signer) {
    this.signatures = signatures;
    this.policy = policy;
    this.access = access;
    this.history = history;
    this.signer = signer;
    this.signedTransfers = new SignedTransfers(signer);
  }

  /// A request of a client, with what it has proved.
  private record Asked(
      byte[] request,
      Request.Query query,
      Client client,
      Optional<String> caller,
      Optional<ResponseSigner> signer) {}

  /// Whether `message` is a query for a transfer.
  public static boolean isTransfer(byte[] message) {
    if (message.length < 12 || (message[2] & NOT_A_QUERY) != 0) {
      return false;
    }
    int type = RequestReader.questionType(message);
    return type == AXFR || type == IXFR;
  }

  /// The reply to `request`, for which [#isTransfer] holds.
  public Reply answer(Zones zones, byte[] request, Client client) {
    return switch (RequestReader.read(request)) {
      case Request.Noise _, Request.CookieQuery _ -> Reply.SILENCE;
      case Request.Rejected rejected ->
          message(ResponseWriter.write(rejected, Transport.UDP_PAYLOAD_OCTETS), Optional.empty());
      case Request.Query query ->
          answer(zones, new Asked(request, query, client, client.caller().get(), Optional.empty()));
      case Request.Signed(Request.Query query) -> signed(zones, request, query, client);
    };
  }

  private Reply signed(Zones zones, byte[] request, Request.Query query, Client client) {
    return switch (signatures.verify(request)) {
      case Verification.Verified(String caller, ResponseSigner signer) ->
          answer(
              zones, new Asked(request, query, client, Optional.of(caller), Optional.of(signer)));
      case Verification.Rejected(ResponseSigner signer, String reason) ->
          refused(
              new Asked(request, query, client, Optional.empty(), Optional.of(signer)),
              Rcode.NOTAUTH,
              ExtendedError.PROHIBITED,
              reason);
      case Verification.Malformed _, Verification.Unsigned _ ->
          refused(
              new Asked(request, query, client, Optional.empty(), Optional.empty()),
              Rcode.FORMERR,
              ExtendedError.OTHER,
              "the message is malformed");
    };
  }

  private Reply answer(Zones zones, Asked asked) {
    Request.Query query = asked.query();
    if (query.edns() instanceof Edns.Offered offered && offered.version() != 0) {
      return message(asked, Answer.bare(Rcode.BADVERS));
    }
    Optional<Zone> zone =
        query.question().isInternet() ? zones.find(query.question().name()) : Optional.empty();
    if (zone.isEmpty()) {
      return refused(
          asked, Rcode.NOTAUTH, ExtendedError.NOT_AUTHORITATIVE, "the zone does not exist");
    }
    if (!policy.mayAnswer()) {
      return refused(asked, Rcode.SERVFAIL, ExtendedError.NOT_READY, "the node has no recent data");
    }
    return access
        .refusal(zone.get().name(), asked.client().address(), asked.caller())
        .map(reason -> refused(asked, Rcode.REFUSED, ExtendedError.PROHIBITED, reason))
        .orElseGet(() -> transfer(zones, zone.get(), asked));
  }

  private Reply transfer(Zones zones, Zone zone, Asked asked) {
    if (zone.signing().isPresent()) {
      Optional<ExtendedError> problem = signer.problem(zone).map(ExtendedError::of);
      if (problem.isPresent()) {
        return refused(asked, Rcode.SERVFAIL, problem.get().code(), problem.get().text());
      }
      signedTransfers.makeRoom(zones, zone);
    }
    history.begin(zone.name());
    boolean datagram = asked.client().transport() == Transport.UDP;
    if (asked.query().question().type() == AXFR) {
      return datagram
          ? refused(asked, Rcode.FORMERR, ExtendedError.OTHER, "AXFR needs TCP")
          : stream(zone, asked, "the whole zone", whole(zone));
    }
    Optional<Serial> held = serial(asked.request());
    if (held.isEmpty()) {
      return refused(asked, Rcode.FORMERR, ExtendedError.OTHER, "IXFR needs the client's SOA");
    }
    if (datagram || !zone.serial().isAfter(held.get())) {
      return message(
          asked,
          new Answer(
              Rcode.NOERROR, true, List.of(SoaSet.of(zone)), List.of(), List.of(), List.of()));
    }
    return history
        .find(zone, held.get())
        .filter(earlier -> TransferRecords.canSendChanges(earlier, zone))
        .flatMap(earlier -> changes(earlier, zone))
        .map(changes -> stream(zone, asked, "changes since " + held.get(), changes))
        .orElseGet(() ->
            stream(
                zone,
                asked,
                "the whole zone in place of changes since " + held.get(),
                whole(zone)));
  }

  private Iterator<OwnedSet> whole(Zone zone) {
    return zone.signing().isPresent() ? signedTransfers.whole(zone) : new ZoneRecords(zone);
  }

  private Optional<Iterator<OwnedSet>> changes(ZoneHistory.Earlier earlier, Zone zone) {
    return zone.signing().isEmpty()
        ? Optional.of(TransferRecords.changes(earlier, zone).iterator())
        : Optional.of(earlier.zone(zone))
            .filter(then -> signedTransfers.canSendChanges(then, zone))
            .map(then -> signedTransfers.changes(then, zone));
  }

  private Reply stream(Zone zone, Asked asked, String content, Iterator<OwnedSet> records) {
    LOG.info(
        "transfers {} at serial {} to {}: {}",
        zone.name(),
        zone.serial(),
        HostAndPort.text(asked.client().address()),
        content);
    return new Reply.Stream(
        new TransferMessages(asked.query(), records, asked.signer()),
        zone.signing().map(_ -> signer.threads()));
  }

  /// The serial of the version that the client has.
  private static Optional<Serial> serial(byte[] request) {
    try {
      return new Message(request)
          .getSection(Section.AUTHORITY).stream()
              .filter(SOARecord.class::isInstance)
              .map(soa -> Serial.of(((SOARecord) soa).getSerial()))
              .findFirst();
    } catch (IOException | RuntimeException _) {
      return Optional.empty();
    }
  }

  private Reply refused(Asked asked, Rcode rcode, int reason, String text) {
    access.failed(asked.query().question().name(), asked.client().address(), text);
    return message(asked, Answer.error(rcode, new ExtendedError(reason, text)));
  }

  private static Reply message(Asked asked, Answer answer) {
    Request.Query query = asked.query();
    int limit =
        asked.client().transport().limit(query.edns())
            - asked.signer().map(ResponseSigner::octets).orElse(0);
    List<EdnsOption> options = answer.reason().map(EdnsOption::of).stream().toList();
    return message(
        ResponseWriter.write(query, answer, options, limit, Transport.UDP_PAYLOAD_OCTETS),
        asked.signer());
  }

  private static Reply message(Response response, Optional<ResponseSigner> signer) {
    return new Reply.Message(
        signer.map(it -> it.sign(response.octets())).orElse(response.octets()),
        response.rcode(),
        response.truncated());
  }
}
