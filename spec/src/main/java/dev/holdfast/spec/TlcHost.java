package dev.holdfast.spec;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// The main class of TLC's own JVM. Each line of its input is one run: a directory and TLC's
/// arguments or those of [TlcWalks], separated by tabs.
final class TlcHost {

  static final String SEPARATOR = "\t";

  /// Starts the last line of a run, which has its exit code.
  static final String ENDED = "TLC ended with exit code ";

  private TlcHost() {}

  public static void main(String... none) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((_, problem) -> fail(problem));
    TlcStatics statics = new TlcStatics();
    BufferedReader runs =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = runs.readLine(); line != null; line = runs.readLine()) {
      List<String> words = List.of(line.split(SEPARATOR));
      int exitCode = run(words.getFirst(), words.subList(1, words.size()).toArray(String[]::new));
      statics.reset();
      System.out.println(ENDED + exitCode);
    }
    // The input ends when the parent process is killed. Threads that TLC leaves behind would keep
    // this JVM alive for ever.
    System.exit(0);
  }

  /// Ends the JVM in spite of TLC's threads, because the parent process waits for a result.
  private static void fail(Throwable problem) {
    problem.printStackTrace();
    System.exit(1);
  }

  /// Each run gets a new thread, because TLC keeps its random numbers in a thread-local variable.
  private static int run(String directory, String... arguments)
      throws InterruptedException, ExecutionException {
    boolean walks = arguments[0].equals(TlcWalks.MARK);
    FutureTask<Integer> run =
        new FutureTask<>(
            () -> walks ? TlcWalks.run(directory, arguments) : Tlc.run(directory, arguments));
    Thread.ofPlatform().name("TLC").start(run);
    return run.get();
  }
}
