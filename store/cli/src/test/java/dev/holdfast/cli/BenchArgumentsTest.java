package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The commands that start their own servers refuse a wrong argument before they start any.
class BenchArgumentsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bench against-etcd --rounds 0         | --rounds is 0. It must be at least 1.
          bench against-etcd --warm-up 0s       | --warm-up is 0ms. It must be greater than 0
          bench against-etcd --duration 8d      | --duration is 8d0h. It must be greater than 0, and at most 7d.
          bench against-etcd --only writes,dns  | 'dns'
          bench against-etcd --only failover --failovers 0 | would measure nothing
          bench dns --endpoints 0               | --names is 0. It must be at least 1.
          bench dns --warm-up 0s                | --warm-up is 0ms. It must be greater than 0
          bench dns --duration 0s               | --duration is 0ms. It must be greater than 0
          bench dns --signed 8                  | --signed is 8. It must be 13
          bench dns --signed --tcp              | --signed cannot be combined with --tcp
          bench restarts --keys 0               | --keys is 0. It must be at least 1.
          chaos run --for 0s                    | --for is 0 s
          chaos run --report .                  | which is a directory
          chaos run --keep pom.xml              | --keep is pom.xml, which is not a directory
          """)
  void namesTheOptionAndTheCause(String command, String message) {
    Cli run = Cli.run(command.split(" "));

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(message);
  }
}
