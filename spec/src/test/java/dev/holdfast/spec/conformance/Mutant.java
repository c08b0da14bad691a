package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planner.Planner;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.spec.conformance.machine.Counterparts;
import dev.holdfast.spec.conformance.machine.JavaMachine;
import dev.holdfast.spec.conformance.machine.Scenarios;
import dev.holdfast.testing.mutation.ChangedClasses;
import dev.holdfast.testing.mutation.SelectiveClassLoader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/// The state machine, compiled from a changed source, and loaded in a class loader of its own
/// together with the code of the comparison that uses its types.
final class Mutant implements AutoCloseable {

  private static final String SPEC = "dev.holdfast.spec.";
  private static final String MACHINE = SPEC + "conformance.machine.";

  /// One class of each jar or directory that a mutant needs.
  private static final List<Class<?>> SOURCES =
      List.of(
          Protocol.class,
          JavaMachine.class,
          Planner.class,
          TypeText.class,
          Advice.class,
          TreePMap.class);

  private static final String CLASS_PATH =
      SOURCES.stream().map(Mutant::home).collect(Collectors.joining(File.pathSeparator));

  private final SelectiveClassLoader loader;

  private Mutant(SelectiveClassLoader loader) {
    this.loader = loader;
  }

  /// @param directory an empty one, for the changed sources and their classes
  static Mutant of(Mutation mutation, Path directory) throws IOException {
    Path classes = ChangedClasses.of(mutation.edits(), directory, CLASS_PATH);
    URL[] places =
        Stream.concat(Stream.of(classes.toUri().toURL()), SOURCES.stream().map(Mutant::url))
            .toArray(URL[]::new);
    Set<String> shared = ProtocolPackages.unaffectedBy(mutation.edits());
    return new Mutant(
        new SelectiveClassLoader(
            places,
            Mutant.class.getClassLoader(),
            name -> isOwn(name) && !shared.contains(name.substring(0, name.lastIndexOf('.')))));
  }

  /// Whether the class belongs to the state machine; the test's own loader has all others.
  private static boolean isOwn(String name) {
    return name.startsWith(MACHINE) || (name.startsWith("dev.holdfast.") && !name.startsWith(SPEC));
  }

  private static String home(Class<?> type) {
    return Path.of(URI.create(url(type).toString())).toString();
  }

  private static URL url(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  Machine machine(Bounds bounds) {
    try {
      Class<?> type = loader.loadClass(JavaMachine.class.getName());
      assertThat(type).as("the machine under change").isNotEqualTo(JavaMachine.class);
      return (Machine) type.getConstructor(Bounds.class).newInstance(bounds);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make the changed machine", e);
    }
  }

  Counterpart<?> counterpart(String module, Map<String, Object> constants) {
    try {
      Class<?> type = loader.loadClass(Counterparts.class.getName());
      assertThat(type).as("the machine under change").isNotEqualTo(Counterparts.class);
      return (Counterpart<?>)
          type.getMethod("of", String.class, Map.class).invoke(null, module, constants);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make the changed machine", e);
    }
  }

  Scenario<?> scenario(String script) {
    try {
      Class<?> type = loader.loadClass(Scenarios.class.getName());
      assertThat(type).as("the machine under change").isNotEqualTo(Scenarios.class);
      return (Scenario<?>) type.getMethod("of", String.class).invoke(null, script);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make the changed machine", e);
    }
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
