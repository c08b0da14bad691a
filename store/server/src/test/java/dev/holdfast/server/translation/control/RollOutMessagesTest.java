package dev.holdfast.server.translation.control;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import dev.holdfast.v1.RollOutPolicy;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollOutMessagesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          gate: GATE_KIND_APPROVAL                                    | policy.stage_percents
          stage_percents: [50, 10, 100] gate: GATE_KIND_APPROVAL      | policy.stage_percents
          stage_percents: 100 gate: GATE_KIND_HTTP gate_url: 'probe'  | policy.gate
          stage_percents: 100 gate: GATE_KIND_APPROVAL gate_query: 'up' | policy.gate
          """)
  void wrongPolicyIsInvalidInputThatNamesItsField(String text, String field) throws Exception {
    RollOutPolicy policy = TextFormat.parse("wait {seconds: 60} " + text, RollOutPolicy.class);

    assertThatThrownBy(() -> RollOutMessages.policy(policy))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageStartingWith("INVALID_ARGUMENT: " + field + ": ");
  }
}
