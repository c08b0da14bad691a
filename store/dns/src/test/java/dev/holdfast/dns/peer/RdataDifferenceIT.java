package dev.holdfast.dns.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.Seed;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.process.Program;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random values of every type, written in three ways: as a person would, as Holdfast prints them,
/// and as the octets that Holdfast stores. BIND makes the same zone of all three.
///
/// Needs BIND's `named-compilezone` on the PATH; run it with `./mvnw verify -Dtests.excluded=none`.
@Tag("thorough")
class RdataDifferenceIT {

  private static final int ROUNDS = 30;

  private static final String HEAD =
      """
      $ORIGIN example.
      $TTL 60
      @ SOA ns host 1 2 3 4 5
      @ NS ns.example.org.
      """;

  private final long seed = Seed.draw();
  private final RandomValues values = new RandomValues(new Random(seed));

  @TempDir Path directory;

  @Test
  void bindEncodesEachValueTheSame() throws IOException, InterruptedException {
    StringBuilder written = new StringBuilder(HEAD);
    StringBuilder printed = new StringBuilder(HEAD);
    StringBuilder stored = new StringBuilder(HEAD);
    int record = 0;
    for (int round = 0; round < ROUNDS; round++) {
      for (String pattern : RandomValues.PATTERNS) {
        String value = values.from(pattern);
        int end = value.indexOf(' ');
        RecordType type = TypeText.parse(value.substring(0, end));
        Rdata rdata = RdataText.parse(type, value.substring(end + 1));
        String owner = "r" + record++;
        written.append("%s %s%n".formatted(owner, value));
        printed.append(
            "%s %s %s%n".formatted(owner, TypeText.print(type), RdataText.print(type, rdata)));
        stored.append("%s TYPE%d \\# %d %s%n".formatted(owner, type.code(), rdata.length(), rdata));
      }
    }

    List<String> zone = compiled("stored", stored);

    assertThat(zone).hasSizeGreaterThan(record);
    assertThat(differences(compiled("written", written), zone)).as(seedOption()).isEmpty();
    assertThat(differences(compiled("printed", printed), zone)).as(seedOption()).isEmpty();
  }

  private String seedOption() {
    return "-Dholdfast.seed=" + seed;
  }

  private static List<String> differences(List<String> lines, List<String> expected) {
    assertThat(lines).hasSameSizeAs(expected);
    return IntStream.range(0, lines.size())
        .filter(i -> !lines.get(i).equals(expected.get(i)))
        .mapToObj(i -> "%n%s%nstored as%n%s".formatted(lines.get(i), expected.get(i)))
        .toList();
  }

  /// The records that BIND writes for the zone in `text`, without comments, which contain the time.
  private List<String> compiled(String name, CharSequence text)
      throws IOException, InterruptedException {
    Path in = Files.writeString(directory.resolve(name), text);
    Path out = directory.resolve(name + ".compiled");

    List<String> command = new ArrayList<>(List.of("named-compilezone", "-s", "full"));
    for (String check : List.of("-i none", "-k ignore", "-n ignore", "-m ignore", "-r ignore")) {
      command.addAll(List.of(check.split(" ")));
    }
    command.addAll(List.of("-o", out.toString(), "example", in.toString()));
    Program.Result result = Program.of(command).run();
    assertThat(result.exitCode()).as("%s: %s", seedOption(), result.output()).isZero();
    try (Stream<String> lines = Files.lines(out)) {
      return lines.filter(line -> !line.startsWith(";")).toList();
    }
  }
}
