package dev.holdfast.agents.planfile.yaml;

import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.dns.textfile.FileEncoding;
import dev.holdfast.dns.zonefile.HeapWatch;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Reads a YAML file in the encoding in which it was saved.
///
/// A file without a byte order mark should be UTF-8, but some editors save it in the system's code
/// page. Such a file is accepted only if all its non-ASCII characters are in comments.
public final class YamlFile {

  private static final Charset CODE_PAGE = Charset.forName("windows-1252");

  private YamlFile() {}

  /// @throws YamlProblem if it is not YAML, or its encoding is not known
  public static Optional<YamlTree> read(
      Path file, YamlIncludes includes, PlanRemarks.OnFile remarks) throws IOException {
    try (InputStream in = open(file)) {
      FileEncoding encoding = FileEncoding.detect(in);
      try {
        return YamlReader.read(encoding.reader(in), includes);
      } catch (CharacterCodingException notInIt) {
        if (!encoding.charset().equals(StandardCharsets.UTF_8)) {
          throw new YamlProblem(
              0,
              "",
              "it begins as %s but has bytes later that are invalid in that encoding; save it as UTF-8"
                  .formatted(encoding.charset()));
        }
      }
    }
    return readByCodePage(file, includes, remarks);
  }

  /// Parses any YAML file as one document; empty if it has only comments.
  public static Optional<YamlTree> tree(Path path, YamlIncludes includes) throws IOException {
    requireSize(path);
    return read(path, includes, new PlanRemarks.OnFile(path.toString(), _ -> {}));
  }

  /// @throws YamlProblem if the file is too large to be read as YAML
  public static void requireSize(Path path) throws IOException {
    if (Files.size(path) > YamlReader.MAX_BYTES) {
      throw new YamlProblem(
          0,
          "",
          "it has %d bytes; the limit of a YAML file is %d; split the plan, or write a zone file"
              .formatted(Files.size(path), YamlReader.MAX_BYTES));
    }
  }

  public static InputStream open(Path file) throws IOException {
    return new BufferedInputStream(new HeapWatch(Files.newInputStream(file)));
  }

  private static Optional<YamlTree> readByCodePage(
      Path file, YamlIncludes includes, PlanRemarks.OnFile remarks) throws IOException {
    try (InputStream in = open(file)) {
      Optional<YamlTree> tree =
          YamlReader.read(new java.io.InputStreamReader(in, CODE_PAGE), includes);
      tree.ifPresent(YamlFile::requireAscii);
      remarks.add(0, "", "it is not UTF-8, but only its comments are affected");
      return tree;
    }
  }

  private static void requireAscii(YamlTree tree) {
    switch (tree) {
      case YamlTree.Text(int line, String text) -> requireAscii(line, text);
      case YamlTree.Nothing _ -> {}
      case YamlTree.Sequence sequence -> sequence.items().forEach(YamlFile::requireAscii);
      case YamlTree.Mapping mapping -> {
        for (Map.Entry<String, YamlTree> entry : mapping.entries().entrySet()) {
          requireAscii(entry.getValue().line(), entry.getKey());
          requireAscii(entry.getValue());
        }
      }
    }
  }

  private static void requireAscii(int line, String text) {
    if (!Idn.isAscii(text)) {
      throw new YamlProblem(
          line,
          "",
          "'%s' is not UTF-8, but perhaps Windows-1252 or Latin-1; save the file as UTF-8"
              .formatted(text));
    }
  }
}
