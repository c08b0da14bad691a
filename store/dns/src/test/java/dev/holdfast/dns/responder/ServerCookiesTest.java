package dev.holdfast.dns.responder;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Cookies are those of RFC 9018, so that servers of other makers accept them.
class ServerCookiesTest {

  private static final String SECRET = "e5e973e5a6b2a43f48e7dc849e37bfcf";
  private static final String OTHER_SECRET = "dd3bdf9344b678b185a6f5cb60fca715";
  private static final String CLIENT = "2464c4abcf10c957";
  private static final long NOW = 1559731985;

  /// The examples of RFC 9018, appendix A.
  @ParameterizedTest
  @CsvSource({
    "e5e973e5a6b2a43f48e7dc849e37bfcf, 2464c4abcf10c957, 198.51.100.100, 1559731985,"
        + " 010000005cf79f111f8130c3eee29480",
    "e5e973e5a6b2a43f48e7dc849e37bfcf, fc93fc62807ddb86, 203.0.113.203, 1559734700,"
        + " 010000005cf7a9acf73a7810aca2381e",
    "445536bcd2513298075a5d379663c962, 22681ab97d52c298,"
        + " 2001:db8:220:1:59de:d0f4:8769:82b8, 1559741961, 010000005cf7c609a6bb79d16625507a"
  })
  void makesTheCookiesOfTheStandard(
      String secret, String client, String address, long now, String expected) throws Exception {
    byte[] cookies =
        cookies(now, secret)
            .check(hex(client), InetAddress.getByName(address).getAddress())
            .cookies();

    assertThat(HexFormat.of().formatHex(cookies)).isEqualTo(client + expected);
  }

  @Test
  void acceptsItsCookiesForAnHourAndRenewsThemAfterHalfOfIt() {
    byte[] first = checked(NOW, hex(CLIENT), SECRET).cookies();

    assertThat(checked(NOW + 1800, first, SECRET).valid()).isTrue();
    assertThat(checked(NOW + 1800, first, SECRET).cookies()).isEqualTo(first);
    assertThat(checked(NOW + 3600, first, SECRET).valid()).isTrue();
    assertThat(checked(NOW + 3600, first, SECRET).cookies()).isNotEqualTo(first).hasSize(24);
    assertThat(checked(NOW + 3601, first, SECRET).valid()).isFalse();
    assertThat(checked(NOW - 300, first, SECRET).valid()).isTrue();
    assertThat(checked(NOW - 301, first, SECRET).valid()).isFalse();
  }

  @Test
  void acceptsCookiesOfAnySecretAndMakesThemWithTheFirst() {
    byte[] old = checked(NOW, hex(CLIENT), OTHER_SECRET).cookies();

    assertThat(checked(NOW, old, SECRET).valid()).isFalse();
    assertThat(checked(NOW, old, SECRET, OTHER_SECRET).valid()).isTrue();
    assertThat(checked(NOW, hex(CLIENT), SECRET, OTHER_SECRET).cookies())
        .isEqualTo(checked(NOW, hex(CLIENT), SECRET).cookies());
  }

  @Test
  void rejectsCookiesOfAnotherAddress() {
    byte[] cookies = checked(NOW, hex(CLIENT), SECRET).cookies();

    assertThat(cookies(NOW, SECRET).check(cookies, new byte[] {127, 0, 0, 2}).valid()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8, 9, 15, 16, 23})
  void rejectsCookiesWithAChangedOctet(int index) {
    byte[] cookies = checked(NOW, hex(CLIENT), SECRET).cookies().clone();
    cookies[index] ^= 1;

    assertThat(checked(NOW, cookies, SECRET).valid()).isFalse();
  }

  private static ServerCookies.Checked checked(long now, byte[] sent, String... secrets) {
    return cookies(now, secrets).check(sent, new byte[] {127, 0, 0, 1});
  }

  private static ServerCookies cookies(long now, String... secrets) {
    return new ServerCookies(
        List.of(secrets).stream().map(ServerCookiesTest::hex).toList(),
        Clock.fixed(Instant.ofEpochSecond(now), ZoneOffset.UTC));
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
