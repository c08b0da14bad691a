package dev.holdfast.chaos.comparison;

import dev.holdfast.chaos.cluster.ProcessStatus;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.LoadReport;
import dev.holdfast.cli.load.Result;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.cli.load.Work;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// The result of one load, as its client and its servers saw it.
///
/// @param serverMicros the CPU time of all servers together for one operation, without the client's
record MeasuredLoad(LoadReport report, double serverMicros) {

  /// @param servers the process ids of the target's servers
  /// @throws WrongResultException if an operation failed, or none succeeded
  static MeasuredLoad run(Target target, List<Long> servers, LoadOptions options)
      throws InterruptedException {
    Counting counting = new Counting(target, new LongAdder());
    Duration before = ProcessStatus.cpuTime(servers);
    LoadReport report = Load.run(counting, options);
    Duration used = ProcessStatus.cpuTime(servers).minus(before);
    if (report.failed() > 0 || report.done() == 0) {
      throw new WrongResultException(
          "The measurement of %s is not valid. Of its operations, %d were done, %d were refused and %d failed."
              .formatted(target.name(), report.done(), report.refused(), report.failed()));
    }
    return new MeasuredLoad(report, used.toNanos() / 1e3 / counting.done.sum());
  }

  /// Counts all successful operations. The report omits those before and after the measured time,
  /// but the CPU time includes them.
  private record Counting(Target target, LongAdder done) implements Target {

    @Override
    public String name() {
      return target.name();
    }

    @Override
    public void prepare(Values values, int keys) {
      target.prepare(values, keys);
    }

    @Override
    public Result call(Work work, int key, String value) {
      Result result = target.call(work, key, value);
      if (result == Result.DONE) {
        done.increment();
      }
      return result;
    }

    @Override
    public void close() {
      target.close();
    }
  }
}
