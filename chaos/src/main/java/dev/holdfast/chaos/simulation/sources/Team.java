package dev.holdfast.chaos.simulation.sources;

/// The people who own one set of plan files.
///
/// @param source that its planners state; empty to let the store find it
record Team(Layout layout, Order order, String source) {

  /// What the planners can see of the order of the files.
  enum Order {
    GIT,

    /// Some clones have only their own commit.
    SHALLOW_GIT,

    /// The clocks of the committers are wrong by up to a day.
    GIT_WITH_WRONG_CLOCKS,
    NUMBERS,
    NONE
  }

  boolean usesGit() {
    return order != Order.NUMBERS && order != Order.NONE;
  }

  @Override
  public String toString() {
    return layout.team;
  }
}
