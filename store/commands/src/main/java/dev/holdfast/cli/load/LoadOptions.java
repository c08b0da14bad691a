package dev.holdfast.cli.load;

import java.time.Duration;
import java.util.OptionalInt;

/// @param inFlight operations at a time; with a rate, the maximum
/// @param rate operations started per second, regardless of earlier ones; without a rate, each slot
///   starts its next operation when the last one ends
/// @param keys to spread the operations over
/// @param valueBytes of each written value
/// @param warmUp how long the load runs before it counts
/// @param measured how long it counts
public record LoadOptions(
    Mix mix,
    int inFlight,
    OptionalInt rate,
    int keys,
    int valueBytes,
    Duration warmUp,
    Duration measured) {

  public static final LoadOptions DEFAULT =
      new LoadOptions(
          Mix.only(Work.WRITE),
          256,
          OptionalInt.empty(),
          10_000,
          256,
          Duration.ofSeconds(5),
          Duration.ofSeconds(10));

  public LoadOptions withMix(Mix changed) {
    return new LoadOptions(changed, inFlight, rate, keys, valueBytes, warmUp, measured);
  }

  public LoadOptions withInFlight(int changed) {
    return new LoadOptions(mix, changed, rate, keys, valueBytes, warmUp, measured);
  }

  public LoadOptions withKeys(int changed) {
    return new LoadOptions(mix, inFlight, rate, changed, valueBytes, warmUp, measured);
  }

  public LoadOptions withRate(int perSecond) {
    return new LoadOptions(
        mix, inFlight, OptionalInt.of(perSecond), keys, valueBytes, warmUp, measured);
  }

  public LoadOptions lasting(Duration before, Duration counted) {
    return new LoadOptions(mix, inFlight, rate, keys, valueBytes, before, counted);
  }
}
