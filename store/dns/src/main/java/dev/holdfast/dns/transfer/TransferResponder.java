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
import dev.holdfast.dns.message.TransferMessage;
import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.ResponseSigner;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.tsig.Verification;
import dev.holdfast.dns.view.ZoneView;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Message;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/// Answers requests for zone transfers (AXFR and IXFR).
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

  /// A request for a transfer, with the identity that its client has proved.
  private record TransferRequest(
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

  /// What `request` has to wait for before it is answered, if anything.
  public Optional<CompletableFuture<Void>> precondition(byte[] request) {
    return isTransfer(request) && RequestReader.questionType(request) == AXFR
        ? Optional.of(access.beforeFullTransfer())
        : Optional.empty();
  }

  /// The reply to `request`, for which [#isTransfer] holds.
  public Reply answer(ZoneView view, byte[] request, Client client) {
    return switch (RequestReader.read(request)) {
      case Request.Ignored _, Request.CookieQuery _ -> Reply.SILENCE;
      case Request.Rejected rejected ->
          message(ResponseWriter.write(rejected, Transport.UDP_PAYLOAD_OCTETS), Optional.empty());
      case Request.Query query ->
          answer(
              view,
              new TransferRequest(request, query, client, client.caller().get(), Optional.empty()));
      case Request.Signed(Request.Query query) -> signed(view, request, query, client);
    };
  }

  private Reply signed(ZoneView view, byte[] request, Request.Query query, Client client) {
    return switch (signatures.verify(request)) {
      case Verification.Verified(_, ResponseSigner signer, var limit) when limit.isPresent() ->
          refused(
              new TransferRequest(request, query, client, Optional.empty(), Optional.of(signer)),
              Rcode.REFUSED,
              ExtendedError.PROHIBITED,
              "the key is limited to updates; use a key without a limit");
      case Verification.Verified(String caller, ResponseSigner signer, _) ->
          answer(
              view,
              new TransferRequest(
                  request, query, client, Optional.of(caller), Optional.of(signer)));
      case Verification.Rejected(ResponseSigner signer, String reason) ->
          refused(
              new TransferRequest(request, query, client, Optional.empty(), Optional.of(signer)),
              Rcode.NOTAUTH,
              ExtendedError.PROHIBITED,
              reason);
      case Verification.Malformed _, Verification.Unsigned _ ->
          refused(
              new TransferRequest(request, query, client, Optional.empty(), Optional.empty()),
              Rcode.FORMERR,
              ExtendedError.OTHER,
              "the message is malformed");
    };
  }

  private Reply answer(ZoneView view, TransferRequest transfer) {
    Zones zones = view.zones().get();
    Request.Query query = transfer.query();
    if (query.edns() instanceof Edns.Offered offered && offered.version() != 0) {
      return message(transfer, Answer.bare(Rcode.BADVERS));
    }
    Optional<Zone> zone =
        query.question().isInternet() ? zones.find(query.question().name()) : Optional.empty();
    if (zone.isEmpty()) {
      return refused(
          transfer, Rcode.NOTAUTH, ExtendedError.NOT_AUTHORITATIVE, "the zone does not exist");
    }
    if (!policy.mayAnswer()) {
      return refused(
          transfer, Rcode.SERVFAIL, ExtendedError.NOT_READY, "the node has no recent data");
    }
    return access
        .refusal(zone.get().name(), transfer.client().address(), transfer.caller())
        .map(reason -> refused(transfer, Rcode.REFUSED, ExtendedError.PROHIBITED, reason))
        .orElseGet(() -> transfer(view, zone.get(), transfer));
  }

  private Reply transfer(ZoneView view, Zone zone, TransferRequest transfer) {
    if (zone.signing().isPresent()) {
      Optional<ExtendedError> problem = signer.problem(zone).map(ExtendedError::of);
      if (problem.isPresent()) {
        return refused(transfer, Rcode.SERVFAIL, problem.get().code(), problem.get().text());
      }
      signedTransfers.makeRoom(view.store(), zone);
    }
    history.begin(zone.name());
    boolean datagram = transfer.client().transport() == Transport.UDP;
    if (transfer.query().question().type() == AXFR) {
      return datagram
          ? refused(transfer, Rcode.FORMERR, ExtendedError.OTHER, "AXFR needs TCP")
          : stream(zone, transfer, "the whole zone", whole(zone));
    }
    Optional<Serial> held = serial(transfer.request());
    if (held.isEmpty()) {
      return refused(transfer, Rcode.FORMERR, ExtendedError.OTHER, "IXFR needs the client's SOA");
    }
    if (datagram || !zone.serial().isAfter(held.get())) {
      return message(
          transfer,
          new Answer(
              Rcode.NOERROR, true, List.of(SoaSet.of(zone)), List.of(), List.of(), List.of()));
    }
    return history
        .find(zone, held.get())
        .filter(earlier -> TransferRecords.canSendChanges(earlier, zone))
        .filter(earlier ->
            earlier.names().keySet().stream()
                .noneMatch(name -> view.hidesHistory(zone.name(), name)))
        .flatMap(earlier -> changes(earlier, zone))
        .map(changes -> stream(zone, transfer, "changes since " + held.get(), changes))
        .orElseGet(() ->
            stream(
                zone,
                transfer,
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

  private Reply stream(
      Zone zone, TransferRequest transfer, String content, Iterator<OwnedSet> records) {
    LOG.info(
        "transfers {} at serial {} to {}: {}",
        zone.name(),
        zone.serial(),
        HostAndPort.text(transfer.client().address()),
        content);
    return new Reply.Stream(
        new TransferMessages(transfer.query(), records, transfer.signer()),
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

  private Reply refused(TransferRequest transfer, Rcode rcode, int reason, String text) {
    access.failed(transfer.query().question().name(), transfer.client().address(), text);
    return message(transfer, Answer.error(rcode, new ExtendedError(reason, text)));
  }

  private static Reply message(TransferRequest transfer, Answer answer) {
    Request.Query query = transfer.query();
    int limit =
        transfer.client().transport().limit(query.edns())
            - transfer.signer().map(ResponseSigner::octets).orElse(0);
    List<EdnsOption> options = answer.reason().map(EdnsOption::of).stream().toList();
    return message(
        ResponseWriter.write(query, answer, options, limit, Transport.UDP_PAYLOAD_OCTETS),
        transfer.signer());
  }

  private static Reply message(Response response, Optional<ResponseSigner> signer) {
    return new Reply.Message(
        signer.map(it -> it.sign(response.octets())).orElse(response.octets()),
        response.rcode(),
        response.truncated());
  }

  /// Builds the messages of a transfer one at a time, when they can be sent. A transfer therefore
  /// holds only one message and one version of the zone, which shares most of its memory with the
  /// current version.
  private static final class TransferMessages implements Iterator<byte[]> {

    private final Request.Query query;
    private final Iterator<OwnedSet> records;
    private final Optional<ResponseSigner> signer;
    private boolean first = true;
    private OwnedSet set;
    private int sent;

    /// @param records at least one
    TransferMessages(
        Request.Query query, Iterator<OwnedSet> records, Optional<ResponseSigner> signer) {
      this.query = query;
      this.records = records;
      this.signer = signer;
      this.set = records.next();
    }

    @Override
    public boolean hasNext() {
      return set != null;
    }

    @Override
    public byte[] next() {
      if (set == null) {
        throw new NoSuchElementException();
      }
      TransferMessage message =
          new TransferMessage(query, first, signer.map(ResponseSigner::octets).orElse(0));
      first = false;
      while (set != null) {
        sent = message.add(set, sent);
        if (sent < set.rdata().size()) {
          break;
        }
        sent = 0;
        set = records.hasNext() ? records.next() : null;
      }
      byte[] octets = message.finish();
      return signer.map(it -> it.sign(octets)).orElse(octets);
    }
  }
}
