package dev.holdfast.cli.drain;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.record.Network;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.ListDrainsResponse;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.v1.UndrainResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (arguments.size() == 1 && arguments.getFirst().matches("[0-9]{1,18}")) {
      long id = Long.parseLong(arguments.getFirst());
      console.show(end(client, id), () -> "Drain %d has ended.".formatted(id));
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
    List<DrainInForce> ended = new ArrayList<>();
    for (DrainInForce drain : touched) {
      endWithin(given, client, drain)
          .ifPresentOrElse(
              why -> console.note("Drain %d stays in force: %s".formatted(drain.getId(), why)),
              () -> ended.add(drain));
    }
    if (console.isJson() || !ended.isEmpty()) {
      console.show(
          ListDrainsResponse.newBuilder().addAllDrains(ended),
          () -> ended.stream().map(DrainText::ended).collect(Collectors.joining("\n")));
    }
    return ended.size() == touched.size() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  /// @return why the drain was not ended, if it was not
  private Optional<String> endWithin(
      List<Network> given, HoldfastClient client, DrainInForce drain) {
    if (!networks(drain).allMatch(own -> given.stream().anyMatch(one -> contains(one, own)))) {
      return Optional.of(
          "it covers %s, which is more than you named. To end all of it: holdfast undrain %d"
              .formatted(DrainText.networks(drain), drain.getId()));
    }
    try {
      end(client, drain.getId());
      return Optional.empty();
    } catch (NotPermittedException refused) {
      return Optional.of(refused.getMessage());
    }
  }

  private UndrainResponse end(HoldfastClient client, long id) {
    return client
        .drains()
        .undrain(UndrainRequest.newBuilder().setHeader(change.header()).setId(id).build());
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
