package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.ReadTrafficResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Goal: the command prints the lists with any name as text, and reports what it cannot show.
@Tag("thorough")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrafficCommandIT {
  @AutoClose private static TestCluster cluster;

  @BeforeAll
  static void startNode() {
    cluster = TestCluster.start();
  }

  private Cli traffic(String... options) {
    return Cli.at(cluster.grpcAddresses(), Cli.with(new String[] {"traffic"}, options));
  }

  @Test
  void printsTheListsWithEscapedNames() throws Exception {
    String name = "\\027[2k\\010\\155%s.invalid.";
    Program.of(
            "dig",
            "@127.0.0.1",
            "-p",
            String.valueOf(cluster.leader().config().self().dns().port()),
            "+tries=1",
            "+timeout=120",
            "+noidnin",
            "+noidnout",
            name)
        .output();

    Cli table = traffic().succeeded();
    ReadTrafficResponse.Builder json = ReadTrafficResponse.newBuilder();
    JsonFormat.parser().merge(traffic("--json").succeeded().out(), json);

    assertThat(table.out())
        .contains(name, "REFUSED", "(no zone)")
        .containsPattern("\n1 +\\S+ +127.0.0.0/24")
        .matches("[ -~\n]+");
    assertThat(table.err()).isEmpty();
    assertThat(json.getNames(0).getKey()).isEqualTo(name);
  }

  /// This test comes last, because it switches the lists off.
  @Test
  @Order(Order.DEFAULT + 1)
  void explainsWrongOptionsAndMissingCounts() {
    assertThat(traffic("--minutes", "16").err()).contains("minutes", "15");
    assertThat(traffic("--limit", "0").exitCode()).isEqualTo(2);
    assertThat(traffic("--limit", "251").exitCode()).isEqualTo(2);
    assertThat(traffic("--zone", "missing.").err()).contains("no zone missing.");

    cluster.restart(file -> file.with("traffic.lists", false));

    Cli off = traffic();
    assertThat(off.exitCode()).isEqualTo(3);
    assertThat(off.err()).contains("n1", "traffic.lists is false");
  }
}
