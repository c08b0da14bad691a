package dev.holdfast.spec.conformance;

import dev.holdfast.file.FileTrees;
import dev.holdfast.spec.Resources;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.Tool;
import util.FilenameToStream;
import util.ToolIO;
import util.UniqueString;

/// A temporary directory with one configuration and the modules that TLC loads. TLC reads only
/// files, while the modules are in jars; and when TLC unpacks its own modules, it uses the same
/// names as every other TLC on the machine.
final class SpecDirectory implements FilenameToStream, AutoCloseable {

  private static final String TLCS = "/tla2sany/StandardModules/";

  private record Loaded(String configuration, Tool tool) {}

  private static Optional<Loaded> last = Optional.empty();

  private final Path directory;

  private SpecDirectory(Path directory) {
    this.directory = directory;
  }

  /// Loads a model into TLC in this JVM, unless it is the one that was loaded last. Earlier models
  /// of other modules cannot be used afterwards.
  static Tool load(String module, String configuration) {
    if (last.filter(it -> it.configuration().equals(configuration)).isEmpty()) {
      last = Optional.of(new Loaded(configuration, parse(module, configuration)));
    }
    return last.orElseThrow().tool();
  }

  private static Tool parse(String module, String configuration) {
    ToolIO.setMode(ToolIO.TOOL);
    ToolIO.reset();
    // TLC stores the position of each variable and definition in a table of names that all models
    // share. An old position would give a name the meaning of another one.
    UniqueString.internTbl.toMap().values().forEach(name -> name.setLoc(-1));
    try (SpecDirectory directory = of(configuration)) {
      return new FastTool(module, configuration, directory);
    } catch (RuntimeException e) {
      String output = String.join("\n", ToolIO.getAllMessages());
      throw new IllegalStateException("TLC cannot read %s.tla: %s".formatted(module, output), e);
    }
  }

  private static SpecDirectory of(String configuration) {
    String model =
        Resources.model(configuration)
            .orElseThrow(() -> new IllegalArgumentException("there is no model " + configuration));
    try {
      SpecDirectory made = new SpecDirectory(Files.createTempDirectory("holdfast-spec-"));
      Files.writeString(made.directory.resolve(configuration + ".cfg"), model);
      return made;
    } catch (IOException e) {
      throw new UncheckedIOException("making a directory for TLC", e);
    }
  }

  @Override
  public File resolve(String name, boolean isModule) {
    String file = isModule && !name.endsWith(".tla") ? name + ".tla" : name;
    Path path = directory.resolve(file);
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
    return directory.toString();
  }

  @Override
  public boolean isStandardModule(String name) {
    return SpecDirectory.class.getResource(TLCS + name + ".tla") != null;
  }

  private static Optional<String> standardModule(String file) throws IOException {
    try (InputStream in = SpecDirectory.class.getResourceAsStream(TLCS + file)) {
      return in == null
          ? Optional.empty()
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    try {
      FileTrees.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("removing " + directory, e);
    }
  }
}
