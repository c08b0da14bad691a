package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.RecordSetClient;
import dev.holdfast.v1.RecordSet;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: the short `get` of the Java client returns what its short `put` has written.
class RecordSetClientTest {

  @RegisterExtension private static final OneNode ONE = new OneNode();

  @AutoClose
  private final HoldfastClient client =
      HoldfastClient.connect(List.of(ONE.config().self().grpc().toString()));

  private final RecordSetClient records = client.recordSets();

  @BeforeAll
  static void importZone() {
    ONE.planner().importZone();
  }

  @Test
  void getReturnsTheRecordSetOfItsTypeInAnySpelling() {
    records.put("www.example.", 60, "A", "192.0.2.1", "192.0.2.2");
    records.put("www.example.", 300, "TXT", List.of("\"blue\""));

    assertThat(records.get("WWW.example", "a").orElseThrow())
        .returns(60, RecordSet::getTtlSeconds)
        .returns(List.of("192.0.2.1", "192.0.2.2"), it -> List.copyOf(it.getValuesList()));
    assertThat(records.get("www.example.", "TXT").orElseThrow().getValuesList())
        .containsExactly("\"blue\"");
    assertThat(records.get("www.example.", "AAAA")).isEmpty();
    assertThat(records.get("none.example.", "A")).isEmpty();
  }

  @Test
  void getFindsADsRecordThatPutHasGivenToTheParentZone() {
    String ds = "12345 13 2 " + "AB".repeat(32);
    new Planner(ONE.node(), "child.example.").importZone();
    records.put("child.example.", 60, "DS", ds);

    assertThat(records.get("child.example.", "DS").orElseThrow().getValues(0))
        .isEqualToIgnoringCase(ds);
  }

  @Test
  void anUnknownTypeAndAPutWithoutValuesAreInvalid() {
    assertThatThrownBy(() -> records.get("www.example.", "AA"))
        .isInstanceOf(InvalidInputException.class);
    assertThatThrownBy(() -> records.put("www.example.", 60, "A"))
        .isInstanceOf(InvalidInputException.class);
  }
}
