package dev.holdfast.chaos.disk;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Attaches strace to a running process, to record its system calls and to make some of them fail.
public final class Strace implements AutoCloseable {

  private final ChildProcess process;
  private final Path output;

  private Strace(ChildProcess process, Path output) {
    this.process = process;
    this.output = output;
  }

  /// Returns when all threads of the process are traced.
  ///
  /// @param output receives the calls
  /// @param options which calls, and which results to inject
  public static Strace attach(long pid, Path output, List<String> options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("strace", "-f", "-y", "-o", output.toString()));
    command.addAll(options);
    command.addAll(List.of("-p", Long.toString(pid)));
    ChildProcess process = Program.of(command).start();
    BufferedReader messages = process.output();
    String line = messages.readLine();
    if (line == null || !line.contains("attached")) {
      process.kill();
      throw new IOException("strace did not attach: " + line);
    }
    Thread.ofVirtual().start(() -> discard(messages));
    return new Strace(process, output);
  }

  /// Reads the output, so that the pipe does not fill up.
  private static void discard(BufferedReader messages) {
    try (messages) {
      while (messages.readLine() != null) {
        // Messages about threads that start or end.
      }
    } catch (IOException closed) {
      // strace has detached.
    }
  }

  /// The calls so far, in order.
  public List<String> lines() throws IOException {
    return Files.readAllLines(output, StandardCharsets.ISO_8859_1);
  }

  /// Detaches from the process if it still runs.
  @Override
  public void close() {
    process.close();
  }
}
