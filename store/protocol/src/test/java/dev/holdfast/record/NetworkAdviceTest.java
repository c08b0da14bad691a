package dev.holdfast.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: the advice for a mistyped network names no network that its author cannot have meant.
class NetworkAdviceTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "172.16/12 | all four numbers of its address, as in 172.16.0.0/12",
        "192.168.1/24 | all four numbers of its address, as in 192.168.1.0/24",
        "10/8 | all four numbers of its address, as in 10.0.0.0/8",
        "10.255/16 | all four numbers of its address, as in 10.255.0.0/16",
        "172.16/8 | all four numbers of its address, and check the prefix length",
        "10/0 | all four numbers of its address, and check the prefix length",
        "10.257/24 | all four numbers of its address, and check the prefix length",
        "10/33 | prefix length 33 is not in 0..32",
        "010/-1 | prefix length -1 is not in 0..32",
        "010.0.0.1/8 | write four decimal numbers without leading zeros",
        "010.0.0.0/0 | write four decimal numbers without leading zeros",
        "172.016/12 | write four decimal numbers without leading zeros",
        "172.16.0.0/8 | behind its prefix; correct the address or the prefix length",
        "192.168.1.0/16 | behind its prefix; correct the address or the prefix length",
        "10.0.0.0/0 | behind its prefix; correct the address or the prefix length",
        "2001:db8:1::/32 | behind its prefix; correct the address or the prefix length",
        "172.16.0.1/11 | the prefix length, or write 172.16.0.1/32 for this address alone",
        "192.0.2.1/23 | the prefix length, or write 192.0.2.1/32 for this address alone",
        "2001:db8::1/63 | the prefix length, or write 2001:db8::1/128 for this address alone",
        "172.16.0.1/12 | 172.16.0.0/12 for the whole network, or 172.16.0.1/32 for this address alone",
        "192.0.2.1/24 | 192.0.2.0/24 for the whole network, or 192.0.2.1/32 for this address alone",
        "2001:db8::1/64 | 2001:db8::/64 for the whole network, or 2001:db8::1/128 for this address alone"
      })
  void adviceNeverWidensANetwork(String text, String advice) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Network.of(text))
        .withMessageEndingWith(advice);
  }

  @ParameterizedTest
  @CsvSource({
    "0/0, 0.0.0.0/0",
    "10.0/8, 10.0.0.0/8",
    "192.168.0/24, 192.168.0.0/24",
    "127.1/32, 127.0.0.1/32",
    "10.0.128/25, 10.0.0.128/25",
    "10.256/24, 10.0.1.0/24",
    "192.168.001.000/24, 192.168.1.0/24",
    "010.0.0.0/8, 10.0.0.0/8"
  })
  void unusualFormsKeepTheirMeaning(String text, String meaning) {
    assertThat(Network.of(text)).hasToString(meaning);
  }
}
