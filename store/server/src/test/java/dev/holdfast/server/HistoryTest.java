package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GetHistoryResponse;
import dev.holdfast.v1.GetZoneRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.SetHistoryLimitRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: the earlier contents of an endpoint can be listed with their authors, and restored.
class HistoryTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner planner = one.plannerOfNewZone();
  private final String api = planner.name("api");

  private final List<Long> generations = new ArrayList<>();

  @BeforeEach
  void changeTheEndpointThreeTimes() {
    generations.addFirst(planner.importZone(address(api, "192.0.2.1")));
    for (int i = 2; i <= 3; i++) {
      generations.addFirst(planner.seal(address(api, "192.0.2." + i)));
      planner.enactAll(generations.getFirst());
    }
  }

  private GetHistoryResponse history(GetHistoryRequest.Builder request) {
    return one.node().recordSets().getHistory(request.setName(api).build());
  }

  private void keep(int contents) {
    assertThat(
            one.node()
                .zones()
                .setHistoryLimit(
                    SetHistoryLimitRequest.newBuilder()
                        .setZone(planner.zone())
                        .setContents(contents)
                        .build())
                .getZone()
                .getHistoryLimit())
        .isEqualTo(contents);
  }

  @Test
  void beginsWithTheLiveEntryAndNamesEachAuthor() {
    GetHistoryResponse history = history(GetHistoryRequest.newBuilder());

    assertThat(history.getContentsList())
        .extracting(LiveEndpoint::getGeneration)
        .isEqualTo(generations);
    assertThat(history.getContents(2).getRecordSets(0).getValuesList())
        .containsExactly("192.0.2.1");
    assertThat(history.getContents(2).getAuthor()).isEqualTo("tester");
    assertThat(history.getContents(2).hasEnactedAt()).isTrue();
    assertThat(history.getHistoryLimit()).isEqualTo(10);
    assertThat(history.hasFreeze()).isFalse();
  }

  @Test
  void returnsTheHistoryInPages() {
    GetHistoryRequest.Builder request =
        GetHistoryRequest.newBuilder().setPage(PageRequest.newBuilder().setPageSize(2));
    GetHistoryResponse first = history(request);
    request.getPageBuilder().setPageToken(first.getNextPageToken());

    assertThat(first.getContentsCount()).isEqualTo(2);
    assertThat(history(request).getContentsList())
        .singleElement()
        .extracting(LiveEndpoint::getGeneration)
        .isEqualTo(generations.getLast());
  }

  @Test
  void rollsBackToTheOldestEntry() {
    one.node()
        .plans()
        .rollBack(
            RollBackRequest.newBuilder()
                .addEndpoints(api)
                .setToGeneration(generations.getLast())
                .build());

    GetHistoryResponse history = history(GetHistoryRequest.newBuilder());
    assertThat(history.getContentsCount()).isEqualTo(4);
    assertThat(history.getContents(0).getRecordSets(0).getValuesList())
        .containsExactly("192.0.2.1");
  }

  @Test
  void aLowerLimitAppliesFromTheNextChange() {
    keep(1);
    assertThat(history(GetHistoryRequest.newBuilder()).getContentsCount()).isEqualTo(3);

    planner.enactAll(planner.seal(address(api, "192.0.2.4")));

    GetHistoryResponse history = history(GetHistoryRequest.newBuilder());
    assertThat(history.getContentsCount()).isEqualTo(2);
    assertThat(history.getHistoryLimit()).isEqualTo(1);
    assertThat(
            one.node()
                .zones()
                .getZone(GetZoneRequest.newBuilder().setName(planner.zone()).build())
                .getZone()
                .getHistoryLimit())
        .isEqualTo(1);
  }

  @Test
  void refusesAnInvalidLimitAndAMissingZone() {
    assertThat(
            Failures.of(
                    Failure.InvalidInput.class,
                    () ->
                        one.node()
                            .zones()
                            .setHistoryLimit(
                                SetHistoryLimitRequest.newBuilder()
                                    .setZone(planner.zone())
                                    .build()))
                .field())
        .isEqualTo("contents");
    assertThat(Failures.of(Failure.InvalidInput.class, () -> keep(101)).problem())
        .contains("0..100");
    assertThat(
            Failures.refusal(() ->
                    one.node()
                        .zones()
                        .setHistoryLimit(
                            SetHistoryLimitRequest.newBuilder()
                                .setZone("nowhere.")
                                .setContents(3)
                                .build()))
                .getRule())
        .isEqualTo("no-such-zone");
  }

  @Test
  void aNameThatWasNeverLiveHasNoHistory() {
    assertThat(
            Failures.of(
                    Failure.NotFound.class,
                    () ->
                        one.node()
                            .recordSets()
                            .getHistory(
                                GetHistoryRequest.newBuilder()
                                    .setName(planner.name("new"))
                                    .build()))
                .message())
        .contains("Nothing was ever live at " + planner.name("new"));
  }
}
