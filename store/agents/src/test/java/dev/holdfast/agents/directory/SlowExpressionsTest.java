package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A regular expression that exceeds its time limit stops its zone, which keeps its contents. The
/// other zones go on.
class SlowExpressionsTest extends DirectoryFixture {

  private static final String SLOW = "^(.*a){20}$";
  private static final String LONG = "a".repeat(60) + "b";
  private static final String LIMIT = "the regular expression exceeds its time limit";
  private static final String US = "us.example.: {sources: [files]}";
  private static final String FILTERED = "eu.example.: {sources: [files], processors: [not]}";

  @Test
  void aFilterStopsItsZoneEvenIfInvalidEntriesAreSkipped() throws Exception {
    write("zones/eu.example.yaml", entry("www", 1));
    startWith(configure(SLOW, FILTERED, /* skipsInvalid= */ true));
    pollUntil("www.eu.example.", 1);

    rename("zones/eu.example.yaml", entry(LONG, 2));

    assertThat(problemOf("eu.example."))
        .contains("main.yaml:2: processors.not.rejectlist: " + LIMIT, LONG + ".eu.example.", SLOW);
    assertThat(names(editOtherZone())).containsExactly("www.eu.example.", "www.us.example.");

    configure("^b", FILTERED, false);
    assertThat(zone(pollUntil(LONG + ".eu.example.", 2), "eu.example.").problem()).isEmpty();
  }

  @Test
  void aFilterOfDerivedRecordsStopsOnlyTheReverseZone() throws Exception {
    String reverse = "8.b.d.0.1.0.0.2.ip6.arpa.";
    String quick = "one: {type: AAAA, value: '2001:db8:1111:1111:1111:1111:1111:1111'}\n";
    write("zones/eu.example.yaml", quick);
    PlanSource source =
        configure(
            "0(.*.){20}x",
            "eu.example.: {sources: [files]}, %s: {sources: [auto-arpa], processors: [not]}"
                .formatted(reverse),
            false);
    startWith(source);
    pollUntil(it -> pointers(it) == 1);

    rename("zones/eu.example.yaml", "two: {type: AAAA, value: '2001:db8::1'}\n");

    assertThat(problemOf(reverse)).contains("main.yaml:2: processors.not.rejectlist: " + LIMIT);
    assertThat(names(editOtherZone()))
        .contains("two.eu.example.", "1.".repeat(24) + reverse)
        .hasSize(3);
    assertThatThrownBy(() -> PlanDirectory.read(source))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining(LIMIT);

    rename("zones/eu.example.yaml", quick + quick.replace("one", "two").replace("1'", "2'"));
    assertThat(zone(pollUntil(it -> pointers(it) == 2), reverse).problem()).isEmpty();
  }

  @Test
  void aWildcardStopsOnlyTheZoneThatItCannotJudge() throws Exception {
    String slow = LONG + ".example.";
    write("zones/" + slow + "yaml", entry("www", 1));
    startWith(configure("x", "'*': {sources: [files]}", false));
    pollUntil("www." + slow, 1);

    configure("x", "'*': {sources: [files], regex: '%s'}".formatted(SLOW), false);

    assertThat(problemOf(slow)).contains("main.yaml:3: zones.", "regex: " + LIMIT);
    assertThat(addresses(editOtherZone(), "www." + slow)).containsExactly(1);
  }

  /// Each name takes about an eighth of the limit.
  @Test
  void theLimitIsForEachNameAndNotForTheirSum() throws Exception {
    write(
        "zones/eu.example.yaml",
        IntStream.range(0, 10)
                .mapToObj(number -> entry("a".repeat(21) + number, 1))
                .collect(Collectors.joining())
            + entry("a".repeat(20), 1));

    assertThat(PlanDirectory.read(configure(SLOW, FILTERED, false)).endpoints())
        .hasSize(11)
        .doesNotContainKey(DomainName.of("a".repeat(20) + ".eu.example."));
  }

  private PlanSource configure(String rejected, String zones, boolean skipsInvalid)
      throws IOException {
    write("zones/us.example.yaml", entry("www", 1));
    rename(
        "main.yaml",
        """
        providers: {files: {class: octodns.provider.yaml.YamlProvider, directory: zones}}
        processors: {not: {class: octodns.processor.filter.NameRejectlistFilter, rejectlist: ['/%s/']}}
        zones: {%s, %s}
        manager: {auto_arpa: true}
        """
            .formatted(rejected, US, zones));
    return new PlanSource(
        directory.resolve("main.yaml"), directory, OptionalInt.empty(), skipsInvalid);
  }

  private void startWith(PlanSource source) {
    start(source, Duration.ZERO, FileEvents.ofSystem());
  }

  private String problemOf(String name) {
    return zone(pollUntil(it -> zone(it, name).problem().isPresent()), name)
        .problem()
        .orElseThrow();
  }

  private DirectoryContents editOtherZone() throws IOException {
    rename("zones/us.example.yaml", entry("www", 3));
    return pollUntil("www.us.example.", 3);
  }

  private static long pointers(DirectoryContents read) {
    return names(read).stream().filter(name -> name.endsWith(".arpa.")).count();
  }
}
