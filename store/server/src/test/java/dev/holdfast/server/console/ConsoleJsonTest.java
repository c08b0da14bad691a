package dev.holdfast.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.GetHistoryResponse;
import org.junit.jupiter.api.Test;

/// Goal: the console gets a routing policy in the lines that the commands print, beside its fields.
class ConsoleJsonTest {

  private final GetHistoryResponse.Builder response = GetHistoryResponse.newBuilder();

  @Test
  void aRoutingPolicyKeepsItsFieldsAndGainsItsLines() {
    response
        .addContentsBuilder()
        .getDefinitionBuilder()
        .addAliasesBuilder()
        .setType("A")
        .setTtlSeconds(60)
        .setTarget("cdn.example.");

    assertThat(ConsoleJson.DIALECT.print(response))
        .contains("\"aliases\":[{\"type\":\"A\",\"ttlSeconds\":60,\"target\":\"cdn.example.\"}]")
        .contains("\"planFileLines\":[\"A 60 ALIAS cdn.example.\"]");
  }

  @Test
  void aPolicyThatThisReleaseCannotReadDoesNotFailTheResponse() {
    response.addContentsBuilder().getDefinitionBuilder().addAliasesBuilder().setType("A");

    assertThat(ConsoleJson.DIALECT.print(response)).contains("cannot show the routing policy");
  }
}
