package dev.holdfast.spec.replay;

import java.util.List;

/// What a value of a model stands for. A value has a role if it is in a set with one of the names
/// that the modules use for that role.
public enum Role {
  NAME("Names", "Endpoints"),
  ADDRESS("Addresses", "Backends"),
  PLANNER("Planners"),
  ENACTOR("Enactors"),
  NODE("Nodes"),
  CALLER("Callers");

  private final List<String> sets;

  Role(String... sets) {
    this.sets = List.of(sets);
  }

  List<String> sets() {
    return sets;
  }
}
