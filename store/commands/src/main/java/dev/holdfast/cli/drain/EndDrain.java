package dev.holdfast.cli.drain;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.record.Network;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.ListDrainsResponse;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.v1.UndrainResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Ends drains.
@Command(
    name = "undrain",
    description = {
      "Ends a drain, so that names answer with its addresses again.",
      "An address stays out of the answers while its health check fails, or while another drain"
          + " covers it. The command does not wait until the answers have changed."
    },
    footer = {
      "  holdfast undrain 1742",
      "  holdfast undrain 192.0.2.0/24 2001:db8:1::/48 --reason 'site 1 has power again'"
    })
public final class EndDrain extends ClusterCommand {

  @Parameters(
      paramLabel = "ID|NETWORK",
      arity = "1..*",
      description =
          "The id of a drain, or networks and addresses. Networks select every drain whose"
              + " networks all lie within them.")
  private List<String> arguments = new ArrayList<>();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (arguments.size() == 1 && arguments.getFirst().matches("[0-9]{1,18}")) {
      long id = Long.parseLong(arguments.getFirst());
      if (dryRun.isAsked()) {
        return preview(client, console, id);
      }
      UndrainResponse response = end(client, id);
      console.show(
          response,
          () -> EffectText.after("Drain %d has ended.".formatted(id), response.getHeader()));
      return ExitCode.DONE;
    }
    List<Network> given = arguments.stream().map(StartDrain::network).toList();
    if (!change.header().getRequestId().isEmpty()) {
      throw CommandException.usage(
          "--request-id needs the id of a drain. With networks, repeat the command without it.");
    }
    List<DrainInForce> touched =
        client
            .drains()
            .list(ListDrainsRequest.getDefaultInstance())
            .filter(drain -> networks(drain).anyMatch(own -> overlaps(own, given)))
            .toList();
    if (touched.isEmpty()) {
      throw CommandException.refused(
          "No drain covers %s. 'holdfast drains' lists the drains."
              .formatted(String.join(", ", arguments)));
    }
    List<DrainInForce> within = new ArrayList<>();
    for (DrainInForce drain : touched) {
      if (networks(drain).allMatch(own -> given.stream().anyMatch(one -> contains(one, own)))) {
        within.add(drain);
      } else {
        console.note(
            "Drain %d stays in force: it covers %s, which is more than you named. To end all of it: holdfast undrain %d"
                .formatted(drain.getId(), DrainText.networks(drain), drain.getId()));
      }
    }
    ExitCode code =
        dryRun.isAsked() ? previewOne(client, console, within) : endAll(client, console, within);
    return within.size() == touched.size() ? code : ExitCode.REFUSED;
  }

  private ExitCode endAll(HoldfastClient client, Console console, List<DrainInForce> drains) {
    ListDrainsResponse.Builder ended = ListDrainsResponse.newBuilder();
    List<String> texts = new ArrayList<>();
    for (DrainInForce drain : drains) {
      try {
        texts.add(EffectText.after(DrainText.ended(drain), end(client, drain.getId()).getHeader()));
        ended.addDrains(drain);
      } catch (NotPermittedException refused) {
        console.note("Drain %d stays in force: %s".formatted(drain.getId(), refused.getMessage()));
      }
    }
    if (console.isJson() || !texts.isEmpty()) {
      console.show(ended, () -> String.join("\n", texts));
    }
    return texts.size() == drains.size() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  /// The effect of ending a second drain depends on the end of the first, which a dry run does not
  /// make.
  private static ExitCode previewOne(
      HoldfastClient client, Console console, List<DrainInForce> drains) {
    if (drains.size() > 1) {
      throw CommandException.usage(
          "--dry-run shows the end of one drain, and these networks select several. Give one of these ids: %s."
              .formatted(Texts.listed(drains.stream().map(DrainInForce::getId).toList(), true)));
    }
    return drains.isEmpty()
        ? ExitCode.REFUSED
        : preview(client, console, drains.getFirst().getId());
  }

  private static ExitCode preview(HoldfastClient client, Console console, long id) {
    return DryRun.show(
        client,
        console,
        OperatorAction.newBuilder().setUndrain(UndrainRequest.newBuilder().setId(id)));
  }

  private UndrainResponse end(HoldfastClient client, long id) {
    return client
        .drains()
        .undrain(UndrainRequest.newBuilder().setHeader(change.headerOfAct()).setId(id).build());
  }

  private static Stream<Network> networks(DrainInForce drain) {
    return drain.getNetworksList().stream().map(Network::of);
  }

  private static boolean overlaps(Network one, List<Network> others) {
    return others.stream().anyMatch(other -> contains(one, other) || contains(other, one));
  }

  private static boolean contains(Network outer, Network inner) {
    return outer.prefixBits() <= inner.prefixBits() && outer.holds(inner.base());
  }
}
