package dev.holdfast.cli.connect;

import dev.holdfast.cli.console.Console;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.ReadOptions;
import java.util.Optional;

/// An argument that a user may mean as a whole zone or as one name. The name of a zone stands for
/// the whole zone.
///
/// @param zone the zone that holds `name`
public record ZoneOrName(String zone, String name) {

  /// Asks the store for the zone. It reads the name's guards for that, because this call needs a
  /// role only for the name itself, and every release has it.
  ///
  /// @throws NotFoundException if the name is in no zone
  public static ZoneOrName of(HoldfastClient client, String typed, ReadOptions read) {
    var request = GetGuardsRequest.newBuilder().setName(typed).setRead(read).build();
    return new ZoneOrName(
        client.guards().at(request).getZone(), DomainName.ofEndpoint(typed).toString());
  }

  /// As [#of], but empty if the name is in no zone, or if the caller may not read it.
  public static Optional<ZoneOrName> find(HoldfastClient client, String typed, ReadOptions read) {
    try {
      return Optional.of(of(client, typed, read));
    } catch (NotFoundException | NotPermittedException _) {
      return Optional.empty();
    }
  }

  /// Prints a note if `typed` is a zone, for a command that has shown only the zone's apex.
  ///
  /// @param option with which the command covers the whole zone
  public static void noteIfApex(
      HoldfastClient client, Console console, String typed, ReadOptions read, String option) {
    find(client, typed, read)
        .filter(ZoneOrName::isZone)
        .ifPresent(it ->
            console.note(
                "This covers only the apex of the zone. For all its names, give '%s' instead."
                    .formatted(Advice.command(option + " %s", it.zone()))));
  }

  public boolean isZone() {
    return zone.equals(name);
  }
}
