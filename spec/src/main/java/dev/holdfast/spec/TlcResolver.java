package dev.holdfast.spec;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import util.FilenameToStream;

/// Finds the files of a run in its directory, and unpacks TLC's standard modules there. TLC's own
/// resolver unpacks them into the temporary directory of the machine, where runs overwrite each
/// other's files.
record TlcResolver(Path directory) implements FilenameToStream {

  private static final String STANDARD = "/tla2sany/StandardModules/";

  @Override
  public File resolve(String name, boolean isModule) {
    String file = isModule && !name.endsWith(".tla") ? name + ".tla" : name;
    Path path = directory.resolve(file);
    try (InputStream standard = FilenameToStream.class.getResourceAsStream(STANDARD + file)) {
      if (standard != null && !Files.exists(path)) {
        Files.copy(standard, path);
      }
      return new TLAFile(path.toString(), standard != null, this);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot unpack " + path, e);
    }
  }

  @Override
  public String getFullPath() {
    return directory.toString();
  }

  @Override
  public boolean isStandardModule(String name) {
    return FilenameToStream.class.getResource(STANDARD + name + ".tla") != null;
  }
}
