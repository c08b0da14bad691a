package dev.holdfast.protocol.verdicts;

import dev.holdfast.protocol.state.State;
import java.util.Map;

/// What decides, beside the reports, whose votes count: the roles, and the zones that they are
/// over. One command never both creates and deletes a zone.
public record VoterRoles(Map<?, ?> grants, int zones) {
  public static VoterRoles of(State state) {
    return state.access().enabled()
        ? new VoterRoles(state.access().grants(), state.zones().byName().size())
        : new VoterRoles(Map.of(), -1);
  }
}
