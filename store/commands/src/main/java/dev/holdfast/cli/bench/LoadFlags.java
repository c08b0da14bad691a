package dev.holdfast.cli.bench;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.Mix;
import java.time.Duration;
import java.util.OptionalInt;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// Options that describe the load.
final class LoadFlags {

  @Option(
      names = "--mix",
      paramLabel = "WORK=SHARE,...",
      converter = Mixes.class,
      description =
          "The kinds of operations and their shares, as in write=20,read=80. The kinds are"
              + " write, read (linearizable) and local-read. Default: only writes.")
  private Mix mix = LoadOptions.DEFAULT.mix();

  @Option(
      names = "--in-flight",
      paramLabel = "N",
      description =
          "The number of operations that run at the same time; with --rate, the upper limit."
              + " Default: 256.")
  private int inFlight = LoadOptions.DEFAULT.inFlight();

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Start this many operations per second. Default: as many as the cluster answers.")
  private int rate;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "The number of names that are written and read. Default: 10000.")
  private int keys = LoadOptions.DEFAULT.keys();

  @Option(
      names = "--value-size",
      paramLabel = "N",
      description = "The size of each written value in bytes. Default: 256.")
  private int valueBytes = LoadOptions.DEFAULT.valueBytes();

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long the load runs before the measurement starts. Default: 5s.")
  private Duration warmUp = LoadOptions.DEFAULT.warmUp();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long to measure. Default: 10s.")
  private Duration measured = LoadOptions.DEFAULT.measured();

  LoadOptions options() {
    within("--in-flight", inFlight, 1, 100_000);
    within("--rate", rate, 0, 1_000_000);
    within("--keys", keys, 1, 10_000_000);
    within("--value-size", valueBytes, 16, 4096);
    if (!measured.isPositive()) {
      throw CommandException.usage("--duration must be greater than 0.");
    }
    return new LoadOptions(
        mix,
        inFlight,
        rate == 0 ? OptionalInt.empty() : OptionalInt.of(rate),
        keys,
        valueBytes,
        warmUp,
        measured);
  }

  boolean atRate() {
    return rate > 0;
  }

  private static void within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw CommandException.usage(
          "%s is %d. It must be %d to %d.".formatted(option, value, least, most));
    }
  }

  static final class Mixes implements ITypeConverter<Mix> {
    @Override
    public Mix convert(String text) {
      try {
        return Mix.parse(text);
      } catch (IllegalArgumentException unusable) {
        throw new TypeConversionException(unusable.getMessage());
      }
    }
  }
}
