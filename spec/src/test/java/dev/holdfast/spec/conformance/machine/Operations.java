package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Bounds;
import dev.holdfast.spec.conformance.SpecCommand;
import dev.holdfast.spec.conformance.SpecState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Lists and builds the commands that one [dev.holdfast.spec.conformance.Concern] adds.
final class Operations {

  private Operations() {}

  /// All of them within the bounds.
  static Set<SpecCommand> all(Bounds bounds) {
    Set<SpecCommand> all = new HashSet<>();
    switch (bounds.concern()) {
      case PLANS -> {
        addTransactions(bounds, all);
        addForgetting(bounds, all);
      }
      case CLAIMS -> {
        bounds.targets().forEach(target -> addOfTarget(target, bounds, all));
        addForgetting(bounds, all);
      }
      case FREEZE -> addFreezes(bounds, all);
      case GUARDS -> {
        for (String subject : endpointsAndZone(bounds)) {
          for (int least : List.of(0, 1, 2)) {
            all.add(SpecCommand.of("SetGuards", subject, least));
          }
        }
      }
      case HISTORY -> {
        IntStream.rangeClosed(1, bounds.history())
            .forEach(limit -> all.add(SpecCommand.of("SetHistoryLimit", limit)));
        all.add(SpecCommand.of("SetHistoryLimitToZero"));
      }
      case OVERRIDES -> addOverrides(bounds, all);
    }
    return all;
  }

  private static void addForgetting(Bounds bounds, Set<SpecCommand> all) {
    bounds.keeps().forEach(keep -> all.add(SpecCommand.of("CleanUpDeleted", keep)));
  }

  private static void addTransactions(Bounds bounds, Set<SpecCommand> all) {
    for (String compared : bounds.endpoints()) {
      for (SortedSet<String> endpoints : some(bounds)) {
        bounds
            .drawn()
            .forEach(
                generation -> all.add(SpecCommand.of("Transact", compared, generation, endpoints)));
      }
    }
  }

  private static void addOfTarget(String target, Bounds bounds, Set<SpecCommand> all) {
    all.add(SpecCommand.of("ForgetTarget", target));
    bounds
        .drawn()
        .forEach(generation -> {
          all.add(SpecCommand.of("ClaimEnactment", target, generation));
          all.add(SpecCommand.of("ClaimExpires", target, generation));
          for (SortedSet<String> endpoints : bounds.subsets()) {
            SortedSet<String> more = new TreeSet<>(endpoints);
            more.add(SpecState.ELSEWHERE);
            all.add(SpecCommand.of("ReportEnactment", target, generation, endpoints));
            all.add(SpecCommand.of("ReportEnactment", target, generation, more));
          }
        });
  }

  private static void addFreezes(Bounds bounds, Set<SpecCommand> all) {
    List<SortedSet<String>> subjects = some(bounds);
    subjects.add(new TreeSet<>(Set.of(SpecState.ZONE)));
    subjects.add(new TreeSet<>(Set.of(SpecState.STORE)));
    for (SortedSet<String> held : subjects) {
      all.add(SpecCommand.of("Freeze", held));
      all.add(SpecCommand.of("Unfreeze", held));
    }
    for (String endpoint : bounds.endpoints()) {
      bounds.drawn().forEach(to -> all.add(SpecCommand.of("RollBackAndFreeze", endpoint, to)));
    }
    bounds
        .destinations()
        .forEach(to -> {
          for (SortedSet<String> endpoints : bounds.subsets()) {
            all.add(SpecCommand.of("RollBackAllAndFreeze", endpoints, to));
          }
          bounds
              .drawn()
              .forEach(from -> all.add(SpecCommand.of("RollBackPlanAndFreeze", from, to)));
        });
  }

  private static void addOverrides(Bounds bounds, Set<SpecCommand> all) {
    List<SortedSet<String>> scopes = new ArrayList<>(List.of(endpointsAndZone(bounds)));
    bounds.endpoints().forEach(endpoint -> scopes.add(new TreeSet<>(Set.of(endpoint))));
    for (SortedSet<String> scope : scopes) {
      for (int uses : List.of(1, 2)) {
        all.add(SpecCommand.of("GrantOverride", scope, uses));
      }
    }
    all.add(SpecCommand.of("GrantForEnactors", bounds.endpoints(), 1));
    IntStream.rangeClosed(1, bounds.overrides())
        .forEach(override -> addBringing(override, bounds, all));
  }

  private static void addBringing(int override, Bounds bounds, Set<SpecCommand> all) {
    all.add(SpecCommand.of("RevokeOverride", override));
    all.add(SpecCommand.of("OverrideRunsOut", override));
    all.add(SpecCommand.of("DeleteZoneBringing", override));
    for (String endpoint : bounds.endpoints()) {
      all.add(SpecCommand.of("DeleteRecordSetsBringing", endpoint, override));
      bounds
          .drawn()
          .forEach(to -> all.add(SpecCommand.of("RollBackBringing", endpoint, to, override)));
    }
    for (String mode : SpecCommand.MODES) {
      for (SortedSet<String> endpoints : bounds.subsets()) {
        bounds
            .drawn()
            .forEach(generation ->
                all.add(
                    SpecCommand.of("EnactPlanBringing", generation, endpoints, mode, override)));
      }
    }
  }

  /// All sets of at least one endpoint.
  private static List<SortedSet<String>> some(Bounds bounds) {
    List<SortedSet<String>> some = bounds.subsets();
    some.removeIf(Set::isEmpty);
    return some;
  }

  private static SortedSet<String> endpointsAndZone(Bounds bounds) {
    SortedSet<String> all = new TreeSet<>(bounds.endpoints());
    all.add(SpecState.ZONE);
    return all;
  }

  static Command of(SpecCommand command) {
    return switch (command.action()) {
      case "ClaimEnactment" ->
          new Command.ClaimEnactment(
              command.name(0), Numbers.generation(command.number(1)), InitialState.LASTING);
      case "ReportEnactment" ->
          new Command.ReportEnactment(
              command.name(0),
              Numbers.generation(command.number(1)),
              Numbers.owners(command.names(2)));
      case "ForgetTarget" -> new Command.ForgetTarget(command.name(0));
      case "Freeze" -> new Command.Freeze(held(command.names(0)));
      case "Unfreeze" -> new Command.Unfreeze(held(command.names(0)));
      case "SetGuards" ->
          new Command.SetGuards(
              Numbers.APEX, endpoint(command.name(0)), settings(command.number(1)));
      case "SetHistoryLimit" -> new Command.SetHistoryLimit(Numbers.APEX, command.number(0));
      case "SetHistoryLimitToZero" -> new Command.SetHistoryLimit(Numbers.APEX, 0);
      case "GrantOverride", "GrantForEnactors" ->
          new Command.GrantOverride(
              InitialState.RULES,
              names(command.names(0)),
              InitialState.LASTING,
              command.number(1),
              command.action().equals("GrantForEnactors"));
      case "RevokeOverride" -> new Command.RevokeOverride(InitialState.idOf(command.number(0)));
      default -> throw new IllegalArgumentException("no command of the machine: " + command);
    };
  }

  private static Command.Held held(SortedSet<String> subjects) {
    return switch (subjects.first()) {
      case SpecState.STORE -> new Command.Held.WholeStore();
      case SpecState.ZONE -> new Command.Held.WholeZone(Numbers.APEX);
      default -> new Command.Held.Endpoints(Numbers.owners(subjects));
    };
  }

  private static Optional<DomainName> endpoint(String subject) {
    return Optional.of(subject).filter(name -> !name.equals(SpecState.ZONE)).map(Numbers::owner);
  }

  /// `min-addresses` at `least`, or not set for 0.
  static GuardSettings settings(int least) {
    GuardSettings none = GuardSettings.NONE;
    return new GuardSettings(
        least == 0 ? OptionalInt.empty() : OptionalInt.of(least),
        none.maxRemovalPercent(),
        none.velocity(),
        none.maxEndpointsChangedPercent(),
        none.ttlRange(),
        none.bothFamilies(),
        none.allowedNetworks());
  }

  /// Endpoints, and the apex for the zone itself.
  static List<DomainName> names(SortedSet<String> subjects) {
    return subjects.stream()
        .map(name -> name.equals(SpecState.ZONE) ? Numbers.APEX : Numbers.owner(name))
        .toList();
  }
}
