package dev.holdfast.spec;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A JVM that runs TLC for one check after another.
final class TlcProcess implements AutoCloseable {

  private static final List<String> JVM =
      List.of("-Xms192m", "-Xmx1g", "-Xss16m", "-XX:+DisableExplicitGC", "-Dfile.encoding=UTF-8");

  /// For a run that visits many states with several threads.
  static final List<String> LONG = List.of("-XX:+UseParallelGC");

  /// For many runs, or a long one, with a single thread: these options use the least CPU time.
  /// TLC's evaluator has very large methods, for which more inlining costs more compilation than it
  /// saves. The young generation holds the tables of a short run, which then die there.
  static final List<String> LONG_WITH_ONE_THREAD =
      List.of(
          "-XX:+UseSerialGC",
          "-Xmn128m",
          "-XX:+UseCompactObjectHeaders",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-XX:MaxInlineLevel=4",
          "-XX:FreqInlineSize=50",
          "-XX:InlineSmallCode=500",
          "-XX:Tier4InvocationThreshold=50000",
          "-XX:Tier4MinInvocationThreshold=6000",
          "-XX:Tier4CompileThreshold=150000",
          "-XX:Tier4BackEdgeThreshold=400000");

  /// For a long trace, of which SANY alone takes more than the usual memory.
  static final List<String> LONG_TRACE =
      Stream.concat(LONG_WITH_ONE_THREAD.stream(), Stream.of("-Xmx3g")).toList();

  /// In a run of some seconds, the optimising compiler and further collector threads cost more than
  /// they save.
  static final List<String> SHORT =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=128m");

  private final ChildProcess process;

  private TlcProcess(ChildProcess process) {
    this.process = process;
  }

  /// @param options of its JVM, beside the usual ones
  static TlcProcess start(List<String> options) throws IOException {
    return new TlcProcess(Program.of(command(options)).start());
  }

  /// Runs TLC in `directory`, which has the module and the configuration, and waits for its end.
  ///
  /// @param states receives the number of distinct states now and then
  /// @throws InterruptedException if the caller is interrupted; TLC runs until this is closed
  TlcReport run(Path directory, List<String> arguments, LongConsumer states)
      throws IOException, InterruptedException {
    MessageReader messages = new MessageReader();
    FutureTask<OptionalInt> reading = new FutureTask<>(() -> read(messages, states));
    Thread.ofVirtual().start(reading);
    BufferedWriter runs = process.input();
    runs.write(directory + TlcHost.SEPARATOR + String.join(TlcHost.SEPARATOR, arguments) + "\n");
    runs.flush();
    try {
      OptionalInt ended = reading.get();
      int exitCode = ended.isPresent() ? ended.getAsInt() : process.waitFor();
      return new TlcReport(exitCode, messages.messages(), messages.loose());
    } catch (ExecutionException e) {
      throw new CheckException("cannot read TLC's output", e.getCause());
    }
  }

  /// Returns the exit code of the run; empty if the JVM ended before.
  private OptionalInt read(MessageReader messages, LongConsumer states) throws IOException {
    BufferedReader output = process.output();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(TlcHost.ENDED)) {
        return OptionalInt.of(Integer.parseInt(line.substring(TlcHost.ENDED.length())));
      }
      if (line.startsWith(Tlc.STATES_SO_FAR)) {
        states.accept(Long.parseLong(line.substring(Tlc.STATES_SO_FAR.length())));
      } else {
        messages.read(line);
      }
    }
    return OptionalInt.empty();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public void close() {
    process.kill();
  }

  private static List<String> command(List<String> options) {
    List<String> all = Stream.concat(JVM.stream(), options.stream()).toList();
    return JavaCommand.of(all, classPath(), TlcHost.class, List.of());
  }

  /// The class path of this package and TLC. TLC needs nothing else.
  private static String classPath() {
    return Stream.of(Tlc.class, tlc2.TLC.class)
        .map(type -> type.getProtectionDomain().getCodeSource())
        .map(TlcProcess::path)
        .distinct()
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String path(CodeSource source) {
    try {
      return Path.of(source.getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new CheckException("cannot find TLC's jar: " + source.getLocation(), e);
    }
  }
}
