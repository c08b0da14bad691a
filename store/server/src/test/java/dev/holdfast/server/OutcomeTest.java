package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.record.Digest;
import dev.holdfast.v1.GetOutcomeRequest;
import dev.holdfast.v1.GetOutcomeResponse;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OpenPlanResponse;
import dev.holdfast.v1.OutcomeServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.UnfreezeRequest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a caller that lost a response can request the outcome by the request's id.
class OutcomeTest {

  @RegisterExtension private static final OneNode ONE = new OneNode();

  private static GetOutcomeResponse outcome(String id) {
    return OutcomeServiceGrpc.newBlockingStub(ONE.node().channel())
        .getOutcome(GetOutcomeRequest.newBuilder().setRequestId(id).build());
  }

  private static RequestHeader header(String id) {
    return RequestHeader.newBuilder().setRequestId(id).build();
  }

  private static long open(String id) {
    return open(header(id)).getHeader().getRevision();
  }

  private static OpenPlanResponse open(RequestHeader header) {
    return ONE.node().plans().openPlan(OpenPlanRequest.newBuilder().setHeader(header).build());
  }

  /// The header of a request first sent five minutes ago.
  private static RequestHeader late(String id) {
    return header(id).toBuilder()
        .setTriedFor(com.google.protobuf.Duration.newBuilder().setSeconds(300))
        .build();
  }

  @BeforeAll
  static void sendFirstRequest() {
    open("first");
  }

  @Test
  void anAcceptedRequestHasItsRevision() {
    long revision = open("opened");
    GetOutcomeResponse outcome = outcome("opened");

    assertThat(outcome.getAccepted().getRevision()).isEqualTo(revision);
    assertThat(outcome.getAccepted().getResult()).matches("plan \\d+ opened");
    assertThat(outcome.getAccepted().hasAt()).isTrue();
  }

  @Test
  void aRefusedRequestHasItsReasons() {
    UnfreezeRequest unfreeze =
        UnfreezeRequest.newBuilder()
            .setHeader(header("refused"))
            .addEndpoints("api.example.")
            .build();
    Failures.of(Failure.Refused.class, () -> ONE.node().freezes().unfreeze(unfreeze));

    assertThat(outcome("refused").getRefused().getRefusalsList())
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.getRule()).isEqualTo("not-frozen");
          assertThat(refusal.getMessage()).contains("lists the freezes");
        });
  }

  @Test
  void anUnsentRequestIsUnknown() {
    GetOutcomeResponse outcome = outcome("never-sent");

    assertThat(outcome.hasUnknown()).isTrue();
    assertThat(outcome.getHeader().getRevision()).isPositive();
  }

  @Test
  void aForgottenRequestIsNotExecutedAgain() {
    assertThat(outcome("never-sent").getUnknown().hasForgottenBefore()).isFalse();
    assertThat(open(late("first")).getHeader().getRepeat()).isTrue();
    assertThat(open(late("lost")).getHeader().getRepeat()).isFalse();
    for (int i = 0; i < Limits.REMEMBERED_REQUESTS; i++) {
      ONE.replica()
          .submit(
              new Request(
                  Optional.of(new Request.Key("filler-" + i, Digest.ofContent(new byte[0]))),
                  "tester",
                  "",
                  new Command.CleanUp(1, Duration.ofDays(1), Optional.empty())))
          .join();
    }
    GetOutcomeResponse outcome = outcome("first");

    assertThat(outcome.getUnknown().hasForgottenBefore()).isTrue();
    assertThat(outcome("filler-" + (Limits.REMEMBERED_REQUESTS - 1)).hasAccepted()).isTrue();
    assertThat(Failures.of(Failure.OutcomeForgotten.class, () -> open(late("first"))).message())
        .startsWith("Request first was first sent 300 s ago");
    assertThat(outcome("first").hasUnknown()).isTrue();
  }

  @Test
  void refusesAnInvalidId() {
    assertThat(Failures.of(Failure.InvalidInput.class, () -> outcome("no id")).field())
        .isEqualTo("request_id");
  }
}
