package dev.holdfast.cli.access;

import dev.holdfast.access.Token;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.AddTokenResponse;
import dev.holdfast.v1.TsigAlgorithm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// Makes a bearer token or a TSIG key.
@Command(
    name = "create",
    description = {
      "Creates a bearer token or a TSIG key, and prints it once.",
      "The store keeps only a digest of a bearer token, so it cannot show the token" + " again.",
      "With --tsig, the command creates a key that signs zone transfers (AXFR/IXFR) and RFC 2136"
          + " dynamic updates, and prints it as a key file for dig, nsupdate and BIND.",
      "With --import, the store takes a TSIG key that clients already have, and the command does not print it.",
      "Standard output contains only the token or key, so you can redirect it to a" + " file."
    },
    footer = {
      "  (umask 077; holdfast access token create ci-1 --for planner-eu --expires-in 90d >"
          + " ci-1.token)",
      "  (umask 077; holdfast access token create ns2 --for secondaries --tsig > ns2.key)",
      "  dig -k ns2.key @127.0.0.1 -p 7211 eu.example. AXFR",
      "  holdfast access token create dhcp1.eu.example --for dhcp --import /etc/bind/ddns.key",
      "  (umask 077; holdfast access token create acme --for acme --tsig --types TXT"
          + " --first-label _acme-challenge > acme.key)"
    })
final class CreateToken extends ClusterCommand {

  /// Stands for `--tsig` without a value: the algorithm in the imported file, or else hmac-sha256.
  private static final String DEFAULT_ALGORITHM = "default";

  @Parameters(
      paramLabel = "ID",
      description =
          "An id for the token, of up to 63 of the characters a-z, 0-9, _ and -."
              + " For a TSIG key, this is its name, which may have dots.")
  private String id;

  @Option(
      names = "--for",
      required = true,
      paramLabel = "PRINCIPAL",
      description = "The principal whose roles a client with this token has.")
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
      fallbackValue = DEFAULT_ALGORITHM,
      paramLabel = "ALGORITHM",
      description =
          "Create a TSIG key instead of a bearer token. The algorithm is hmac-sha256 (the"
              + " default), hmac-sha384 or hmac-sha512."
              + " An imported key may also have hmac-sha224, hmac-sha1 or hmac-md5.")
  private Optional<String> tsig = Optional.empty();

  @Option(
      names = "--import",
      paramLabel = "FILE",
      description =
          "Keep an existing TSIG key. The file is a key file of BIND, from which the key ID"
              + " is taken with its algorithm, or has only the secret in base64.")
  private Optional<Path> imported = Optional.empty();

  @Option(
      names = "--types",
      paramLabel = "TYPES",
      description =
          "Limit the TSIG key to DNS updates of these record types, such as TXT or A,AAAA,DHCID.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--first-label",
      paramLabel = "LABEL",
      description =
          "Limit the TSIG key to DNS updates of names with this first label, such as"
              + " _acme-challenge.")
  private Optional<String> firstLabel = Optional.empty();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    AddTokenRequest.Builder request = request();
    Optional<TsigAlgorithm> stated = statedAlgorithm();
    if (imported.isPresent()) {
      ImportedKey key = ImportedKey.read(imported.get(), request.getTokenId(), stated);
      byte[] secret = key.secret().toBytes();
      AddTokenResponse response =
          client.access().addKey(secret, request.setTsigAlgorithm(key.algorithm()).build());
      console.show(
          response,
          () ->
              "%s It is imported with %s and a secret of %s."
                  .formatted(
                      summary(request, response),
                      TsigAlgorithms.text(key.algorithm()),
                      Texts.counted(secret.length, "byte")));
      return ExitCode.DONE;
    }
    TsigAlgorithm algorithm = stated.orElse(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256);
    if (!TsigAlgorithms.isForNewKeys(algorithm)) {
      throw CommandException.usage(
          "%s is only for keys that you --import. Use hmac-sha256, hmac-sha384 or hmac-sha512."
              .formatted(TsigAlgorithms.text(algorithm)));
    }
    BearerToken token = BearerToken.fresh(request.getTokenId());
    AddTokenResponse response =
        isKey()
            ? client
                .access()
                .addKey(token.secretDigest(), request.setTsigAlgorithm(algorithm).build())
            : client.access().addToken(token, request.build());
    console.note(summary(request, response) + " It is shown only this once:");
    console.out().println(isKey() ? keyFile(token, algorithm) : token.text());
    console.out().flush();
    return ExitCode.DONE;
  }

  private boolean isKey() {
    return tsig.isPresent() || imported.isPresent();
  }

  private Optional<TsigAlgorithm> statedAlgorithm() {
    try {
      return tsig.filter(it -> !it.equals(DEFAULT_ALGORITHM)).map(new TsigAlgorithms()::convert);
    } catch (TypeConversionException unknown) {
      throw CommandException.usage("--tsig: " + unknown.getMessage());
    }
  }

  private AddTokenRequest.Builder request() {
    if (!isKey() && (!types.isEmpty() || firstLabel.isPresent())) {
      throw CommandException.usage(
          "Only a TSIG key can have --types or --first-label. Add --tsig.");
    }
    // An unset variable in a script must not make a key without a limit.
    List<String> listed =
        types.stream().flatMap(it -> Stream.of(it.split(",", -1))).map(String::strip).toList();
    if (listed.contains("") || firstLabel.filter(String::isEmpty).isPresent()) {
      throw CommandException.usage(
          "--types or --first-label has an empty value. Give one such as TXT or _acme-challenge.");
    }
    AddTokenRequest.Builder request =
        AddTokenRequest.newBuilder()
            .setHeader(change.header())
            .setPrincipal(principal)
            .addAllOnlyTypes(listed);
    firstLabel.ifPresent(request::setOnlyFirstLabel);
    expiresIn.map(TimeMessages::message).ifPresent(request::setExpiresIn);
    return request.setTokenId(isKey() ? idOfKey(id) : id);
  }

  static String idOfKey(String name) {
    try {
      return Token.idOfKey(name);
    } catch (IllegalArgumentException noName) {
      throw CommandException.usage("ID: " + noName.getMessage());
    }
  }

  private String summary(AddTokenRequest.Builder request, AddTokenResponse response) {
    String limit = ListTokens.limit(request.getOnlyTypesList(), request.getOnlyFirstLabel());
    return "%s %s acts as %s %s%s."
        .formatted(
            isKey() ? "Key" : "Token",
            request.getTokenId(),
            principal,
            response.hasExpiresAt()
                ? "until " + Times.print(response.getExpiresAt())
                : "until it is revoked",
            limit.isEmpty() ? "" : ", and only updates " + limit);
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
