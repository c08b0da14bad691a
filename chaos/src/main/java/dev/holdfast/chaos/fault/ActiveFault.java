package dev.holdfast.chaos.fault;

/// An injected fault that has not been undone.
///
/// @param where the affected nodes or programs, for the report
/// @param undo undoes it
public record ActiveFault(String where, Undo undo) {

  public interface Undo {
    void heal() throws Exception;
  }
}
