package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.ExtendedError;
import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.EdnsOption;
import dev.holdfast.dns.message.Question;
import dev.holdfast.dns.message.Request;
import dev.holdfast.dns.message.RequestReader;
import dev.holdfast.dns.message.Response;
import dev.holdfast.dns.message.ResponseWriter;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.tsig.ResponseSigner;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.tsig.Verification;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers requests. Requests it does not support get the responses of RFC 8906.
public final class Responder {

  private static final Logger LOG = LoggerFactory.getLogger(Responder.class);
  private static final int EDNS_VERSION = 0;
  private static final Answer NO_TRANSFER =
      Answer.error(Rcode.REFUSED, new ExtendedError(ExtendedError.PROHIBITED, "no zone transfers"));
  private static final Answer NOT_READY =
      Answer.error(
          Rcode.SERVFAIL,
          new ExtendedError(ExtendedError.NOT_READY, "the node has no recent data"));
  private static final Answer NO_RECORD_TYPE =
      Answer.error(Rcode.FORMERR, new ExtendedError(ExtendedError.INVALID_QUERY_TYPE, ""));

  private static final int TYPE_IXFR = 251;
  private static final int TYPE_AXFR = 252;

  private final AnswerPolicy policy;
  private final WeightedDraw draw;
  private final TsigVerifier signatures;
  private final ResponseOptions options;
  private final RateLimit limit;
  private final SignedAnswers signed;

  /// A responder that knows no keys and sends no options of its own.
  public Responder(AnswerPolicy policy) {
    this(policy, RandomSource.RANDOM, ResponseOptions.standard(), RateLimit.none());
  }

  Responder(AnswerPolicy policy, RandomSource chance, ResponseOptions options, RateLimit limit) {
    this(
        policy,
        new TsigVerifier(TsigKeys.NONE),
        new SignedAnswers(Signer.withoutSecret()),
        chance,
        options,
        limit);
  }

  /// @param chance selects the address of a weighted set
  public Responder(
      AnswerPolicy policy,
      TsigVerifier signatures,
      SignedAnswers signed,
      RandomSource chance,
      ResponseOptions options,
      RateLimit limit) {
    this.policy = policy;
    this.signatures = signatures;
    this.signed = signed;
    this.draw = new WeightedDraw(chance);
    this.options = options;
    this.limit = limit;
  }

  /// The reply to `request`, a whole message.
  public Reply respond(Zones zones, byte[] request, Client client) {
    return switch (RequestReader.read(request)) {
      case Request.Noise _ -> Reply.SILENCE;
      case Request.Rejected rejected ->
          reply(ResponseWriter.write(rejected, Transport.UDP_PAYLOAD_OCTETS));
      case Request.CookieQuery query -> cookies(query, client);
      case Request.Query query -> respond(zones, query, client);
      case Request.Signed(Request.Query query) -> signed(zones, request, query, client);
    };
  }

  /// The response is hardly longer than the query, and has no rate limit.
  private Reply cookies(Request.CookieQuery query, Client client) {
    ServerCookies.Checked cookies = options.cookies(query.edns(), client).orElseThrow();
    return reply(
        ResponseWriter.write(
            query,
            cookies.valid() || !query.hasServerCookie() ? Rcode.NOERROR : Rcode.BADCOOKIE,
            List.of(new EdnsOption(EdnsOption.COOKIE, cookies.cookies())),
            Transport.UDP_PAYLOAD_OCTETS));
  }

  private Reply respond(Zones zones, Request.Query query, Client client) {
    Optional<ServerCookies.Checked> cookies = options.cookies(query.edns(), client);
    return switch (verdict(zones, query, cookies, client)) {
      case SEND -> send(zones, query, cookies, client);
      case TRUNCATE -> truncated(query, cookies, client);
      case DROP -> Reply.LIMITED;
    };
  }

  /// Over TCP responses stay in order, so signatures are computed on the connection's thread.
  private Reply send(
      Zones zones, Request.Query query, Optional<ServerCookies.Checked> cookies, Client client) {
    int limit = client.transport().limit(query.edns());
    Function<Answer, Reply.Message> message =
        answer -> reply(write(query, answer, cookies, client, limit));
    Optional<SignedAnswers.Query> asked = forSignatures(zones, query);
    if (asked.isEmpty() || client.transport() != Transport.UDP || error(query).isPresent()) {
      return message.apply(answer(zones, query));
    }
    Optional<Answer> ready = signed.keptAnswer(asked.get(), draw);
    return ready.isPresent()
        ? message.apply(ready.get())
        : signed
            .later(() -> message.apply(signed.answer(asked.get(), draw)))
            .<Reply>map(Reply.Later::new)
            .orElseGet(() -> message.apply(SignedAnswers.BUSY));
  }

  /// Verified callers have no rate limit.
  private Reply signed(Zones zones, byte[] request, Request.Query query, Client client) {
    return switch (signatures.verify(request)) {
      case Verification.Verified(String _, ResponseSigner signer) -> {
        int limit = client.transport().limit(query.edns()) - signer.octets();
        Optional<ServerCookies.Checked> cookies = options.cookies(query.edns(), client);
        yield reply(write(query, answer(zones, query), cookies, client, limit), signer);
      }
      case Verification.Rejected(ResponseSigner signer, String reason) -> {
        LOG.debug("refused a signed query for {}: {}", query.question().name(), reason);
        yield reply(rejection(query, Rcode.NOTAUTH), signer);
      }
      case Verification.Malformed _, Verification.Unsigned _ ->
          reply(rejection(query, Rcode.FORMERR));
    };
  }

  private static Response rejection(Request.Query query, Rcode rcode) {
    return ResponseWriter.write(
        new Request.Rejected(query.header(), rcode, Optional.of(query.question()), query.edns()),
        Transport.UDP_PAYLOAD_OCTETS);
  }

  /// Judges the answer without signatures, so that a limited query costs none.
  private RateLimit.Verdict verdict(
      Zones zones, Request.Query query, Optional<ServerCookies.Checked> cookies, Client client) {
    return !limit.isOn()
            || client.transport() != Transport.UDP
            || cookies.filter(ServerCookies.Checked::valid).isPresent()
        ? RateLimit.Verdict.SEND
        : limit.check(
            client.address().getAddress(),
            RateLimit.group(
                zones,
                query.question().name(),
                error(query).orElseGet(() -> unsigned(zones, query))));
  }

  private Reply truncated(
      Request.Query query, Optional<ServerCookies.Checked> cookies, Client client) {
    Rcode rcode = RateLimit.truncatedCode(cookies.isPresent());
    int limit = client.transport().limit(query.edns());
    byte[] octets = write(query, Answer.bare(rcode), cookies, client, limit).octets();
    if (rcode == Rcode.NOERROR) {
      octets[2] |= 2;
    }
    return new Reply.Message(octets, rcode, false);
  }

  private Response write(
      Request.Query query,
      Answer answer,
      Optional<ServerCookies.Checked> cookies,
      Client client,
      int limit) {
    return ResponseWriter.write(
        query,
        answer,
        options.of(query.edns(), answer, cookies, client.transport()),
        limit,
        Transport.UDP_PAYLOAD_OCTETS);
  }

  private Answer answer(Zones zones, Request.Query query) {
    return error(query)
        .or(() -> forSignatures(zones, query).map(asked -> signed.answer(asked, draw)))
        .orElseGet(() -> draw.from(unsigned(zones, query)));
  }

  /// The answer to a query that is not looked up.
  private Optional<Answer> error(Request.Query query) {
    if (query.edns() instanceof Edns.Offered offered && offered.version() != EDNS_VERSION) {
      return Optional.of(Answer.bare(Rcode.BADVERS));
    }
    Question question = query.question();
    if (question.type() == 0) {
      return Optional.of(Answer.bare(Rcode.FORMERR));
    }
    if (!question.isInternet()) {
      return Optional.of(Answer.bare(Rcode.REFUSED));
    }
    if (question.type() == Lookup.NXNAME.code()) {
      return Optional.of(NO_RECORD_TYPE);
    }
    if (isTransfer(question.type())) {
      return Optional.of(NO_TRANSFER);
    }
    return policy.mayAnswer() ? Optional.empty() : Optional.of(NOT_READY);
  }

  private static Answer unsigned(Zones zones, Request.Query query) {
    return Lookup.answer(zones, query.question().name(), new RecordType(query.question().type()));
  }

  /// Empty unless the client wants signatures, and asks for some type.
  private static Optional<SignedAnswers.Query> forSignatures(Zones zones, Request.Query query) {
    Question question = query.question();
    return query.edns() instanceof Edns.Offered offered && offered.dnssecOk() && question.type() > 0
        ? Optional.of(
            new SignedAnswers.Query(
                zones, question.name(), new RecordType(question.type()), offered.compactOk()))
        : Optional.empty();
  }

  private static boolean isTransfer(int type) {
    return type == TYPE_AXFR || type == TYPE_IXFR;
  }

  private static Reply.Message reply(Response response) {
    return new Reply.Message(response.octets(), response.rcode(), response.truncated());
  }

  private static Reply reply(Response response, ResponseSigner signer) {
    return new Reply.Message(
        signer.sign(response.octets()), response.rcode(), response.truncated());
  }
}
