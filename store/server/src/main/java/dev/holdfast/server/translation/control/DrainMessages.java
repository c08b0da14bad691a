package dev.holdfast.server.translation.control;

import dev.holdfast.access.Scope;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drain.Drain;
import dev.holdfast.drain.NetworkText;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Network;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.UndrainRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Requests and responses of the drain service.
public final class DrainMessages {

  private DrainMessages() {}

  /// Reads networks and single addresses.
  public static List<Network> networks(List<String> texts) {
    Field field = Field.of("networks");
    field.count(texts.size(), 1, Drain.MAX_NETWORKS, "networks");
    List<Network> networks = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      try {
        networks.add(NetworkText.parse(texts.get(i)));
      } catch (IllegalArgumentException wrong) {
        throw field.at(i).invalid(wrong.getMessage());
      }
    }
    return networks.stream().distinct().sorted().toList();
  }

  public static List<Scope> scopes(List<AccessScope> messages) {
    Field field = Field.of("scopes");
    field.count(messages.size(), 0, Drain.MAX_SCOPES, "scopes");
    return IntStream.range(0, messages.size())
        .mapToObj(i -> AccessRequests.scope(field.at(i), messages.get(i)))
        .distinct()
        .sorted()
        .toList();
  }

  public static Command undrain(UndrainRequest request) {
    return new Command.Undrain(Field.of("id").number(request.getId(), 1, Long.MAX_VALUE));
  }

  /// A drain that has not been started.
  public static DrainInForce preview(Drain drain) {
    return requested(drain, drain.scopes()).build();
  }

  private static DrainInForce.Builder requested(Drain drain, List<Scope> scopes) {
    return DrainInForce.newBuilder()
        .setForced(drain.isForced())
        .addAllNetworks(drain.networks().stream().map(Network::toString).toList())
        .addAllScopes(scopes.stream().map(AccessMessages::scope).toList());
  }

  /// @param visible those of the drain's scopes that the caller may see
  public static DrainInForce drain(Drain drain, List<Scope> visible) {
    DrainInForce.Builder message =
        requested(drain, visible)
            .setId(drain.id())
            .setHiddenScopeCount(drain.scopes().size() - visible.size())
            .setDrainedBy(drain.by().author())
            .setReason(drain.by().reason())
            .setDrainedAt(TimeMessages.message(drain.by().at()));
    drain.until().ifPresent(end -> message.setUntil(TimeMessages.message(end)));
    return message.build();
  }
}
