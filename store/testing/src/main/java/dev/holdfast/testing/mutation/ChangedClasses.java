package dev.holdfast.testing.mutation;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Classes compiled from sources that were changed on purpose.
public final class ChangedClasses {

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /// It stays open, because indexing the jars takes longer than compiling a changed source.
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, null, null);

  private ChangedClasses() {}

  /// @param directory an empty one, for the changed sources and their classes
  /// @param classPath of all that the sources need
  /// @return where the classes are
  /// @throws IllegalStateException if a change does not fit its source or does not compile
  public static Path of(List<Edit> edits, Path directory, String classPath) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Map.Entry<Path, String> source : sources(edits).entrySet()) {
      Path changed = Files.createDirectory(directory.resolve("source-" + sources.size()));
      sources.add(
          Files.writeString(changed.resolve(source.getKey().getFileName()), source.getValue()));
    }
    Path classes = Files.createDirectory(directory.resolve("classes"));
    if (!sources.isEmpty()) {
      compile(sources, classes, classPath);
    }
    return classes;
  }

  /// The changed sources, without compiling them.
  ///
  /// @throws IllegalStateException if a change does not fit its source
  public static Map<Path, String> sources(List<Edit> edits) throws IOException {
    Map<Path, String> sources = new LinkedHashMap<>();
    for (Edit edit : edits) {
      String text = sources.get(edit.file());
      sources.put(edit.file(), edit.applied(text == null ? Files.readString(edit.file()) : text));
    }
    return sources;
  }

  private static synchronized void compile(List<Path> sources, Path classes, String classPath) {
    List<String> options =
        List.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp", classPath);
    StringWriter complaints = new StringWriter();
    var units = FILES.getJavaFileObjectsFromPaths(sources);
    if (!COMPILER.getTask(complaints, FILES, null, options, null, units).call()) {
      throw new IllegalStateException("the change does not compile: " + complaints);
    }
  }
}
