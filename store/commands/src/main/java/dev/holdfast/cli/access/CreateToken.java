package dev.holdfast.cli.access;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.AddTokenResponse;
import dev.holdfast.v1.TsigAlgorithm;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Makes a bearer token or a TSIG key.
@Command(
    name = "create",
    description = {
      "Creates a bearer token or a TSIG key, and prints it once.",
      "The store keeps only a digest of a bearer token, so it cannot show the token" + " again.",
      "With --tsig, the command creates a key that signs DNS messages, and prints it as"
          + " a key file for dig, nsupdate and BIND.",
      "Standard output contains only the token or key, so you can redirect it to a" + " file."
    },
    footer = {
      "  (umask 077; holdfast access token create ci-1 --for planner-eu --expires-in 90d >"
          + " ci-1.token)",
      "  (umask 077; holdfast access token create ns2 --for secondaries --tsig > ns2.key)",
      "  dig -k ns2.key @127.0.0.1 -p 7211 eu.example. AXFR"
    })
final class CreateToken extends ClusterCommand {

  @Parameters(
      paramLabel = "ID",
      description = "An id for the token, of up to 63 of the characters a-z, 0-9, _ and -.")
  private String id;

  @Option(
      names = "--for",
      required = true,
      paramLabel = "PRINCIPAL",
      description = "The principal whose roles a caller with this token has.")
  private String principal;

  @Option(
      names = "--expires-in",
      converter = Durations.class,
      paramLabel = "TIME",
      description = "How long the token is valid, from 1s to 366d. Default: until it is revoked.")
  private Optional<Duration> expiresIn = Optional.empty();

  @Option(
      names = "--tsig",
      arity = "0..1",
      fallbackValue = "hmac-sha256",
      converter = TsigAlgorithms.class,
      paramLabel = "ALGORITHM",
      description =
          "Create a TSIG key instead of a bearer token. The algorithm is hmac-sha256 (the"
              + " default), hmac-sha384 or hmac-sha512.")
  private Optional<TsigAlgorithm> tsig = Optional.empty();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    BearerToken token = BearerToken.fresh(id);
    AddTokenRequest.Builder request =
        AddTokenRequest.newBuilder().setHeader(change.header()).setPrincipal(principal);
    expiresIn.map(Times::message).ifPresent(request::setExpiresIn);
    tsig.ifPresent(request::setTsigAlgorithm);
    AddTokenResponse response = client.access().addToken(token, request.build());
    console.note(
        "%s %s acts as %s %s. It is shown only this once:"
            .formatted(
                tsig.isPresent() ? "Key" : "Token",
                id,
                principal,
                response.hasExpiresAt()
                    ? "until " + Times.print(response.getExpiresAt())
                    : "until it is revoked"));
    console.out().println(tsig.map(algorithm -> keyFile(token, algorithm)).orElseGet(token::text));
    console.out().flush();
    return ExitCode.DONE;
  }

  /// As `tsig-keygen` prints it. The key is the digest that the store received.
  private static String keyFile(BearerToken token, TsigAlgorithm algorithm) {
    return "key \"%s\" {%n\talgorithm %s;%n\tsecret \"%s\";%n};"
        .formatted(
            token.id(),
            TsigAlgorithms.text(algorithm),
            Base64.getEncoder().encodeToString(token.secretDigest()));
  }
}
