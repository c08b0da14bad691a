package dev.holdfast.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.holdfast.contract.Failure;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PooledRecordSet;
import io.grpc.StatusRuntimeException;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: the limits of the API apply to requests, and never to the messages of a node.
class RequestLimitsTest {

  static Stream<Arguments> beyondALimit() {
    return Stream.of(
        at("check.rise", it -> it.getCheckBuilder().setRise(101)),
        at("check.interval_millis", it -> it.getCheckBuilder().setIntervalMillis(99)),
        at("check.interval_millis", it -> it.getCheckBuilder().setIntervalMillis(3_600_001)),
        at("check.host", it -> it.getCheckBuilder().setHost("[2001:db8::1]")),
        at("check.path", it -> it.getCheckBuilder().setPath("/a b")),
        at("pools", it -> it.addAllPools(Collections.nCopies(100, it.getPools(0)))),
        at("pools[0].name", it -> it.getPoolsBuilder(0).setName("x".repeat(256))),
        at("rules[0].places[0]", it -> it.getRulesBuilder(0).setPlaces(0, "EU-ZZ")),
        at(
            "values",
            it ->
                it.clearWeights()
                    .clearValues()
                    .addAllValues(
                        IntStream.range(0, 1001)
                            .mapToObj(i -> "10.0.%d.%d".formatted(i / 256, i % 256))
                            .toList())));
  }

  private static Arguments at(String path, Consumer<PooledRecordSet.Builder> change) {
    return Arguments.of(path, changed(change));
  }

  private static dev.holdfast.v1.Definition changed(Consumer<PooledRecordSet.Builder> change) {
    var message = DefinitionMessages.message(new Samples(0).definition(30)).toBuilder();
    change.accept(message.getPooledBuilder(0));
    return message.build();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("beyondALimit")
  void aClientReadsWhatARequestMayNotState(String path, dev.holdfast.v1.Definition message) {
    var sent = PlannedEndpoint.newBuilder().setName("www.example.").setDefinition(message).build();
    var refusal =
        catchThrowableOfType(
            StatusRuntimeException.class, () -> EndpointMessages.desired(List.of(sent)));

    assertThat(Failure.of(refusal))
        .isInstanceOfSatisfying(
            Failure.InvalidInput.class,
            it -> assertThat(it.field()).isEqualTo("endpoints[0].definition.pooled[0]." + path));
    assertThat(DefinitionMessages.message(DefinitionMessages.definition(message)))
        .isEqualTo(message);
  }

  @Test
  void aClientDoesNotGuessAPolicyOfALaterRelease() {
    assertThatThrownBy(() -> DefinitionMessages.definition(changed(it -> it.setPolicyValue(99))))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessageEndingWith("has a policy of a later release; upgrade this program");
  }

  @Test
  void aPlannerReadsAHeadOfALaterReleaseCautiously() {
    var message = HeadMessages.message(new Samples(0).head()).toBuilder().setExtentValue(99);
    message.getOwnCopyBuilder().setStandingValue(99);

    HeadStatus head = HeadMessages.head(message.build());

    assertThat(head.extent()).isEqualTo(HeadProgress.Extent.NAMES_MISSING);
    assertThat(head.ownCopy().map(Head.Copy::standing)).contains(VersionComparison.NOT_COMPARABLE);
  }
}
