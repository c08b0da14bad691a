package dev.holdfast.wanted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import dev.holdfast.wanted.ProbeOptions.CheckAddress;
import dev.holdfast.wanted.ProbeOptions.Header;
import dev.holdfast.wanted.ProbeOptions.StatusRange;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Goal: keys are built and split exactly as in all releases, because they are stored.
class CheckKeyTest {

  private static final InetAddress V4 = InetAddress.ofLiteral("192.0.2.1");
  private static final DomainName CDN = DomainName.of("cdn.example.");

  /// How release 0.4.0 finds the schedule in a key.
  private static final Pattern RELEASED_SCHEDULE =
      Pattern.compile(", (every \\d+ ms, )?rise \\d+, fall \\d+(?=$|, capacity at port )");

  @Test
  void eachProtocolHasItsReleasedKey() {
    assertKey(at(Protocol.TCP), "TCP 192.0.2.1 port 80");
    assertKey(at(Protocol.HTTP), "HTTP 192.0.2.1 port 80, www/up");
    assertKey(at(Protocol.HTTPS), "HTTPS 192.0.2.1 port 80, www/up");
    assertKey(at(Protocol.GRPC), "GRPC 192.0.2.1 port 80, www, service '/up'");
    assertKey(at(Protocol.GRPCS), "GRPCS 192.0.2.1 port 80, www, service '/up'");
    assertKey(at(Protocol.DNS), "DNS 192.0.2.1 port 80");
  }

  @Test
  void eachKindOfTargetHasItsReleasedKey() {
    Options http = new Options(Protocol.HTTP, 80, "www", "/up");

    assertKey(
        new HealthCheck(InetAddress.ofLiteral("2001:db8::1"), http),
        "HTTP 2001:db8:0:0:0:0:0:1 port 80, www/up");
    assertKey(http.at(CDN), "HTTP cdn.example. port 80, www/up");
    assertKey(
        new HealthCheck(new HealthCheck.Target.Lookup(CDN, RecordType.AAAA), Options.OF_LOOKUPS),
        "lookup of cdn.example. AAAA");
  }

  @Test
  void theScheduleAndTheCapacityFollowTheProbe() {
    Schedule counts = new Schedule(Optional.empty(), 2, 10);
    Schedule timed = new Schedule(Optional.of(Duration.ofSeconds(2)), 5, 3);
    Optional<Capacity> load = Optional.of(new Capacity(true, "www", 9100, "/load", "/free"));

    assertKey(tcp(counts, Optional.empty()), "TCP 192.0.2.1 port 80, rise 2, fall 10");
    assertKey(tcp(timed, Optional.empty()), "TCP 192.0.2.1 port 80, every 2000 ms, rise 5, fall 3");
    assertKey(
        tcp(Schedule.STANDARD, load),
        "TCP 192.0.2.1 port 80, capacity at port 9100, www/load, /free");
    assertKey(
        tcp(timed, load),
        "TCP 192.0.2.1 port 80, every 2000 ms, rise 5, fall 3,"
            + " capacity at port 9100, www/load, /free");
  }

  @Test
  void probeOptionsExtendTheProbeAndShowNoValueOfAHeader() {
    ProbeOptions all =
        new ProbeOptions(
            List.of(new StatusRange(301, 302), new StatusRange(204, 204)),
            "\"ok\" 100%, rise 1, fall 1, capacity at port ",
            List.of(new Header("X-Token", "secret", false), new Header("a", "HEALTHCHECK_A", true)),
            Optional.of(Duration.ofSeconds(5)),
            true,
            List.of(new CheckAddress(address(1), address(7))));

    assertKey(
        new Options(Protocol.HTTPS, 80, "www", "/up").with(all).at(address(1)),
        "HTTPS 192.0.2.1 port 80, www/up, at 192.0.2.7, status 204 301-302,"
            + " body \"%22ok%22 100%25%2C rise 1%2C fall 1%2C capacity at port \","
            + " headers a X-Token #e02d8512e88f472c, timeout 5000 ms, TLS not verified");
  }

  @Test
  void theAddressOfOneBackendChangesNoCheckOfAnother() {
    Options plain = new Options(Protocol.TCP, 80, "", "");
    Options options =
        plain.with(
            ProbeOptions.NONE.withAddresses(
                List.of(
                    new CheckAddress(Rdata.of(CDN.toWire()), address(9)),
                    new CheckAddress(address(3), address(8)),
                    new CheckAddress(address(1), address(7)))));

    assertKey(options.at(address(3)), "TCP 192.0.2.3 port 80, at 192.0.2.8");
    assertThat(options.at(address(3)).address()).isEqualTo(InetAddress.ofLiteral("192.0.2.8"));
    assertKey(options.at(CDN), "TCP cdn.example. port 80, at 192.0.2.9");
    assertThat(options.at(address(2))).isEqualTo(plain.at(address(2)));
  }

  /// The version of plan files is a digest of this text.
  @Test
  void optionsHaveTheirReleasedTextUnlessTheyHaveProbeOptions() {
    Options plain = new Options(Protocol.HTTP, 80, "www", "/up");
    List<CheckAddress> other = List.of(new CheckAddress(address(1), address(7)));

    assertThat(plain)
        .hasToString(
            "Options[protocol=HTTP, port=80, host=www, path=/up, schedule=rise 5, fall 3,"
                + " capacity=Optional.empty]");
    assertThat(plain.with(ProbeOptions.NONE.withAddresses(other)).toString())
        .isNotEqualTo(plain.toString());
  }

  private static Rdata address(int last) {
    return Rdata.of(new byte[] {(byte) 192, 0, 2, (byte) last});
  }

  @Test
  void aLongKeyKeepsItsFirst500CharactersAndEndsWithADigest() {
    String path = "/" + "x".repeat(1_000);
    String whole = "HTTP 192.0.2.1 port 80, www" + path;

    assertThat(new HealthCheck(V4, new Options(Protocol.HTTP, 80, "www", path)).key())
        .isEqualTo(
            whole.substring(0, 500)
                + "... "
                + Digest.ofContent(whole.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void anyTextIsSplitAsTheReleasedPatternSplitsIt() {
    List<String> pieces =
        List.of(
            "TCP",
            "7",
            " ms",
            ", every ",
            ", every 20 ms",
            ", rise ",
            ", rise 1",
            ", fall ",
            ", fall 3",
            ", rise 2, fall 10",
            ", capacity at port ",
            "\r",
            "\n",
            "\u2028");
    Random random = new Random(1);
    for (int round = 0; round < 10_000; round++) {
      StringBuilder built = new StringBuilder();
      for (int left = random.nextInt(7); left > 0; left--) {
        built.append(pieces.get(random.nextInt(pieces.size())));
      }
      String text = built.toString();
      String plain = RELEASED_SCHEDULE.matcher(text).replaceFirst("");
      String prefix = plain.split(", capacity at port ", -1)[0] + ", ";
      CheckKey key = CheckKey.parse(text);

      assertThat(List.of(key.text(), key.withoutSchedule().text(), key.siblingPrefix()))
          .containsExactly(text, plain, prefix);
    }
  }

  private static void assertKey(HealthCheck check, String key) {
    assertThat(check.key()).isEqualTo(key);
    assertThat(CheckKey.parse(key)).isEqualTo(CheckKey.of(check));
  }

  private static HealthCheck at(Protocol protocol) {
    return new HealthCheck(V4, new Options(protocol, 80, "www", "/up"));
  }

  private static HealthCheck tcp(Schedule schedule, Optional<Capacity> capacity) {
    return new HealthCheck(V4, new Options(Protocol.TCP, 80, "", "", schedule, capacity));
  }
}
