package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.subnet.ClientSubnet;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.InternalNetworks;
import dev.holdfast.dns.subnet.VariantSelector;
import java.util.function.Supplier;

/// The fast path for UDP. It answers a [FastPathQuery] by copying a [CompiledAnswer], and sends
/// exactly the octets that a [Responder] would send. It leaves all other queries to the responder.
///
/// Each thread has its own instance, and all instances share one [AnswerCache].
public final class CachedResponder {

  /// Returned for a response that a [RateLimit] does not allow.
  public static final int LIMITED = -1;

  private static final byte[] NO_COOKIES = {};

  private final AnswerCache cache;
  private final SignedAnswers signed;
  private final AnswerCompiler compiler;
  private final AnswerPolicy policy;
  private final WeightedDraw draw;
  private final ServerCookies cookies;
  private final RateLimit limit;
  private final Supplier<GeoIpTable> geoIp;
  private final Supplier<InternalNetworks> internal;
  private final FastPathQuery query = new FastPathQuery();
  private Rcode rcode = Rcode.NOERROR;
  private int scopeBits;
  private int zoneNumber;

  public CachedResponder(
      AnswerCache cache,
      SignedAnswers signed,
      AnswerPolicy policy,
      RandomSource random,
      ResponseOptions options,
      RateLimit limit) {
    this.cache = cache;
    this.signed = signed;
    this.compiler = new AnswerCompiler(cache, signed, limit);
    this.policy = policy;
    this.draw = new WeightedDraw(random);
    this.cookies = options.cookies();
    this.limit = limit;
    this.geoIp = options.geoIp();
    this.internal = options.internalNetworks();
  }

  /// Writes the response to the first `length` octets of `request`, and returns its length. Returns
  /// 0 if a [Responder] must answer, and [#LIMITED] if the rate limit drops the response.
  ///
  /// @param sender the client's address in 4 or 16 octets
  /// @param response has room for [Transport#UDP_PAYLOAD_OCTETS]
  public int respond(byte[] request, int length, byte[] sender, byte[] response) {
    if (!query.read(request, length) || !policy.mayAnswer()) {
      return 0;
    }
    AnswerCache.Version version = cache.current();
    CompiledAnswer answer =
        version.answers().find(query.question(), query.questionOctets(), query.hash());
    if (answer == null || !answer.zone().isCurrent()) {
      answer = compiler.compile(version, query);
    }
    scopeBits = 0;
    if (answer != null && answer.variants().isPresent()) {
      answer = variant(version, answer, request, sender);
    }
    if (answer == null || !answer.fits(query) || (answer.signed() && !signed.mayUseCompiled())) {
      return 0;
    }
    rcode = answer.rcode();
    zoneNumber = answer.zoneNumber();
    if (!query.hasCookies() && !limit.isOn()) {
      return finish(request, answer.write(request, query, draw, response), NO_COOKIES, response);
    }
    return respondWithinLimit(answer, request, sender, response);
  }

  /// The answer for this client among the variants of `all`, or null if it cannot be compiled.
  private CompiledAnswer variant(
      AnswerCache.Version version, CompiledAnswer all, byte[] request, byte[] sender) {
    CompiledVariants variants = all.variants().orElseThrow();
    boolean hasSubnet = query.hasSubnet(request);
    VariantSelector.Choice choice =
        hasSubnet
            ? variants.selector().choose(query.subnet(request), sender, internal.get(), geoIp.get())
            : variants.selector().choose(ClientSubnet.ofSender(sender), sender, geoIp.get());
    scopeBits = hasSubnet ? choice.scopeBits() : 0;
    CompiledAnswer answer = variants.find(choice.variant());
    return answer != null ? answer : compiler.compileVariant(version, query, all, choice.variant());
  }

  private int respondWithinLimit(
      CompiledAnswer answer, byte[] request, byte[] sender, byte[] response) {
    byte[] responseCookies = NO_COOKIES;
    boolean valid = false;
    if (query.hasCookies()) {
      ServerCookies.Checked checked = cookies.check(query.cookies(request), sender);
      responseCookies = checked.cookies();
      valid = checked.valid();
    }
    return switch (valid ? RateLimit.Action.SEND : limit.check(sender, answer.group())) {
      case SEND ->
          finish(request, answer.write(request, query, draw, response), responseCookies, response);
      case TRUNCATE -> {
        rcode = RateLimit.truncatedCode(query.hasCookies());
        scopeBits = 0;
        yield finish(
            request, query.writeTruncated(request, rcode, response), responseCookies, response);
      }
      case DROP -> LIMITED;
    };
  }

  /// Appends an OPT record if the query has one.
  private int finish(byte[] request, int length, byte[] responseCookies, byte[] response) {
    if (!query.edns()) {
      return length;
    }
    int end = OptRecord.append(response, length, rcode, query, responseCookies);
    return query.echoSubnet(request, scopeBits, response, end);
  }

  AnswerCache cache() {
    return cache;
  }

  /// The code of the last response.
  public Rcode rcode() {
    return rcode;
  }

  /// The zone of the last response, as [CountedZones] numbers it.
  public int zoneNumber() {
    return zoneNumber;
  }

  /// The type that the last query asked for.
  public int type() {
    return query.type();
  }
}
