package dev.holdfast.agents.planfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.check.PlanCheck;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which PTR records the addresses of plan files give.
class ReverseZonesTest {
  private static final String REVERSE = "2.0.192.in-addr.arpa.";
  private static final String WWW = "www: {type: A, value: 192.0.2.1}\n";
  private static final String APEX = "@ 60 NS ns.example.net.\n";

  @TempDir Path root;

  @Test
  void onlyTheZonesThatAskGetRecordsFromAllForwardZones() throws IOException {
    write("a.example.yaml", WWW + "'*': {type: A, value: 192.0.2.9}\n");
    write(
        "home.arpa.zone",
        APEX + "nas 60 A 192.0.2.1\nnas 60 A 10.0.0.1\nnas 60 AAAA 2001:db8::a1\n");
    write("10.in-addr.arpa.yaml", "");

    assertThat(pointers(PlanDirectory.read(root))).isEmpty();
    assertThat(pointers(read(REVERSE, "8.b.d.0.1.0.0.2.ip6.arpa.")))
        .containsExactly(
            "1.2.0.192.in-addr.arpa. 3600 nas.home.arpa. www.a.example.",
            "1.a." + "0.".repeat(22) + "8.b.d.0.1.0.0.2.ip6.arpa. 3600 nas.home.arpa.");
  }

  @Test
  void theFileOfTheReverseZoneWinsAndOnlyAContradictionIsAWarning() throws IOException {
    write("a.example.zone", APEX + "$GENERATE 1-7 h$ 60 A 192.0.2.$\nother 60 A 192.0.2.2\n");
    write(
        REVERSE + "yaml",
        """
        '1': {type: PTR, value: old.example.net.}
        '2': {type: PTR, value: other.a.example.}
        '3': {type: TXT, value: rack 3}
        '4': {type: CNAME, value: 4.customer.example.net.}
        '5': {type: NS, value: ns.example.net.}
        '6': []
        '*': {type: PTR, value: unused.example.net.}
        """);

    PlanCheck check = PlanCheck.of(source(REVERSE, "3.0.192.in-addr.arpa."));

    assertThat(check.errors()).isEmpty();
    assertThat(pointers(check.contents()))
        .containsExactly(
            "*.2.0.192.in-addr.arpa. 3600 unused.example.net.",
            "1.2.0.192.in-addr.arpa. 3600 old.example.net.",
            "2.2.0.192.in-addr.arpa. 3600 other.a.example.",
            "3.2.0.192.in-addr.arpa. 3600 h3.a.example.",
            "7.2.0.192.in-addr.arpa. 3600 h7.a.example.");
    assertThat(check.warnings())
        .map(Object::toString)
        .satisfiesExactly(
            it -> assertThat(it).contains(REVERSE + "yaml", "old.example.net.", "h1.a.example."),
            it -> assertThat(it).contains("zone 3.0.192.in-addr.arpa. are empty"));
  }

  @Test
  void allBackendsCountButNoPublicAddressOfARuleForSubnets() throws IOException {
    write(
        "a.example.yaml",
        """
        www:
          type: A
          value: 192.0.2.1
          dynamic:
            pools:
              inside: {values: [{value: 192.0.2.2}, {value: 10.0.0.2}]}
              europe: {values: [{value: 192.0.2.3}]}
              main: {values: [{value: 192.0.2.4, status: down}, {value: 192.0.2.5}], fallback: spare}
              spare: {values: [{value: 192.0.2.6}]}
            rules: [{subnets: [10.0.0.0/8], pool: inside}, {geos: [EU], pool: europe}, {pool: main}]
        """);

    assertThat(pointers(read(REVERSE, "10.in-addr.arpa.")))
        .map(it -> it.substring(0, it.indexOf(".in-addr")))
        .containsExactly(
            "2.0.0.10", "1.2.0.192", "3.2.0.192", "4.2.0.192", "5.2.0.192", "6.2.0.192");
  }

  @ParameterizedTest
  @CsvSource({"64/26, 64, 127", "64-26, 64, 127", "64-127, 64, 127", "0-31, 0, 31", "0-27, 0, 31"})
  void aClasslessZoneTakesItsBlockFromTheZoneAroundIt(String label, int first, int last)
      throws IOException {
    write("a.example.zone", APEX + "$GENERATE 0-255 h$ 60 A 192.0.2.$\n");
    String block = label + "." + REVERSE;

    List<String> found = pointers(read(REVERSE, block));

    assertThat(found).hasSize(256);
    assertThat(found)
        .filteredOn(it -> it.contains(block))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.rangeClosed(first, last)
                .mapToObj(i -> "%d.%s 3600 h%d.a.example.".formatted(i, block, i))
                .toList());
  }

  @Test
  void addressesOfAnInnerOrDelegatedZoneGetNoRecordInTheOuterOne() throws IOException {
    write("a.example.zone", APEX + "$GENERATE 1-3 h$ 60 A 10.$.0.1\n");
    write("10.in-addr.arpa.yaml", "'1': {type: NS, value: ns.example.net.}");
    write("2.10.in-addr.arpa.yaml", "");

    assertThat(pointers(read("10.in-addr.arpa.")))
        .containsExactly("1.0.3.10.in-addr.arpa. 3600 h3.a.example.");
  }

  @Test
  void anAddressWithTooManyNamesGetsTheFirstOnesAndAWarning() throws IOException {
    write("a.example.zone", APEX + "$GENERATE 1-1001 h$ 60 A 192.0.2.1\n");

    assertThat(read(REVERSE).remarks()).singleElement().asString().contains("the first 999 ");
  }

  @Test
  void followsTheOptionsOfOctodns() throws IOException {
    write(
        "zones/a.example.yaml",
        """
        '*': {type: A, ttl: 5, value: 192.0.2.9}
        alias: {type: A, ttl: 6, value: 192.0.2.1}
        www: {type: A, ttl: 7, value: 192.0.2.1, octodns: {auto_arpa_priority: 1}}
        db: {type: A, ttl: 8, value: 10.0.0.1}
        """);
    write("zones/10.in-addr.arpa.yaml", "");

    assertThat(pointers(configured("{ttl: 9}")))
        .containsExactly(
            "1.0.0.10.in-addr.arpa. 9 db.a.example.",
            "1.2.0.192.in-addr.arpa. 9 www.a.example. alias.a.example.");
    PlannedContents chosen =
        configured("{max_auto_arpa: 1, inherit_ttl: true, wildcard_replacement: any}");
    assertThat(pointers(chosen))
        .containsExactly(
            "1.0.0.10.in-addr.arpa. 8 db.a.example.",
            "1.2.0.192.in-addr.arpa. 7 www.a.example.",
            "9.2.0.192.in-addr.arpa. 5 any.a.example.");
    assertThat(chosen.remarks()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{tll: 5} | main.yaml:1: manager.auto_arpa.tll: 'auto_arpa' has no such key",
        "{max_auto_arpa: 0} | main.yaml:1: manager.auto_arpa.max_auto_arpa: 0 is not in 1..",
        "{wildcard_replacement: a b} | main.yaml:1: manager.auto_arpa.wildcard_replacement: 'a b'",
        "false | add 'auto_arpa: true' below 'manager'"
      })
  void refusesWrongOptionsOfOctodns(String options, String message) throws IOException {
    write("zones/a.example.yaml", WWW);

    assertThatThrownBy(() -> configured(options))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining(message);
  }

  @Test
  void derivedRecordsPassTheFiltersOfTheirZone() throws IOException {
    write("a.example.yaml", WWW + "dhcp: {type: A, value: 192.0.2.100}");
    write(
        "main.yaml",
        """
        manager: {auto_arpa: true}
        providers: {files: {class: octodns.provider.yaml.YamlProvider, directory: .}}
        processors:
          leases: {class: octodns.processor.filter.NameRejectlistFilter, rejectlist: ['/^1..$/']}
          notes: {class: octodns.processor.filter.TypeRejectlistFilter, rejectlist: [TXT]}
        zones:
          a.example.: {sources: [files]}
          2.0.192.in-addr.arpa.: {sources: [auto-arpa], processors: [leases, notes]}
        """);

    PlannedContents contents =
        PlanDirectory.read(
            new PlanSource(root.resolve("main.yaml"), root, OptionalInt.empty(), false));

    assertThat(pointers(contents)).containsExactly("1.2.0.192.in-addr.arpa. 3600 www.a.example.");
    assertThat(contents.kept().get(DomainName.of("1." + REVERSE))).containsExactly(RecordType.TXT);
  }

  private PlannedContents configured(String options) throws IOException {
    write(
        "main.yaml",
        """
        manager: {auto_arpa: %s}
        providers: {files: {class: octodns.provider.yaml.YamlProvider, directory: zones}}
        zones:
          2.0.192.in-addr.arpa.: {sources: [auto-arpa]}
          '*': {sources: [files, auto-arpa]}
        """
            .formatted(options));
    return PlanDirectory.read(
        new PlanSource(root.resolve("main.yaml"), root, OptionalInt.empty(), false));
  }

  private PlanSource source(String... zones) {
    return PlanSource.of(root)
        .withAutoPtr(Stream.of(zones).map(DomainName::of).collect(Collectors.toSet()));
  }

  private PlannedContents read(String... zones) throws IOException {
    return PlanDirectory.read(source(zones));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text);
  }

  private static List<String> pointers(PlannedContents contents) {
    List<String> records = new ArrayList<>();
    for (var endpoint : PlannedViews.messages(contents)) {
      for (var set : endpoint.getRecordSetsList()) {
        if (set.getType().equals("PTR")) {
          records.add(
              "%s %d %s"
                  .formatted(
                      endpoint.getName(),
                      set.getTtlSeconds(),
                      String.join(" ", set.getValuesList())));
        }
      }
    }
    return records;
  }
}
