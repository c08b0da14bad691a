package dev.holdfast.chaos.incident;

import dev.holdfast.lab.NameServer;
import java.nio.file.Path;
import java.util.Optional;

/// @param width of the terminal in columns; the timeline is 80 to 120 wide
/// @param colours whether the terminal shows colours
/// @param answersRequired from every node, for the result to count
/// @param traces the directory for the traces of Holdfast's nodes, if wanted
/// @param server a DNS server that the enactors of both sides write to as well, if wanted
public record IncidentOptions(
    int width,
    boolean colours,
    long answersRequired,
    Optional<Path> traces,
    Optional<NameServer.Kind> server) {

  private static final int NARROWEST = 80;
  private static final int WIDEST = 120;

  public static final IncidentOptions DEFAULT =
      new IncidentOptions(100, false, 500, Optional.empty(), Optional.empty());

  public IncidentOptions {
    width = Math.clamp(width, NARROWEST, WIDEST);
  }

  public IncidentOptions withTerminal(int columns, boolean showsColours) {
    return new IncidentOptions(columns, showsColours, answersRequired, traces, server);
  }

  /// Lets Holdfast's nodes write traces to `directory`, in a file named after each.
  public IncidentOptions withTraces(Path directory) {
    return new IncidentOptions(width, colours, answersRequired, Optional.of(directory), server);
  }

  public IncidentOptions withServer(NameServer.Kind kind) {
    return new IncidentOptions(width, colours, answersRequired, traces, Optional.of(kind));
  }
}
