import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Removes from the jars of some directories what Holdfast never reads on this kind of machine:
/// native libraries for others, and texts and tables of ICU, of which it uses only the host name
/// rules.
///
/// It also removes the registrations of security providers. A runtime that lacks one of the JDK's
/// own providers searches the jars for it, and would start each provider that it finds there.
///
/// JGit loses its signature, which the JVM would verify in each command that reads a repository.
final class TrimJars {

  private static final String ARCHITECTURE =
      System.getProperty("os.arch").equals("amd64") ? "x86_64" : "aarch_64";

  private static final Pattern UNUSED =
      Pattern.compile(
          "META-INF/native/(?!.*_"
              + ARCHITECTURE
              + "\\.so$).+"
              + "|com/microsoft/z3/(osx|windows|linux/(?!"
              + System.getProperty("os.arch")
              + "/)\\w+)/.*"
              + "|META-INF/services/java\\.security\\.Provider"
              + "|META-INF/ECLIPSE_\\.(SF|RSA)"
              + "|com/ibm/icu/impl/data/icudata/(.+/.*|.*\\.res)");

  private TrimJars() {}

  static void main(String[] directories) throws IOException {
    for (String directory : directories) {
      try (var jars = Files.newDirectoryStream(Path.of(directory), "*.jar")) {
        for (Path jar : jars) {
          trim(jar);
        }
      }
    }
  }

  private static void trim(Path jar) throws IOException {
    FileTime time = Files.getLastModifiedTime(jar);
    Path trimmed = jar.resolveSibling(jar.getFileName() + ".part");
    try (var from = new ZipFile(jar.toFile())) {
      if (from.stream().noneMatch(TrimJars::isUnused)) {
        return;
      }
      try (var to = new ZipOutputStream(Files.newOutputStream(trimmed))) {
        for (ZipEntry entry : from.stream().filter(entry -> !isUnused(entry)).toList()) {
          var copy = new ZipEntry(entry.getName());
          copy.setLastModifiedTime(entry.getLastModifiedTime());
          to.putNextEntry(copy);
          from.getInputStream(entry).transferTo(to);
        }
      }
    }
    Files.move(trimmed, jar, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    Files.setLastModifiedTime(jar, time);
  }

  private static boolean isUnused(ZipEntry entry) {
    return UNUSED.matcher(entry.getName()).matches();
  }
}
