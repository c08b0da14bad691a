package dev.holdfast.agents.planfile.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The types `ALIAS` and `Route53Provider/ALIAS`. Nothing is resolved here.
class AliasReaderTest {

  private static final DomainName APEX = DomainName.of("eu.example.");

  @TempDir Path directory;

  @Test
  void looksUpBothFamiliesAndKeepsTheNameServersOfTheApex() throws IOException {
    PlannedContents contents = read("{type: ALIAS, ttl: 30, value: lb.example.}");

    assertThat(PlannedViews.checks(contents))
        .map(Object::toString)
        .containsExactlyInAnyOrder("lookup of lb.example. A", "lookup of lb.example. AAAA");
    assertThat(contents.kept().get(APEX)).containsExactly(RecordType.NS);
    assertThat(contents.remarks()).isEmpty();
  }

  @Test
  void remarksTheDefaultTtl() throws IOException {
    assertThat(read("{type: ALIAS, value: lb.example.}").remarks())
        .singleElement()
        .satisfies(remark -> assertThat(remark.reason()).contains("3600 seconds"));
  }

  @Test
  void readsTheTargetsOfRoute53AndIgnoresItsTtl() throws IOException {
    PlannedContents contents =
        read(
            "{type: Route53Provider/ALIAS, ttl: 942942942, values: [{type: AAAA, name: www},"
                + " {type: A, name: lb.example, hosted-zone-id: Z1, evaluate-target-health: true}]}");

    assertThat(PlannedViews.checks(contents))
        .map(Object::toString)
        .containsExactlyInAnyOrder("lookup of lb.example. A", "lookup of www.eu.example. AAAA");
    assertThat(contents.definition(APEX).aliases()).extracting(Alias::ttlSeconds).containsOnly(60);
  }

  @Test
  void keepsTheLiveAddressesOfAnIgnoredAlias() throws IOException {
    PlannedContents contents =
        read(
            "[{type: TXT, value: a}, {type: ALIAS, value: lb.example., octodns: {ignored: true}}]");

    assertThat(contents.kept().get(APEX)).contains(RecordType.A, RecordType.AAAA);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{type: ALIAS, value: eu.example.} | the record's own name",
        "{type: ALIAS, value: lb} | lacks its final dot",
        "{type: ALIAS, values: [a.example., b.example.]} | it has 2 targets",
        "{type: ALIAS} | it lacks 'value'",
        "{type: ALIAS, value: a.example., dynamic: {}} | an ALIAS cannot have pools",
        "{type: Route53Provider/ALIAS, value: {type: A}} | the record's own name",
        "{type: Route53Provider/ALIAS, value: {type: MX, name: a}} | only A and AAAA",
        "{type: Route53Provider/ALIAS, values: []} | the list is empty",
        "{type: Route53Provider/ALIAS, values: [{type: A, name: a}, {type: A, name: b}]} | two targets",
      })
  void refusesWithPlaceAndCause(String record, String cause) {
    assertThatThrownBy(() -> read(record))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("eu.example.yaml:1: ", cause);
  }

  private PlannedContents read(String records) throws IOException {
    return PlanDirectory.read(
        Files.writeString(directory.resolve("eu.example.yaml"), "'': " + records));
  }
}
