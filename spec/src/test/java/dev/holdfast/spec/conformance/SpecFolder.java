package dev.holdfast.spec.conformance;

import dev.holdfast.spec.Resources;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import util.FilenameToStream;

/// A temporary folder with one configuration and the modules that TLC loads. TLC reads only files,
/// while the modules are in jars; and when TLC unpacks its own modules, it uses the same names as
/// every other TLC on the machine.
final class SpecFolder implements FilenameToStream, AutoCloseable {

  private static final String TLCS = "/tla2sany/StandardModules/";

  private final Path folder;

  private SpecFolder(Path folder) {
    this.folder = folder;
  }

  static SpecFolder of(String configuration) {
    String model =
        Resources.model(configuration)
            .orElseThrow(() -> new IllegalArgumentException("there is no model " + configuration));
    try {
      SpecFolder made = new SpecFolder(Files.createTempDirectory("holdfast-spec-"));
      Files.writeString(made.folder.resolve(configuration + ".cfg"), model);
      return made;
    } catch (IOException e) {
      throw new UncheckedIOException("making a folder for TLC", e);
    }
  }

  @Override
  public File resolve(String name, boolean isModule) {
    String file = isModule && !name.endsWith(".tla") ? name + ".tla" : name;
    Path path = folder.resolve(file);
    try {
      Optional<String> standard = standardModule(file);
      Optional<String> text = standard.or(() -> Resources.module(file.replaceFirst("\\.tla$", "")));
      if (text.isPresent() && !Files.exists(path)) {
        Files.writeString(path, text.get());
      }
      return new TLAFile(path.toString(), standard.isPresent(), this);
    } catch (IOException e) {
      throw new UncheckedIOException("copying %s for TLC".formatted(file), e);
    }
  }

  @Override
  public String getFullPath() {
    return folder.toString();
  }

  @Override
  public boolean isStandardModule(String name) {
    return SpecFolder.class.getResource(TLCS + name + ".tla") != null;
  }

  private static Optional<String> standardModule(String file) throws IOException {
    try (InputStream in = SpecFolder.class.getResourceAsStream(TLCS + file)) {
      return in == null
          ? Optional.empty()
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
      Files.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException("removing " + folder, e);
    }
  }
}
