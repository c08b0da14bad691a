package dev.holdfast.spec;

/// The result of a TLC run.
public sealed interface TlcResult {

  /// All properties hold in every state, or in every random walk that the run has taken.
  record Held() implements TlcResult {
    @Override
    public String toString() {
      return "holds";
    }
  }

  record Broke(Breach breach) implements TlcResult {
    @Override
    public String toString() {
      return breach.toString();
    }
  }

  /// No result: the module, the configuration or the run is faulty.
  ///
  /// @param problem a sentence
  record Failed(String problem) implements TlcResult {
    @Override
    public String toString() {
      return "no answer";
    }
  }
}
