package dev.holdfast.wanted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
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
