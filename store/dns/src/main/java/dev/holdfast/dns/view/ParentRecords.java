package dev.holdfast.dns.view;

import dev.holdfast.protocol.state.State;

/// What outsiders get of the records that a parent zone has at and below the name of a private
/// zone.
public enum ParentRecords {
  /// All records except the delegation and its glue, such as a public address or an ACME challenge.
  PUBLISH,
  /// None of them.
  HIDE;

  /// The choice of a node whose configuration makes none.
  public static ParentRecords of(State state) {
    return state.hidesParentRecords() ? HIDE : PUBLISH;
  }
}
