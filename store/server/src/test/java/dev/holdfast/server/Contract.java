package dev.holdfast.server;

import dev.holdfast.v1.StatusRequest;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The generated services of the contract, found by their package, so that new ones are included.
final class Contract {

  private Contract() {}

  static List<io.grpc.ServiceDescriptor> services() {
    try {
      Path directory =
          Path.of(StatusRequest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      List<io.grpc.ServiceDescriptor> services = new ArrayList<>();
      try (Stream<String> classes = classes(directory)) {
        for (String name : classes.toList()) {
          Method descriptor =
              Class.forName("dev.holdfast.v1." + name).getMethod("getServiceDescriptor");
          services.add((io.grpc.ServiceDescriptor) descriptor.invoke(null));
        }
      }
      return services;
    } catch (Exception unreadable) {
      throw new IllegalStateException("the contract's classes cannot be listed", unreadable);
    }
  }

  private static Stream<String> classes(Path origin) throws Exception {
    Path directory =
        Files.isDirectory(origin)
            ? origin.resolve("dev/holdfast/v1")
            : java.nio.file.FileSystems.newFileSystem(origin).getPath("dev/holdfast/v1");
    return Files.list(directory)
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith("ServiceGrpc.class"))
        .map(name -> name.substring(0, name.length() - ".class".length()))
        .sorted();
  }
}
