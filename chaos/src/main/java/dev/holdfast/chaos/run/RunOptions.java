package dev.holdfast.chaos.run;

import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.schedule.Faults;
import dev.holdfast.chaos.fault.schedule.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The options of `holdfast chaos run`.
///
/// @param seed the number from which the schedule is generated
/// @param time how long faults are injected
/// @param faults the names of the faults, in any order; empty for all that are possible here
/// @param report the path of the HTML report
/// @param region whether to add the load of `holdfast bench region`
/// @param signed whether to sign the zone, roll its keys, and validate its answers
/// @param staged whether to add a zone with staged rollouts
/// @param keep the directory for the records if a check fails
public record RunOptions(
    long seed,
    Duration time,
    List<String> faults,
    Path report,
    boolean region,
    boolean signed,
    boolean staged,
    Optional<Path> keep) {

  /// The history is kept in memory until the end, and the addresses of plans last for an hour and a
  /// half.
  private static final Duration MAX = Duration.ofHours(1);

  public RunOptions {
    if (time.compareTo(MAX) > 0) {
      throw new IllegalArgumentException(
          "--for is %d s, but the maximum is %d s, because a run keeps all results in memory until it checks them. Make several runs with different seeds instead."
              .formatted(time.toSeconds(), MAX.toSeconds()));
    }
    faults = List.copyOf(faults);
    List<String> unknown = faults.stream().filter(name -> Faults.named(name).isEmpty()).toList();
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "There is no fault '%s'. The faults are: %s."
              .formatted(unknown.getFirst(), names(Faults.all())));
    }
    Duration shortest =
        Schedule.shortest(
            faults.isEmpty()
                ? Faults.all().subList(0, 1)
                : faults.stream().flatMap(name -> Faults.named(name).stream()).toList());
    if (time.compareTo(shortest) < 0) {
      throw new IllegalArgumentException(
          "--for is %d s, which is too short to inject %s. Set it to %d s or more."
              .formatted(
                  time.toSeconds(),
                  faults.isEmpty() ? "any fault" : String.join(", ", faults),
                  shortest.toSeconds()));
    }
  }

  static String names(List<Fault> faults) {
    return String.join(", ", faults.stream().map(Fault::name).toList());
  }

  /// The path of the JSON file beside the report.
  public static Path jsonBeside(Path report) {
    String name = report.getFileName().toString();
    return report.resolveSibling(name.replaceFirst("\\.html$", "") + ".json");
  }

  /// The arguments for another process; [#parse] reads them.
  List<String> arguments() {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                Long.toString(seed),
                time.toString(),
                String.join(",", faults),
                report.toAbsolutePath().toString(),
                Boolean.toString(region),
                Boolean.toString(signed),
                Boolean.toString(staged)));
    keep.ifPresent(directory -> arguments.add(directory.toAbsolutePath().toString()));
    return arguments;
  }

  static RunOptions parse(String[] arguments) {
    return new RunOptions(
        Long.parseLong(arguments[0]),
        Duration.parse(arguments[1]),
        arguments[2].isEmpty() ? List.of() : List.of(arguments[2].split(",")),
        Path.of(arguments[3]),
        Boolean.parseBoolean(arguments[4]),
        Boolean.parseBoolean(arguments[5]),
        Boolean.parseBoolean(arguments[6]),
        arguments.length > 7 ? Optional.of(Path.of(arguments[7])) : Optional.empty());
  }
}
