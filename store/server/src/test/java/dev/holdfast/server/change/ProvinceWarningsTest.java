package dev.holdfast.server.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.subnet.GeoIpFile;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.dns.GeoIpDatabaseFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProvinceWarningsTest {
  @TempDir Path directory;

  private List<String> warnings(String inFile, String inRule) throws IOException {
    Path file =
        GeoIpDatabaseFile.write(directory.resolve("places"), 1, Map.of("10.0.0.0/8", inFile));
    RecordSet plain = RecordSet.of(RecordType.A, 60, Rdata.of(new byte[] {10, 0, 0, 1}));
    RecordSet set =
        RecordSet.joined(
            List.of(plain, plain),
            List.of(new Clients(List.of(), List.of(new GeoLocation(inRule)))));
    return ProvinceWarnings.of(
        GeoIpFile.of(Optional.of(file)).get(),
        () -> Stream.of(new WrittenSet(DomainName.of("www.example."), set)));
  }

  @Test
  void warnsOfAProvinceOnlyIfTheFileHasNone() throws IOException {
    assertThat(warnings("NA-US", "NA-US-OR"))
        .singleElement()
        .asString()
        .startsWith("The rule for NA-US-OR at www.example. matches no client");
    assertThat(warnings("NA-US-KY", "NA-US-OR")).isEmpty();
    assertThat(warnings("NA-US", "NA-CA")).isEmpty();
  }
}
