package dev.holdfast.chaos.history;

/// The position of a command in the replicated log.
///
/// @param offset among the commands of the entry, from 0
public record Position(long index, int offset) implements Comparable<Position> {

  /// For responses that did not need the log.
  public static final Position NOWHERE = new Position(0, 0);

  public boolean isKnown() {
    return index > 0;
  }

  @Override
  public int compareTo(Position other) {
    return index == other.index
        ? Integer.compare(offset, other.offset)
        : Long.compare(index, other.index);
  }

  @Override
  public String toString() {
    return isKnown() ? "%d+%d".formatted(index, offset) : "nowhere";
  }
}
