package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.mutation.ChangedClasses;
import dev.holdfast.testing.mutation.SelectiveClassLoader;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Product and simulation, compiled from changed sources and loaded in a class loader of their own.
final class Mutant implements AutoCloseable {

  private static final String OURS = "dev.holdfast.";

  private final SelectiveClassLoader loader;

  private Mutant(SelectiveClassLoader loader) {
    this.loader = loader;
  }

  /// @param directory an empty one, for the changed sources and their classes
  static Mutant of(Mutation mutation, Path directory) throws IOException {
    String known = System.getProperty("java.class.path");
    Path classes = ChangedClasses.of(mutation.edits(), directory, known);
    URL[] places =
        Stream.concat(Stream.of(classes), Stream.of(known.split(File.pathSeparator)).map(Path::of))
            .map(Mutant::url)
            .toArray(URL[]::new);
    return new Mutant(
        new SelectiveClassLoader(
            places, Mutant.class.getClassLoader(), name -> name.startsWith(OURS)));
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// See [FirstBrokenSeed#hunt].
  String hunt(long first, long seeds) {
    return call("hunt", first, seeds);
  }

  /// See [FirstBrokenSeed#huntInProtections].
  String huntInProtections(long first, long seeds) {
    return call("huntInProtections", first, seeds);
  }

  /// See [FirstBrokenSeed#huntInSources].
  String huntInSources(long first, long seeds) {
    return call("huntInSources", first, seeds);
  }

  /// See [FirstBrokenSeed#huntInPrograms].
  String huntInPrograms(long first, long seeds) {
    return call("huntInPrograms", first, seeds);
  }

  /// See [FirstBrokenSeed#huntInPlans].
  String huntInPlans(long first, long seeds) {
    return call("huntInPlans", first, seeds);
  }

  /// See [FirstBrokenSeed#describe].
  String describe(long seed) {
    return call("describe", seed);
  }

  /// See [FirstBrokenSeed#play].
  String play(String script) {
    return call("play", script);
  }

  private String call(String method, Object... arguments) {
    try {
      Class<?> hunt = loader.loadClass(FirstBrokenSeed.class.getName());
      assertThat(hunt).as("the simulation under change").isNotEqualTo(FirstBrokenSeed.class);
      Class<?>[] types =
          Stream.of(arguments)
              .map(it -> it instanceof Long ? long.class : it.getClass())
              .toArray(Class[]::new);
      return (String) hunt.getMethod(method, types).invoke(null, arguments);
    } catch (InvocationTargetException failed) {
      throw new IllegalStateException("the changed simulation failed", failed.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call the changed simulation", e);
    }
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
