package dev.holdfast.chaos.region;

/// The kinds of change whose latency a load measures.
enum Measured {
  BACKEND_DOWN(
      "backend_down", "a backend is down, from the decision to the new answer at all nodes"),
  BACKEND_UP("backend_up", "a backend is up again, from the decision to the new answer"),
  CHANGED_LINE("changed_line", "a changed line of a plan file, from the complete file to live"),
  DEPLOYMENT("deployment", "a plan of %,d names, from submit to live"),
  PUT("put", "`records put` meanwhile");

  private final String key;
  private final String words;

  Measured(String key, String words) {
    this.key = key;
    this.words = words;
  }

  /// Its name in JSON.
  String key() {
    return key;
  }

  String text(RegionOptions options) {
    return words.formatted(options.changed());
  }
}
