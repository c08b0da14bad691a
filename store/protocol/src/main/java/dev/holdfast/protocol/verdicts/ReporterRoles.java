package dev.holdfast.protocol.verdicts;

import dev.holdfast.protocol.state.State;
import java.util.Map;

/// What decides, beside the reports, whose votes count: the roles, and the zones that they are
/// over. One command never both creates and deletes a zone.
public record ReporterRoles(Map<?, ?> grants, int zones) {
  public static ReporterRoles of(State state) {
    return state.access().enabled()
        ? new ReporterRoles(state.access().grants(), state.zones().byName().size())
        : new ReporterRoles(Map.of(), -1);
  }
}
