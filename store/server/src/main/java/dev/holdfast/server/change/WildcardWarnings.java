package dev.holdfast.server.change;

import dev.holdfast.access.Area;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.review.ShadowedName;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Warns of the names that a change [shadows][ShadowedName].
public final class WildcardWarnings {

  private static final int MAX_LISTED = 9;

  private WildcardWarnings() {}

  /// The warnings of a direct write.
  public static List<String> of(Command command, State before, State after, String caller) {
    List<DomainName> named =
        switch (command) {
          case Command.PutRecordSets put -> put.puts().stream().map(Command.Put::owner).toList();
          case Command.DeleteRecordSets delete ->
              new Command.Branch(List.of(), delete.deletions()).endpoints(before).toList();
          case Command.Transact it ->
              Stream.concat(it.then().endpoints(before), it.otherwise().endpoints(before)).toList();
          case Command _ -> List.of();
        };
    return texts(ShadowedName.byChange(before.zones(), after.zones(), named), after, caller);
  }

  /// The warnings of a plan. Names that a stage, a freeze or a guard holds count too, because they
  /// can go live later without another review.
  ///
  /// @param retired the names that would be deleted, because they have left the plan files
  public static List<String> of(
      State state,
      PlanPreview preview,
      SortedTable<DomainName, RecordSets> endpoints,
      Set<DomainName> retired,
      String caller) {
    Zones zones = state.zones();
    Function<DomainName, Wanted> after =
        owner -> {
          if (endpoints.containsKey(owner)
              && !(preview.at(owner) instanceof PlanPreview.Verdict.Overtaken)) {
            return preview.changeAt(owner).after();
          }
          return retired.contains(owner) ? Wanted.NONE : zones.at(owner).wanted();
        };
    List<DomainName> addedOrDeleted = new ArrayList<>(retired);
    endpoints.forEach((owner, planned) -> {
      if (planned.isEmpty() || zones.contents(owner).isEmpty()) {
        addedOrDeleted.add(owner);
      }
    });
    return texts(ShadowedName.byChange(zones, after, addedOrDeleted), state, caller);
  }

  private static List<String> texts(List<ShadowedName> found, State state, String caller) {
    if (found.isEmpty()) {
      return List.of();
    }
    Predicate<DomainName> isReadable = it -> Permissions.mayRead(state, caller, new Area.Name(it));
    List<String> texts = new ArrayList<>();
    found.stream()
        .limit(MAX_LISTED)
        .forEach(it -> texts.add("Warning: with this change, " + it.text(isReadable) + "."));
    if (found.size() > MAX_LISTED) {
      texts.add(
          "Warning: %d names in all lose the address of a wildcard in this way."
              .formatted(found.size()));
    }
    return texts;
  }
}
