package dev.holdfast.cli.drain;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drain.NetworkText;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.Network;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainResponse;
import dev.holdfast.v1.Effect;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.SurveyDrainRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Starts a drain and waits for its effect, or previews it.
@Command(
    name = "drain",
    description = {
      "Takes the addresses of a site, a load balancer or one backend out of all pools.",
      "Names then answer with the other addresses of each pool, or those of the next pool. A drain"
          + " keeps the last healthy address of a record set, and freezes and guards still apply."
          + " The command waits until all nodes answer without the addresses, and lists the"
          + " names that keep one, with the cause.",
      "The exit code is 0 if no name answers with the addresses any more, and 1 if some do. It is"
          + " 3 if a node has not confirmed the change. The drain stays in force in each case, until"
          + " it expires or you run 'holdfast undrain'."
    },
    footer = {
      "  holdfast drain 192.0.2.0/24 --dry-run",
      "  holdfast drain 192.0.2.0/24 2001:db8:1::/48 --reason 'power work at site 1' --for 2h",
      "  holdfast drain 192.0.2.7 --zone eu.example. --reason 'replacing the load balancer'"
    })
public final class StartDrain extends ClusterCommand {

  @Parameters(
      paramLabel = "NETWORK",
      arity = "1..*",
      description = "A network such as 192.0.2.0/24, or a single address.")
  private List<String> networks = new ArrayList<>();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = {
        "Drain only in this zone. You can repeat this option and --suffix.",
        "Default: the whole store or, if your role operator covers only parts of it, all those"
            + " parts."
      })
  private List<String> zones = new ArrayList<>();

  @Option(
      names = "--suffix",
      paramLabel = "NAME",
      description = "Drain only at this name and the names below it.")
  private List<String> suffixes = new ArrayList<>();

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = Durations.Positive.class,
      description =
          "Let the drain expire after this time, such as 2h. Default: it lasts until 'holdfast"
              + " undrain'.")
  private Optional<Duration> validFor = Optional.empty();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description =
          "Why you drain. It is required, except with --dry-run. The list of drains and the audit"
              + " log show this text.")
  private String reason = "";

  @Option(
      names = "--dry-run",
      description =
          "Change nothing, and show what would become of each name. The exit code is 1 if a name"
              + " would keep one of the addresses.")
  private boolean dryRun;

  @Option(
      names = "--force",
      description =
          "Also remove the last healthy address of a name, which then answers with backends that"
              + " are down.")
  private boolean force;

  @Option(
      names = "--no-wait",
      description =
          "Return as soon as the drain is stored. 'holdfast drains ID' shows its progress.")
  private boolean noWait;

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description =
          "Retry an attempt whose result is unknown, with the request id that it printed. The"
              + " retry is idempotent: the store makes the change only once, even if the earlier"
              + " attempt succeeded.")
  private String requestId = "";

  @Mixin private ScanOptions scan = new ScanOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws InterruptedException {
    scan.check();
    List<String> checked = networks.stream().map(text -> network(text).toString()).toList();
    DrainRequest.Builder request =
        DrainRequest.newBuilder()
            .setHeader(ChangeOptions.headerOfAct(reason, requestId))
            .addAllNetworks(checked)
            .addAllScopes(scopes())
            .setForce(force);
    validFor.map(TimeMessages::message).ifPresent(request::setValidFor);
    if (dryRun) {
      return scan.preview(
          client,
          console,
          SurveyDrainRequest.newBuilder()
              .addAllNetworks(checked)
              .addAllScopes(scopes())
              .setForce(force)
              .build(),
          previewEffect(client, request));
    }
    if (reason.isBlank()) {
      throw CommandException.usage("Give the reason for the drain with --reason.");
    }
    DrainResponse response = client.drains().drain(request.build());
    DrainInForce drain = response.getDrain();
    if (drain.getNetworksCount() == 0) {
      throw CommandException.refused("Drain %d has ended already.".formatted(drain.getId()));
    }
    String started =
        EffectText.after(
            "%s To end it: holdfast undrain %d".formatted(DrainText.started(drain), drain.getId()),
            response.getHeader());
    if (noWait || !console.isJson()) {
      console.show(response, () -> started);
    } else {
      console.note(started);
    }
    if (request.getScopesCount() == 0 && !drain.getScopes(0).getStore()) {
      console.note(
          "You are not an operator of the whole store, so the drain covers only your scopes."
              + " Other names may still answer with the addresses.");
    }
    if (force) {
      console.note(
          "The drain is forced, so names may be left with dead backends. 'holdfast conditions' lists them.");
    }
    return noWait ? ExitCode.DONE : scan.await(client, console, drain.getId());
  }

  /// The effect is absent for a caller who may only read, and at a node of an older release. Both
  /// still get the survey.
  private static Optional<Effect> previewEffect(
      HoldfastClient client, DrainRequest.Builder request) {
    try {
      return Optional.of(
              client
                  .cluster()
                  .preview(OperatorAction.newBuilder().setDrain(request).build())
                  .getHeader())
          .filter(ResponseHeader::hasEffect)
          .map(ResponseHeader::getEffect);
    } catch (RefusedException refused) {
      if (refused.names(Rule.FORMAT_NOT_YET)) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  private List<AccessScope> scopes() {
    return Stream.concat(
            zones.stream().map(zone -> AccessScope.newBuilder().setZone(zone).build()),
            suffixes.stream().map(name -> AccessScope.newBuilder().setSuffix(name).build()))
        .toList();
  }

  static Network network(String text) {
    try {
      return NetworkText.parse(text);
    } catch (IllegalArgumentException wrong) {
      throw CommandException.usage(wrong.getMessage());
    }
  }
}
