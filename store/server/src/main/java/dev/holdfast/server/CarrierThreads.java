package dev.holdfast.server;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/// Sets how many virtual threads of a node run at once.
///
/// By default Java has one carrier thread for each CPU, and a virtual thread keeps it until it
/// blocks. On two CPUs, two calls that stage a plan or send a large change would then hold up all
/// small calls and Raft's replies. With more carrier threads, the operating system shares the CPUs
/// among them.
final class CarrierThreads {

  static final int MIN = 8;

  private CarrierThreads() {}

  /// Raises the number of carrier threads, unless the user has set it.
  static void prepare() {
    if (System.getProperty("jdk.virtualThreadScheduler.parallelism") == null) {
      VirtualThreadSchedulerMXBean scheduler =
          ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
      scheduler.setParallelism(Math.max(MIN, scheduler.getParallelism()));
    }
  }
}
