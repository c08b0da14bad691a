package dev.holdfast.cli;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.config.KeyDescription;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The public surface that users' programs and scripts depend on, one line per item.
final class Surface {

  private final SortedSet<String> lines = new TreeSet<>();

  private Surface() {}

  /// Services, messages and enums of `holdfast.v1`.
  static SortedSet<String> api() {
    Surface surface = new Surface();
    classes("dev/holdfast/v1/")
        .filter(type -> type.getSimpleName().endsWith("Proto"))
        .forEach(type -> surface.addFile(descriptor(type)));
    return surface.lines;
  }

  /// Public members of the Java client's packages.
  static SortedSet<String> client() {
    Surface surface = new Surface();
    Stream.of("dev/holdfast/client/", "dev/holdfast/contract/", "dev/holdfast/tls/")
        .flatMap(Surface::classes)
        .filter(type -> Modifier.isPublic(type.getModifiers()))
        .forEach(surface::addClass);
    return surface.lines;
  }

  /// Commands with their flags and arguments, and exit codes.
  static SortedSet<String> commands() {
    Surface surface = new Surface();
    surface.addCommand(CommandLines.create());
    for (ExitCode code : ExitCode.values()) {
      surface.lines.add("exit code %d: %s".formatted(code.code(), code));
    }
    return surface.lines;
  }

  /// Flags that a command requires. A new line here breaks existing scripts.
  static SortedSet<String> demands() {
    Surface surface = new Surface();
    surface.addDemands(CommandLines.create());
    return surface.lines;
  }

  /// Configuration keys with their defaults.
  static SortedSet<String> configuration() {
    return KeyDescription.all().stream()
        .map(key -> key.name() + ": " + key.standard())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// Metrics, as documented; `MetricsTest` holds the table to what nodes export.
  static SortedSet<String> metrics(Path documented) throws IOException {
    return Files.readAllLines(documented).stream()
        .filter(line -> line.startsWith("| `holdfast_"))
        .flatMap(line -> Stream.of(line.split("\\|")[1].split(",")))
        .map(name -> name.strip().replace("`", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// The environment variables that the commands and the launcher read. Those of a node follow from
  /// its configuration keys.
  static SortedSet<String> variables(Path tree) throws IOException {
    Pattern read = Pattern.compile("(?:\"|\\$\\{)(HOLDFAST_[A-Z_]*[A-Z])");
    SortedSet<String> names = new TreeSet<>();
    for (String place :
        List.of(
            "store/commands/src/main/java",
            "store/cli/src/main/distribution/bin",
            ".mvn/find-jdk.sh",
            ".mvn/get-jdk.sh")) {
      try (Stream<Path> files = Files.walk(tree.resolve(place))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          read.matcher(Files.readString(file)).results().forEach(it -> names.add(it.group(1)));
        }
      }
    }
    return names;
  }

  private void addFile(FileDescriptor file) {
    file.getServices().forEach(service -> service.getMethods().forEach(this::addMethod));
    file.getMessageTypes().forEach(this::addMessage);
    file.getEnumTypes().forEach(this::addEnum);
  }

  private void addMethod(MethodDescriptor method) {
    lines.add(
        "%s(%s%s) returns %s%s"
            .formatted(
                method.getFullName(),
                method.isClientStreaming() ? "stream " : "",
                method.getInputType().getFullName(),
                method.isServerStreaming() ? "stream " : "",
                method.getOutputType().getFullName()));
  }

  private void addMessage(Descriptor message) {
    for (FieldDescriptor field : message.getFields()) {
      lines.add(
          "%s = %d %s%s"
              .formatted(
                  field.getFullName(),
                  field.getNumber(),
                  field.isRepeated() ? "repeated " : "",
                  type(field)));
    }
    message.getNestedTypes().forEach(this::addMessage);
    message.getEnumTypes().forEach(this::addEnum);
  }

  private static String type(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case MESSAGE -> field.getMessageType().getFullName();
      case ENUM -> field.getEnumType().getFullName();
      default -> field.getType().name().toLowerCase(java.util.Locale.ROOT);
    };
  }

  private void addEnum(EnumDescriptor type) {
    type.getValues()
        .forEach(value ->
            lines.add(
                "%s.%s = %d".formatted(type.getFullName(), value.getName(), value.getNumber())));
  }

  private void addClass(Class<?> type) {
    Stream.concat(Arrays.stream(type.getConstructors()), Arrays.stream(type.getMethods()))
        .filter(member -> !member.isSynthetic())
        .filter(member -> member.getDeclaringClass() != Object.class)
        .forEach(member -> lines.add(type.getName() + ": " + signature(member)));
    Arrays.stream(type.getFields())
        .forEach(field ->
            lines.add(
                "%s: %s %s"
                    .formatted(type.getName(), field.getType().getTypeName(), field.getName())));
  }

  private static String signature(Executable member) {
    String returned =
        member instanceof java.lang.reflect.Method method
            ? method.getReturnType().getTypeName() + " " + method.getName()
            : "new";
    return Arrays.stream(member.getParameterTypes())
        .map(Class::getTypeName)
        .collect(
            Collectors.joining(
                ", ",
                (Modifier.isStatic(member.getModifiers()) ? "static " : "") + returned + "(",
                ")"));
  }

  private void addCommand(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    lines.add(name);
    command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden())
        .forEach(option -> addOption(name, option));
    command
        .getCommandSpec()
        .positionalParameters()
        .forEach(argument -> lines.add("%s, argument %d".formatted(name, argument.index().min())));
    command.getSubcommands().values().forEach(this::addCommand);
  }

  private void addOption(String command, OptionSpec option) {
    for (String name : option.names()) {
      lines.add(
          "%s %s%s".formatted(command, name, option.arity().max() > 0 ? " with a value" : ""));
    }
  }

  /// Whether a command needs the options of `group`, which is null for an option without one. A
  /// group that may be left out demands nothing.
  private static boolean isDemanded(ArgGroupSpec group) {
    return group == null || group.multiplicity().min() > 0 && isDemanded(group.parentGroup());
  }

  private void addDemands(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    command.getCommandSpec().args().stream()
        .filter(ArgSpec::required)
        .filter(argument -> isDemanded(argument.group()))
        .map(argument ->
            argument instanceof OptionSpec option
                ? option.longestName()
                : "argument " + ((CommandLine.Model.PositionalParamSpec) argument).index().min())
        .forEach(needed -> lines.add(name + ": " + needed));
    command.getSubcommands().values().forEach(this::addDemands);
  }

  private static FileDescriptor descriptor(Class<?> outer) {
    try {
      return (FileDescriptor) outer.getMethod("getDescriptor").invoke(null);
    } catch (ReflectiveOperationException broken) {
      throw new AssertionError(broken);
    }
  }

  /// The classes in a directory of the jar that holds the Java client.
  private static Stream<Class<?>> classes(String directory) {
    try {
      URI place = HoldfastClient.class.getProtectionDomain().getCodeSource().getLocation().toURI();
      if (place.getPath().endsWith("/")) {
        return named(Path.of(place).resolve(directory), directory);
      }
      try (FileSystem jar = FileSystems.newFileSystem(Path.of(place))) {
        return named(jar.getPath(directory), directory);
      }
    } catch (IOException | java.net.URISyntaxException broken) {
      throw new AssertionError(broken);
    }
  }

  private static Stream<Class<?>> named(Path directory, String packageDirectory)
      throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      List<String> names =
          files
              .map(file -> file.getFileName().toString())
              .filter(file -> file.endsWith(".class") && !file.startsWith("package-info"))
              .map(
                  file -> packageDirectory.replace('/', '.') + file.substring(0, file.length() - 6))
              .toList();
      return names.stream().map(Surface::load);
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Surface.class.getClassLoader());
    } catch (ClassNotFoundException broken) {
      throw new AssertionError(broken);
    }
  }
}
