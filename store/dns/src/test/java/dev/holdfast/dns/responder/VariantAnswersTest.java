package dev.holdfast.dns.responder;

import static dev.holdfast.record.RecordType.A;
import static dev.holdfast.record.RecordType.CNAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.subnet.Varied;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Zones;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.CookieOption;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Clients get their variants with the scopes of RFC 7871. Each query is also sent to the compiled
/// answers, which must have the same octets.
class VariantAnswersTest {
  private static final ResponseOptions OPTIONS =
      new ResponseOptions(
          Optional.empty(),
          new ServerCookies(
              List.of(new byte[ServerCookies.SECRET_OCTETS]),
              Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)));

  private Zones zones =
      TestZones.of(
          """
          $ORIGIN example.
          $TTL 600
          @ SOA ns host 1 1 1 1 1
          @ NS ns.test.
          @ MX 10 www
          plain A 192.0.2.7
          alias CNAME www
          sub NS ns.sub
          """);
  private long draw;
  private boolean wasCompiled;
  private final RandomSource chance = bound -> draw % bound;
  private final AnswerCache cache = new AnswerCache(() -> zones, 1 << 20, new CountedZones());
  private final Responder responder =
      Responders.withoutKeys(AnswerPolicy.ALWAYS, chance, OPTIONS, RateLimit.none());
  private final CachedResponder cached =
      new CachedResponder(
          cache, Responders.unsigned(), AnswerPolicy.ALWAYS, chance, OPTIONS, RateLimit.none());

  VariantAnswersTest() {
    RecordSets www =
        Varied.set(
            A,
            "192.0.2.9",
            "10.0.5.0/24 2001:db8:5::/48 -> 192.0.2.1",
            "10.0.0.0/16 -> 192.0.2.2",
            "127.0.0.0/8 -> 192.0.2.3=1 192.0.2.4=1");
    enact("www", www);
    enact("ns.sub", www);
    enact("*.wild", www);
    enact("site", Varied.set(CNAME, "plain.example.", "10.0.0.0/8 -> www.example."));
    enact("split", Varied.set(CNAME, "plain.example.=1 www.example.=3"));
  }

  private void enact(String label, RecordSets contents) {
    zones =
        zones.with(
            TestZones.enact(
                    zones.find(DomainName.of("example.")).orElseThrow(),
                    label + ".example.",
                    contents)
                .nextVersion());
  }

  private Message ask(Message query) {
    byte[] request = query.toWire();
    byte[] expected =
        ((Reply.Message) responder.respond(zones, request, Messages.client(Transport.UDP)))
            .octets();
    byte[] response = new byte[Transport.UDP_PAYLOAD_OCTETS];
    int length = cached.respond(request, request.length, Messages.LOOPBACK, response);
    wasCompiled = length > 0;
    if (wasCompiled) {
      assertThat(Arrays.copyOf(response, length)).isEqualTo(expected);
    }
    return Messages.read(expected);
  }

  private String answer(String question, String subnet) {
    Message response = ask(Varied.query(question, subnet));
    ClientSubnetOption echo = Varied.echo(response);
    assertThat(echo.getAddress()).isEqualTo(Varied.option(subnet).getAddress());
    assertThat(echo.getSourcePrefixLength())
        .isEqualTo(Varied.option(subnet).getSourcePrefixLength());
    return (String.join(" ", Varied.values(response)) + " /" + echo.getScopePrefixLength()).strip();
  }

  @ParameterizedTest
  @CsvSource({
    "www.example. A, 10.0.5.0/24, 192.0.2.1 /24, true",
    "www.example. A, 10.0.1.0/24, 192.0.2.2 /22, true",
    "www.example. A, 10.0.0.0/16, 192.0.2.2 /22, true",
    "www.example. A, 10.1.0.0/24, 192.0.2.9 /16, true",
    "www.example. A, 2001:db8:5:100::/56, 192.0.2.1 /48, true",
    "www.example. A, 2001:db8:4::/56, 192.0.2.9 /48, true",
    "www.example. A, 0.0.0.0/0, 192.0.2.3 /0, true",
    "www.example. ANY, 10.0.5.0/24, 192.0.2.1 /24, false",
    "www.example. AAAA, 10.0.5.0/24, /0, true",
    "missing.example. A, 10.0.5.0/24, /0, true",
    "plain.example. A, 10.0.5.0/24, 192.0.2.7 /0, true",
    "any.wild.example. A, 10.0.5.0/24, 192.0.2.1 /24, false",
    "alias.example. A, 10.0.5.0/24, www.example. 192.0.2.1 /24, true",
    "site.example. A, 11.0.0.0/24, plain.example. 192.0.2.7 /8, true",
    "site.example. A, 2001:db8::/56, plain.example. 192.0.2.7 /1, true",
    "site.example. A, 10.0.5.0/24, www.example. 192.0.2.1 /24, false",
    "site.example. CNAME, 10.0.5.0/24, www.example. /8, true",
  })
  void answersWithTheVariantAndAScopeThatHidesNoOtherRule(
      String question, String subnet, String expected, boolean isCompiled) {
    assertThat(answer(question, subnet)).isEqualTo(expected);
    assertThat(answer(question, subnet)).as("from the cache").isEqualTo(expected);
    assertThat(wasCompiled).isEqualTo(isCompiled);
  }

  @Test
  void withoutTheOptionTheSenderDecidesAndNothingIsEchoed() {
    draw = 1;
    Message response = ask(Messages.edns("www.example. A", 1232));

    assertThat(Varied.values(response)).containsExactly("192.0.2.4");
    assertThat(response.getOPT().getOptions()).isEmpty();
  }

  @Test
  void echoesTheSubnetBesideACookie() {
    Message response =
        ask(
            Messages.edns(
                "www.example. A",
                1232,
                Varied.option("10.0.5.0/24"),
                new CookieOption(new byte[8])));

    assertThat(wasCompiled).isTrue();
    assertThat(response.getOPT().getOptions()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "000118",
        "000318000a0005",
        "000121000a00050000",
        "000118000a00",
        "000118000a000500",
        "000117000a0005",
        "000118180a0005",
        "000008000a"
      })
  void answersAMalformedOptionWithFormerr(String data) {
    Message response =
        ask(
            Messages.edns(
                "plain.example. A", 1232, new GenericEDNSOption(8, HexFormat.of().parseHex(data))));

    assertThat(response.getRcode()).isEqualTo(Rcode.FORMERR);
  }

  @Test
  void drawsOneTargetOfAWeightedCnameAndFollowsIt() {
    assertThat(answer("split.example. A", "10.0.5.0/24")).isEqualTo("www.example. 192.0.2.1 /24");
    draw = 3;
    assertThat(answer("split.example. A", "10.0.5.0/24")).isEqualTo("plain.example. 192.0.2.7 /0");
  }

  @Test
  void leavesVariantsOutOfAdditionalAddressesAndGivesGlueTheDefaultRule() {
    assertThat(ask(Varied.query("example. MX", "10.0.5.0/24")).getSection(Section.ADDITIONAL))
        .extracting(Record::getType)
        .containsExactly(Type.OPT);
    assertThat(
            ask(Varied.query("a.sub.example. A", "10.0.5.0/24"))
                .getSection(Section.ADDITIONAL)
                .getFirst()
                .rdataToString())
        .isEqualTo("192.0.2.9");
  }

  @Test
  void aChangeReplacesTheCompiledVariants() {
    answer("www.example. A", "10.0.5.0/24");
    answer("alias.example. A", "10.0.5.0/24");
    enact("www", Varied.set(A, "192.0.2.9", "10.0.0.0/8 -> 192.0.2.5"));

    assertThat(answer("www.example. A", "10.0.5.0/24")).isEqualTo("192.0.2.5 /8");
    assertThat(answer("alias.example. A", "10.0.5.0/24")).isEqualTo("www.example. 192.0.2.5 /8");
  }

  @Test
  void randomSubnetsDoNotGrowTheCache() {
    for (String subnet :
        new String[] {"10.0.5.0/24", "10.0.1.0/24", "127.0.0.0/24", "1.0.0.0/24"}) {
      answer("www.example. A", subnet);
    }
    long bytes = cache.heapBytes();
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      answer(
          "www.example. A",
          "%d.%d.%d.0/24".formatted(random.nextInt(256), random.nextInt(256), random.nextInt(256)));
      assertThat(wasCompiled).isTrue();
    }

    assertThat(cache.heapBytes()).isPositive().isEqualTo(bytes);
  }
}
