package dev.holdfast.wanted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.drain.NetworkText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Planners of all releases vote on a check under its key, so the keys must not change.
class HealthCheckTest {
  private static final Rdata ADDRESS = NetworkText.parse("192.0.2.1").base();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "TCP | 192.0.2.1 | '' | TCP 192.0.2.1 port 80",
        "HTTP | 192.0.2.1 | www | HTTP 192.0.2.1 port 80, www/up",
        "HTTP | 192.0.2.1 | '' | HTTP 192.0.2.1 port 80, 192.0.2.1/up",
        "HTTPS | ::1 | '' | HTTPS 0:0:0:0:0:0:0:1 port 80, [::1]/up",
        "GRPC | 192.0.2.1 | www | GRPC 192.0.2.1 port 80, www, service '/up'"
      })
  void theKeyNamesBackendAndRequest(
      HealthCheck.Protocol protocol, String address, String host, String key) {
    HealthCheck check =
        new HealthCheck.Options(protocol, 80, host, "/up").at(NetworkText.parse(address).base());

    assertThat(check.key()).isEqualTo(key);
    assertThat(check.address()).isEqualTo(InetAddress.ofLiteral(address));
  }

  @Test
  void theKeyHasAnUnusualScheduleAndTheSourceOfTheCapacity() {
    var options =
        new HealthCheck.Options(
            HealthCheck.Protocol.TCP,
            80,
            "",
            "",
            schedule(Duration.ofSeconds(2), 1, 1),
            Optional.of(new Capacity(false, "", 9100, "/load", "/free")));

    assertThat(options.at(ADDRESS).key())
        .isEqualTo(
            "TCP 192.0.2.1 port 80, every 2000 ms, rise 1, fall 1, capacity at port 9100, 192.0.2.1/load, /free");
  }

  @Test
  void aNameIsItsOwnHost() {
    assertThat(http("/").at(DomainName.of("cdn.example.")).key())
        .isEqualTo("HTTP cdn.example. port 80, cdn.example/");
  }

  @Test
  void longKeysAreShortenedAndStayDistinct() {
    String path = "x".repeat(HealthCheck.MAX_KEY - http("").at(ADDRESS).key().length());

    assertThat(http(path).at(ADDRESS).key()).endsWith(path);
    assertThat(http(path + "a").at(ADDRESS).key())
        .hasSizeLessThan(HealthCheck.MAX_KEY)
        .isNotEqualTo(http(path + "b").at(ADDRESS).key());
  }

  @Test
  void aScheduleNeedsPositiveNumbersAndAnIntervalOfAtMostAYear() {
    Duration year = Duration.ofDays(366);

    assertThat(schedule(year, 1, 1).interval()).contains(year);
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> schedule(year.plusDays(1), 1, 1));
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> schedule(Duration.ZERO, 1, 1));
    assertThatExceptionOfType(InvalidRecordException.class).isThrownBy(() -> schedule(year, 0, 1));
    assertThatExceptionOfType(InvalidRecordException.class).isThrownBy(() -> schedule(year, 1, 0));
  }

  private static HealthCheck.Options http(String path) {
    return new HealthCheck.Options(HealthCheck.Protocol.HTTP, 80, "", path);
  }

  private static HealthCheck.Schedule schedule(Duration interval, int rise, int fall) {
    return new HealthCheck.Schedule(Optional.of(interval), rise, fall);
  }
}
