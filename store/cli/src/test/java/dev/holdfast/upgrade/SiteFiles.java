package dev.holdfast.upgrade;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.Program;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.testing.dns.GeoIpDatabaseFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of the site for one release, and the ports that stand in them. The site's `README.md`
/// describes the files.
final class SiteFiles {

  private static final Path TEMPLATES = Path.of("src/test/resources/dev/holdfast/upgrade/site");
  private static final Pattern PORT = Pattern.compile("@([a-z]+)@");

  private final Map<String, Integer> ports = new HashMap<>();

  /// Writes what `release` and the releases before it have.
  void write(Release release, Path directory) throws Exception {
    String version = Program.of(release.launcher().toString(), "--version").output();
    Runtime.Version newest = order(version.strip().replaceFirst("(?s)\\D*([\\d.]+).*", "$1"));
    List<Path> layers;
    try (Stream<Path> all = Files.list(TEMPLATES)) {
      layers =
          all.filter(Files::isDirectory)
              .filter(layer -> order(layer).compareTo(newest) <= 0)
              .sorted((one, other) -> order(one).compareTo(order(other)))
              .toList();
    }
    for (Path layer : layers) {
      append(layer, directory);
    }

    GeoIpDatabaseFile.write(
        directory.resolve("places.mmdb"),
        1,
        Map.of("198.51.100.0/24", "EU-DE", "203.0.113.0/24", "NA-US"));
    Path backendCa = Files.createDirectory(directory.resolve("backend-ca"));
    CertificateAuthority authority = CertificateAuthority.create("backends", Duration.ofDays(1));
    authority.write(backendCa);
    authority
        .node("backends", "backend", List.of("backend.example"), Duration.ofDays(1))
        .write(backendCa, "backend");
  }

  private static Runtime.Version order(Path layer) {
    return order(layer.getFileName().toString());
  }

  /// Java's versions neither begin nor end with 0.
  private static Runtime.Version order(String version) {
    return Runtime.Version.parse("1." + version + ".1");
  }

  private void append(Path layer, Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(layer)) {
      for (Path template : all.filter(Files::isRegularFile).toList()) {
        Path file = directory.resolve(layer.relativize(template));
        Files.createDirectories(file.getParent());
        String text =
            PORT.matcher(Files.readString(template))
                .replaceAll(found -> Integer.toString(port(found.group(1))));
        Files.writeString(file, text, CREATE, APPEND);
      }
    }
  }

  int port(String name) {
    return ports.computeIfAbsent(name, _ -> FreePorts.next());
  }

  /// Replaces the ports in a text by their names, so that the text is the same in every run.
  String withNamedPorts(String text) {
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      text = text.replaceAll("\\b" + port.getValue() + "\\b", "@" + port.getKey() + "@");
    }
    return text;
  }

  /// The lines of a file that are neither empty nor comments.
  static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  /// The files of a directory, in the order of their names.
  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
