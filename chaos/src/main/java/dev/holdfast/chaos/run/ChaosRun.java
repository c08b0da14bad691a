package dev.holdfast.chaos.run;

import dev.holdfast.chaos.fault.Capabilities;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.schedule.Faults;
import dev.holdfast.chaos.fault.schedule.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs a cluster under faults and checks the result: `holdfast chaos run`.
public final class ChaosRun {

  private ChaosRun() {}

  /// @param output receives progress and results, line by line
  /// @return whether every check passed; the report is at the path in the options
  /// @throws ImpossibleRunException if a requested fault is not possible here, or the time is too
  ///   short for all of them
  public static boolean run(RunOptions options, Consumer<String> output) throws Exception {
    Capabilities capabilities = Capabilities.detect();
    for (String name : options.faults()) {
      Fault fault = Faults.named(name).orElseThrow();
      Optional<String> obstacle = capabilities.obstacle(fault.needs());
      if (obstacle.isPresent()) {
        throw new ImpossibleRunException(
            "The fault %s is not possible here: %s.".formatted(name, obstacle.get()));
      }
    }
    requireTime(options, chosen(options, capabilities));
    return capabilities.missing().containsKey(Need.NETWORK)
        ? new RunInNamespaces(options, capabilities, Optional.empty(), output).run()
        : NamespaceLauncher.run(options, output);
  }

  private static void requireTime(RunOptions options, List<Fault> faults) {
    Duration shortest = Schedule.shortest(faults);
    if (options.segmentTime().compareTo(shortest) < 0) {
      throw new ImpossibleRunException(
          "%s is %d s, but %d faults, one after the other, take %d s or more. Allow more time, or choose fewer faults with --faults."
              .formatted(
                  RunOptions.timeOption(options.segment()),
                  options.segmentTime().toSeconds(),
                  faults.size(),
                  shortest.toSeconds()));
    }
  }

  /// The requested faults, or all that are possible here. Long ones that were not requested are
  /// left out of a run without time for them.
  static List<Fault> chosen(RunOptions options, Capabilities capabilities) {
    List<Fault> all =
        Faults.all().stream()
            .filter(fault -> options.faults().isEmpty() || options.faults().contains(fault.name()))
            .filter(fault -> capabilities.suffice(fault.needs()))
            .toList();
    return options.faults().isEmpty() && options.segmentTime().compareTo(Schedule.shortest(all)) < 0
        ? all.stream().filter(fault -> fault.time().isEmpty()).toList()
        : all;
  }
}
