package dev.holdfast.server;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/// Sets how many virtual threads of a node run at once.
///
/// Java runs one for each processor, until it blocks. On two processors, two calls that stage a
/// plan or send a large change would then hold up all small calls and the replies of Raft. With
/// more carrier threads, the operating system shares the processors among them.
final class CarrierThreads {

  static final int FEWEST = 8;

  private CarrierThreads() {}

  /// A number that the user has set stays.
  static void prepare() {
    if (System.getProperty("jdk.virtualThreadScheduler.parallelism") == null) {
      VirtualThreadSchedulerMXBean scheduler =
          ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
      scheduler.setParallelism(Math.max(FEWEST, scheduler.getParallelism()));
    }
  }
}
