package dev.holdfast.process;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Builds command lines for the Java installation that runs this JVM.
///
/// The results are lists, so that a caller can put a launcher such as `nsenter` in front of them.
public final class JavaCommand {

  private JavaCommand() {}

  /// The command line that runs `main` with the class path of this JVM.
  ///
  /// @param options of the new JVM; of two that conflict, the later one counts
  public static List<String> of(List<String> options, Class<?> main, List<String> arguments) {
    return of(options, System.getProperty("java.class.path"), main, arguments);
  }

  /// The command line that runs `main` with another class path.
  public static List<String> of(
      List<String> options, String classPath, Class<?> main, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(tool("java"));
    command.addAll(options);
    command.addAll(List.of("-cp", classPath, main.getName()));
    command.addAll(arguments);
    return List.copyOf(command);
  }

  /// Selects options that this JVM was started with, to pass them on to another one.
  public static List<String> ownOptions(Predicate<String> wanted) {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(wanted)
        .toList();
  }

  /// The path of a program of the JDK, such as `keytool`.
  public static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }
}
