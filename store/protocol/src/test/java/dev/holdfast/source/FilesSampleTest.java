package dev.holdfast.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: equal files give equal samples, and the files of two teams do not resemble each other.
class FilesSampleTest {
  private static final DomainName APEX = DomainName.of("example.");

  @Test
  void theOrderOfTheNamesDoesNotMatter() {
    List<DomainName> names =
        IntStream.range(0, 300).mapToObj(it -> DomainName.of("n" + it + ".example.")).toList();

    assertThat(sample(names)).isEqualTo(sample(names.reversed()));
    assertThat(sample(names).names()).hasSize(FilesSample.SIZE);
    assertThat(sample(names).total()).isEqualTo(300);
  }

  @Test
  void anApexCountsOnlyInFilesWithoutOtherNames() {
    DomainName www = DomainName.of("www.example.");

    assertThat(sample(List.of(APEX, www)).names()).containsExactly(www);
    assertThat(sample(List.of(APEX)).names()).containsExactly(APEX);
  }

  private static FilesSample sample(List<DomainName> names) {
    return FilesSample.of("dns", "", names, Set.of(APEX));
  }
}
