package dev.holdfast.dns.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.Seed;
import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.process.Program;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whatever zone file BIND loads, Holdfast reads it as the same zone.
///
/// Needs BIND's `named-compilezone` on the PATH; run it with `./mvnw verify -Dtests.excluded=none`.
@Tag("long")
class ZoneFileDifferenceIT {

  private static final int FILES = TestSize.choose(150, 1_000);
  private static final DomainName APEX = DomainName.of("example.");

  private final long seed = Seed.draw();
  private final Random random = new Random(seed);

  @TempDir Path directory;

  @Test
  void readsZoneFilesAsBindDoes() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("included"), RandomZoneFile.INCLUDED);
    int loaded = 0;
    for (int round = 0; round < FILES; round++) {
      String text = RandomZoneFile.from(random);
      Path file = Files.writeString(directory.resolve("zone"), text);
      Optional<ZoneFile> expected = readByBind(file);
      if (expected.isPresent()) {
        loaded++;
        assertThat(lines(read(file)))
            .as(() -> "-Dholdfast.seed=%d%n%s".formatted(seed, text))
            .containsExactlyElementsOf(lines(expected.get()));
      }
    }
    assertThat(loaded).isGreaterThan(FILES / 10);
  }

  private static List<String> lines(ZoneFile zone) throws IOException {
    StringBuilder text = new StringBuilder();
    ZoneFileWriter.write(zone, text);
    return text.toString().lines().toList();
  }

  private static ZoneFile read(Path file) throws IOException {
    try {
      return ZoneFileReader.read(file, APEX);
    } catch (InvalidZoneFileException refused) {
      throw new AssertionError(refused.getMessage() + "\n" + Files.readString(file), refused);
    }
  }

  /// The zone that BIND writes out, one whole record a line; empty if it loads none.
  private Optional<ZoneFile> readByBind(Path file) throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Files.deleteIfExists(out);
    List<String> command =
        Stream.of(
                "named-compilezone -i none -k ignore -m ignore -n ignore -r ignore -o out example."
                    + " zone")
            .flatMap(line -> Stream.of(line.split(" ")))
            .toList();
    int exitCode =
        Program.of(command).in(directory).logTo(directory.resolve("log")).run().exitCode();
    return exitCode == 0 ? Optional.of(ZoneFileReader.read(out, APEX)) : Optional.empty();
  }
}
