package dev.holdfast.cli.importing;

import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.v1.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The command that permits to delete names that answer, for those that `never-empty` refused.
final class OverrideHint {

  private final Set<String> names = new TreeSet<>();
  private int zones;

  /// Whether the store left out refusals, because they did not fit into its response.
  private boolean incomplete;

  void add(RuntimeException refusal) {
    if (refusal instanceof RefusedException refused && refused.names(NeverEmpty.RULE)) {
      zones++;
      incomplete |= refused.totalCount() > refused.refusals().size();
      refused.refusals().stream()
          .filter(one -> one.getRule().equals(NeverEmpty.RULE))
          .map(Refusal::getSubject)
          .forEach(names::add);
    }
  }

  Optional<String> text() {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "To delete these names: holdfast override grant --rule %s --at %s --uses %d --for 1h --reason TEXT, then add --override with the id it prints.%s%s"
                .formatted(
                    NeverEmpty.RULE,
                    String.join(",", names),
                    zones,
                    names.size() > Limits.NAMES_PER_CALL
                        ? " One override takes %d names.".formatted(Limits.NAMES_PER_CALL)
                        : "",
                    incomplete
                        ? " More names were refused than are listed here; --dry-run shows all that would be deleted."
                        : ""));
  }
}
