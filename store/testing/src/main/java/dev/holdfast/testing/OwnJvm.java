package dev.holdfast.testing;

import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.HexFormat;
import java.util.List;

/// Runs a test that measures the heap in a new JVM. In a shared JVM, what earlier tests have left
/// behind can be freed in the middle of the measurement, which makes the result too small.
public final class OwnJvm {

  /// A lambda that uses no field of its test.
  @FunctionalInterface
  public interface Check extends Runnable, Serializable {}

  private OwnJvm() {}

  /// Runs `check` with the memory and compiler options of this JVM, and fails if it fails.
  public static void run(Check check) throws IOException, InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(check);
    }
    List<String> options = JavaCommand.ownOptions(it -> it.startsWith("-X") || it.equals("-ea"));
    List<String> arguments = List.of(HexFormat.of().formatHex(bytes.toByteArray()));
    Program.Result result = Program.of(JavaCommand.of(options, OwnJvm.class, arguments)).run();
    if (result.exitCode() != 0) {
      throw new AssertionError("exit code %d: %s".formatted(result.exitCode(), result.output()));
    }
  }

  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    byte[] bytes = HexFormat.of().parseHex(arguments[0]);
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
      ((Check) in.readObject()).run();
    }
  }
}
