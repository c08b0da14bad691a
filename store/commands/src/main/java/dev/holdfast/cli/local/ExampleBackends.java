package dev.holdfast.cli.local;

import dev.holdfast.cli.running.DataDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The directory of the web servers behind the example pool. It has a file for each address that a
/// web server listens on.
final class ExampleBackends {

  /// The only loopback address that every machine has.
  static final String FIRST = "127.0.0.1";

  private static final List<String> OTHERS = List.of("127.0.0.2", "127.0.0.3");
  private static final String PORT = "http://:%d/";

  private ExampleBackends() {}

  static Path directory(DataDirectory directory) {
    return directory.path().resolve("backends");
  }

  static boolean exist(DataDirectory directory) {
    return Files.isDirectory(directory(directory));
  }

  /// Creates the directory, and writes the port of the web servers into the example plan. An
  /// address that the machine lacks gets no server, and counts as healthy without a check.
  static void create(DataDirectory directory, Ports ports, Path plan) throws IOException {
    Files.createDirectories(directory(directory));
    Files.createFile(directory(directory).resolve(FIRST));
    String standard = PORT.formatted(new Ports(Ports.STANDARD_BASE).backends());
    String text = Files.readString(plan).replace(standard, PORT.formatted(ports.backends()));
    for (String address : OTHERS) {
      if (isLocal(address)) {
        Files.createFile(directory(directory).resolve(address));
      } else {
        text = text.replace(address, "{value: " + address + ", status: up}");
      }
    }
    Files.writeString(plan, text);
  }

  /// Whether the machine has the loopback addresses of all three servers. macOS has only the first.
  static boolean canAllRun() {
    return OTHERS.stream().allMatch(ExampleBackends::isLocal);
  }

  private static boolean isLocal(String address) {
    try (ServerSocket _ = new ServerSocket(0, 1, InetAddress.ofLiteral(address))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
