package dev.holdfast.cli.access;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.RevokeTokenRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Makes a token useless.
@Command(
    name = "revoke",
    description = {
      "Revokes a bearer token or a TSIG key.",
      "Its principal keeps its roles and its other tokens."
    },
    footer = "  holdfast access token revoke ci-1 --reason 'was in a log'")
final class RevokeToken extends ClusterCommand {

  @Parameters(paramLabel = "ID", description = "The id of the token, or the name of the TSIG key.")
  private String id;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    RevokeTokenRequest request =
        RevokeTokenRequest.newBuilder()
            .setHeader(change.header())
            .setTokenId(CreateToken.idOfKey(id))
            .build();
    console.show(client.access().revokeToken(request), () -> "Token %s is revoked.".formatted(id));
    return ExitCode.DONE;
  }
}
