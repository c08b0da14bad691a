package dev.holdfast.replica;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.holdfast.contract.DaemonThreads;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets threads that walk the whole state yield the CPU to calls and DNS questions. A write passes
/// some 20 threads, and on a busy machine each of them would wait for such a walk.
///
/// This works on Linux only, where each thread has its own nice value and passes it on to the
/// threads it starts. Java's own priorities have no effect there.
public final class LowPriority {

  /// Added to the nice value: a tenth of the share of a normal thread. Each pause of the collector
  /// waits for these threads, so with the idle policy a busy node stood still for seconds.
  static final int NICE = 10;

  private static final Logger LOG = LoggerFactory.getLogger(LowPriority.class);

  private static final Path THREADS = Path.of("/proc/self/task");

  /// For `setpriority`: the kind of id, and the id of the calling thread.
  private static final int PRIO_PROCESS = 0;

  private static final int CALLER = 0;

  private LowPriority() {}

  /// Creates daemon threads with low priority.
  public static ThreadFactory threads(String name) {
    return task ->
        new DaemonThreads(name)
            .newThread(() -> {
              lower(CALLER);
              task.run();
            });
  }

  /// Lowers the priority of the threads that look for garbage beside the program. Those that work
  /// in the collector's pauses keep theirs.
  public static void lowerMarking() {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      for (Path thread : threads) {
        if (isMarking(thread)) {
          lower(Integer.parseInt(thread.getFileName().toString()));
        }
      }
    } catch (IOException unsupported) {
      LOG.debug("The garbage collector keeps its priority", unsupported);
    }
  }

  /// The main marker starts further threads for marking when it needs them.
  private static boolean isMarking(Path thread) {
    try {
      String name = Files.readString(thread.resolve("comm"));
      return name.startsWith("G1 Conc#") || name.startsWith("G1 Main Marker");
    } catch (IOException ended) {
      return false;
    }
  }

  @SuppressWarnings("restricted")
  private static void lower(int thread) {
    if (!Files.isDirectory(THREADS)) {
      return;
    }
    try {
      Linker linker = Linker.nativeLinker();
      int usual =
          (int)
              linker
                  .downcallHandle(
                      linker.defaultLookup().findOrThrow("getpriority"),
                      FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT))
                  .invokeExact(PRIO_PROCESS, (int) ProcessHandle.current().pid());
      int _ =
          (int)
              linker
                  .downcallHandle(
                      linker.defaultLookup().findOrThrow("setpriority"),
                      FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT))
                  .invokeExact(PRIO_PROCESS, thread, usual + NICE);
    } catch (Throwable unsupported) {
      LOG.debug("Thread {} keeps its priority", thread, unsupported);
    }
  }
}
