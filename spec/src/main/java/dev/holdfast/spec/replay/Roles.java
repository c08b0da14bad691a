package dev.holdfast.spec.replay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ITool;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.Value;

/// Finds the [Role] of a value in the constant sets of a model.
final class Roles {

  private record Members(Role role, String set, List<String> values) {}

  private final List<Members> sets = new ArrayList<>();

  Roles(ITool tool) {
    ModuleNode root = tool.getRootModule();
    List<SymbolNode> symbols =
        Stream.<SymbolNode>concat(
                Arrays.stream(root.getConstantDecls()), Arrays.stream(root.getOpDefs()))
            .toList();
    for (Role role : Role.values()) {
      for (SymbolNode symbol : symbols) {
        String name = symbol.getName().toString();
        if (role.sets().contains(name) && tool.lookup(symbol) instanceof Enumerable set) {
          sets.add(
              new Members(role, name, set.elements().all().stream().map(Value::toString).toList()));
        }
      }
    }
  }

  /// The number 1 may be a planner, a backend and a plan in the same model. So a number has a role
  /// only if it was chosen from that role's set.
  ///
  /// @param range the identifiers in the set from which the value was chosen
  Binding bind(String name, Value value, Set<String> range) {
    String text = value.toString();
    List<Members> candidates = sets.stream().filter(it -> it.values().contains(text)).toList();
    Optional<Members> found =
        candidates.stream()
            .filter(it -> range.contains(it.set()))
            .findFirst()
            .or(() -> candidates.stream().filter(_ -> !(value instanceof IntValue)).findFirst());
    return new Binding(name, text, found.map(Members::role));
  }
}
