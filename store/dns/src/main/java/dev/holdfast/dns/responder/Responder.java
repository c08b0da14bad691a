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
import dev.holdfast.dns.tsig.ResponseSigner;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.tsig.Verification;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers any request except updates and zone transfers: it parses the request, checks its TSIG
/// signature, cookies and rate limit, looks up the answer, and writes the response. Unsupported
/// requests get the responses that RFC 8906 specifies.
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
  private final TsigVerifier tsig;
  private final ResponseOptions options;
  private final RateLimit limit;
  private final SignedAnswers signed;
  private final ServerIdentity identity;

  /// For a server that hides its identity.
  public Responder(
      AnswerPolicy policy,
      TsigVerifier tsig,
      SignedAnswers signed,
      RandomSource random,
      ResponseOptions options,
      RateLimit limit) {
    this(policy, tsig, signed, random, options, limit, ServerIdentity.HIDDEN);
  }

  /// @param random selects the address of a weighted set, and the first address of any other
  public Responder(
      AnswerPolicy policy,
      TsigVerifier tsig,
      SignedAnswers signed,
      RandomSource random,
      ResponseOptions options,
      RateLimit limit,
      ServerIdentity identity) {
    this.identity = identity;
    this.policy = policy;
    this.tsig = tsig;
    this.signed = signed;
    this.draw = new WeightedDraw(random);
    this.options = options;
    this.limit = limit;
  }

  /// The reply to `request`, a whole message.
  public Reply respond(Zones zones, byte[] request, Client client) {
    return switch (RequestReader.read(request)) {
      case Request.Ignored _ -> Reply.SILENCE;
      case Request.Rejected rejected ->
          reply(ResponseWriter.write(rejected, Transport.UDP_PAYLOAD_OCTETS));
      case Request.CookieQuery query -> cookies(query, client);
      case Request.Query query -> respond(zones, query, client);
      case Request.Signed(Request.Query query) -> respondWithTsig(zones, request, query, client);
    };
  }

  /// Answers a query that only asks for a cookie. It needs no rate limit, because the response is
  /// hardly longer than the query.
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
    return switch (rateLimitAction(zones, query, cookies, client)) {
      case SEND -> send(zones, query, cookies, client);
      case TRUNCATE -> truncated(query, cookies, client);
      case DROP -> Reply.LIMITED;
    };
  }

  /// Answers a query that has passed the rate limit. Over UDP, missing DNSSEC signatures are
  /// computed on other threads, and the reply follows later. Over TCP the responses must stay in
  /// order, so the connection's thread computes them.
  private Reply send(
      Zones zones, Request.Query query, Optional<ServerCookies.Checked> cookies, Client client) {
    int limit = client.transport().limit(query.edns());
    ClientChoice choice = choice(query, client);
    Function<Answer, Reply.Message> message =
        answer -> reply(write(query, answer, cookies, choice, client, limit));
    Optional<SignedAnswers.Query> dnssecQuery = dnssecQuery(zones, query, choice);
    if (dnssecQuery.isEmpty()
        || client.transport() != Transport.UDP
        || withoutLookup(query).isPresent()) {
      return message.apply(answer(zones, query, choice));
    }
    Optional<Answer> ready = signed.cachedAnswer(dnssecQuery.get(), draw);
    if (ready.isPresent()) {
      return message.apply(ready.get());
    }
    CompletableFuture<Reply.Message> later = signed.later(dnssecQuery.get(), draw, message);
    return later.isDone() ? later.join() : new Reply.Later(later);
  }

  /// Answers a query that has a TSIG signature. The rate limit does not apply to such queries.
  private Reply respondWithTsig(Zones zones, byte[] request, Request.Query query, Client client) {
    return switch (tsig.verify(request)) {
      case Verification.Verified(String _, ResponseSigner signer, _) -> {
        int limit = client.transport().limit(query.edns()) - signer.octets();
        Optional<ServerCookies.Checked> cookies = options.cookies(query.edns(), client);
        ClientChoice choice = choice(query, client);
        yield reply(
            write(query, answer(zones, query, choice), cookies, choice, client, limit), signer);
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

  /// Applies the rate limit. It uses the unsigned answer, so that a dropped response costs no
  /// signature.
  private RateLimit.Action rateLimitAction(
      Zones zones, Request.Query query, Optional<ServerCookies.Checked> cookies, Client client) {
    return !limit.isOn()
            || client.transport() != Transport.UDP
            || cookies.filter(ServerCookies.Checked::valid).isPresent()
        ? RateLimit.Action.SEND
        : limit.check(
            client.address().getAddress(),
            RateLimit.group(
                zones,
                query.question().name(),
                withoutLookup(query)
                    .orElseGet(() -> unsigned(zones, query, RecordSet::flattened))));
  }

  private Reply truncated(
      Request.Query query, Optional<ServerCookies.Checked> cookies, Client client) {
    Rcode rcode = RateLimit.truncatedCode(cookies.isPresent());
    int limit = client.transport().limit(query.edns());
    byte[] octets =
        write(query, Answer.bare(rcode), cookies, choice(query, client), client, limit).octets();
    if (rcode == Rcode.NOERROR) {
      // Set the TC flag.
      octets[2] |= 2;
    }
    return new Reply.Message(octets, rcode, false);
  }

  private ClientChoice choice(Request.Query query, Client client) {
    return new ClientChoice(query.edns(), client, options, draw);
  }

  private Response write(
      Request.Query query,
      Answer answer,
      Optional<ServerCookies.Checked> cookies,
      ClientChoice choice,
      Client client,
      int limit) {
    return ResponseWriter.write(
        query,
        Rotation.rotated(answer, draw.random()),
        options.of(query.edns(), answer, cookies, choice.echo(), client.transport()),
        limit,
        Transport.UDP_PAYLOAD_OCTETS);
  }

  private Answer answer(Zones zones, Request.Query query, ClientChoice choice) {
    return withoutLookup(query)
        .or(() ->
            dnssecQuery(zones, query, choice).map(dnssecQuery -> signed.answer(dnssecQuery, draw)))
        .orElseGet(() -> draw.from(unsigned(zones, query, choice)));
  }

  /// Returns the answer that needs no zone, which is an error or the server's identity. It is empty
  /// for any other query.
  private Optional<Answer> withoutLookup(Request.Query query) {
    if (query.edns() instanceof Edns.Offered offered && offered.version() != EDNS_VERSION) {
      return Optional.of(Answer.bare(Rcode.BADVERS));
    }
    Question question = query.question();
    if (question.type() == 0) {
      return Optional.of(Answer.bare(Rcode.FORMERR));
    }
    if (!question.isInternet()) {
      return Optional.of(identity.answer(question));
    }
    if (question.type() == Lookup.NXNAME.code()) {
      return Optional.of(NO_RECORD_TYPE);
    }
    if (isTransfer(question.type())) {
      return Optional.of(NO_TRANSFER);
    }
    return policy.mayAnswer() ? Optional.empty() : Optional.of(NOT_READY);
  }

  private static Answer unsigned(
      Zones zones, Request.Query query, UnaryOperator<RecordSet> choice) {
    return Lookup.answer(
        zones, query.question().name(), new RecordType(query.question().type()), choice);
  }

  /// Returns the query for [SignedAnswers], or empty if it lacks the DO bit or has the invalid type
  /// 0.
  private static Optional<SignedAnswers.Query> dnssecQuery(
      Zones zones, Request.Query query, ClientChoice choice) {
    Question question = query.question();
    return query.edns() instanceof Edns.Offered offered && offered.dnssecOk() && question.type() > 0
        ? Optional.of(
            new SignedAnswers.Query(
                zones,
                question.name(),
                new RecordType(question.type()),
                offered.compactOk(),
                choice))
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
