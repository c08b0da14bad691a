import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The wall time and the CPU time of a test class, in seconds, as `ClassTimeListener` in
/// `store/testing` writes them.
///
/// @param module the directory of the module, such as `store/dns`
record ClassTime(String module, String name, double wall, double cpu) {

  /// Reads one class from each line that is no comment. A missing file has no classes.
  static List<ClassTime> read(Path file) {
    if (!Files.exists(file)) {
      return List.of();
    }
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(ClassTime::parse)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the times of tests from " + file, e);
    }
  }

  private static ClassTime parse(String line) {
    String[] fields = line.split(" ");
    if (fields.length != 4) {
      throw new IllegalArgumentException(
          "expected a module, a class, its wall time and its CPU time, but found: " + line);
    }
    return new ClassTime(
        fields[0], fields[1], Double.parseDouble(fields[2]), Double.parseDouble(fields[3]));
  }
}
