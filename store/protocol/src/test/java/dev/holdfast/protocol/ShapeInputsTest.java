package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.selection.Shape;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: a rule of selection cannot read a part of a name that [Shape] ignores. Names of one shape
/// share a judgement, so such a rule would hold only for the first name of a mass failover.
final class ShapeInputsTest {

  /// The classes through which a rule reaches the parts of a name.
  private static final Set<String> OF_NAME =
      Set.of("NameState", "Endpoint", "Live", "Basis", "Zone", "ZoneSettings");

  /// The inputs that [Shape] does not read by itself, each with the reason why it need not.
  private static final Map<String, String> EXEMPT =
      Map.of(
          "NameState.wanted", "it consists of the contents and the definition",
          "Definition.aliases", "a name with targets has no shape",
          "PooledSet.pools", "poolsOf returns them",
          "PooledSet.check", "it only decides the facts, which are in the shape",
          "Pool.name", "it is only shown to people");

  /// The methods that are given an address and that [Shape] does not call, each with the reason why
  /// it need not.
  private static final Map<String, String> OF_ADDRESSES =
      Map.of(
          "Drains.holding", "it only decides the facts, which are in the shape",
          "PooledSet.checkOf", "it only decides the facts, which are in the shape",
          "Network.addressText", "a reason names only addresses that the shape has whole",
          "Rdata.toBytes", "it reads the target of a CNAME, and a name with targets has no shape",
          "RecordSet.of", "it wraps the target of a CNAME, and a name with targets has no shape");

  @Test
  void theShapeHasEveryComponentOfADefinitionAndAllThatTheRulesReadOfAName() throws Exception {
    Set<String> inputs = new TreeSet<>();
    for (Class<?> type :
        List.of(Definition.class, PooledSet.class, Pool.class, Pool.Member.class)) {
      Arrays.stream(type.getRecordComponents())
          .forEach(it -> inputs.add(type.getSimpleName() + "." + it.getName()));
    }
    for (Path rule : rules()) {
      calls(rule).stream().filter(it -> OF_NAME.contains(it.split("\\.")[0])).forEach(inputs::add);
    }
    assertThat(inputs).contains("Endpoint.removals");

    inputs.removeAll(calls(shapeFile()));

    assertThat(inputs)
        .as("the inputs of selection that Shape does not read")
        .containsExactlyInAnyOrderElementsOf(EXEMPT.keySet());
  }

  /// A shape replaces each address by its place, so it must have whatever a rule finds inside one.
  @Test
  void theShapeHasAllThatTheRulesReadOfAnAddress() throws Exception {
    Set<String> readers = new TreeSet<>();
    for (Path rule : rules()) {
      readers.addAll(calls(rule, ShapeInputsTest::readsAddress));
    }
    assertThat(readers).contains("Network.isPrivate");

    readers.removeAll(calls(shapeFile()));

    assertThat(readers)
        .as("the methods that read an address for selection, and that Shape does not call")
        .containsExactlyInAnyOrderElementsOf(OF_ADDRESSES.keySet());
  }

  private static boolean readsAddress(MethodRefEntry method) {
    String owner = method.owner().asInternalName();
    String parameters = method.type().stringValue().replaceAll("\\).*", "");
    return owner.endsWith("/Rdata")
        || (parameters.contains("/Rdata;") && !owner.contains("/protocol/selection/"));
  }

  /// The classes of the package `selection`, except those that only resolve targets.
  private static List<Path> rules() throws IOException, URISyntaxException {
    try (Stream<Path> files = Files.list(shapeFile().getParent())) {
      return files
          .filter(
              it -> !it.getFileName().toString().matches("(Shape|AliasLookup|AliasResolver)[$.].*"))
          .toList();
    }
  }

  private static Path shapeFile() throws URISyntaxException {
    return Path.of(Shape.class.getResource("Shape.class").toURI());
  }

  /// The methods that a compiled class calls, such as `Endpoint.removals`.
  private static Set<String> calls(Path classFile) throws IOException {
    return calls(classFile, _ -> true);
  }

  private static Set<String> calls(Path classFile, Predicate<MethodRefEntry> isWanted)
      throws IOException {
    Set<String> calls = new TreeSet<>();
    for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
      if (entry instanceof MethodRefEntry method && isWanted.test(method)) {
        calls.add(method.owner().asInternalName().replaceAll(".*[/$]", "") + "." + method.name());
      }
    }
    return calls;
  }
}
