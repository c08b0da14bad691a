package dev.holdfast.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/// Writes a command's help as a page for `man`.
final class ManPages {

  private final Path directory;
  private final String version;

  ManPages(Path directory, String version) {
    this.directory = directory;
    this.version = version;
  }

  /// @param name `holdfast-zone-list` for `holdfast zone list`
  void write(String name, CommandLine command) throws IOException {
    Help help = new Help(command.getCommandSpec(), Help.defaultColorScheme(Help.Ansi.OFF));
    String description = help.description();
    StringBuilder page =
        new StringBuilder(".TH %s 1 \"\" \"%s\"\n".formatted(name.toUpperCase(), version));
    String summary = description.lines().findFirst().orElse("");
    page.append(".SH NAME\n%s \\- %s\n".formatted(name, escaped(summary)));
    section(page, "SYNOPSIS", help.synopsis(0));
    section(page, "DESCRIPTION", description);
    section(page, "ARGUMENTS", help.parameterList());
    section(page, "OPTIONS", help.optionList());
    section(page, "COMMANDS", help.commandList());
    section(page, "EXAMPLES", help.footer());
    Files.createDirectories(directory);
    try (OutputStream file = Files.newOutputStream(directory.resolve(name + ".1.gz"));
        OutputStream packed = new GZIPOutputStream(file)) {
      packed.write(page.toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  /// Its lines as they are: they are laid out in columns.
  private static void section(StringBuilder page, String title, String text) {
    if (!text.isBlank()) {
      page.append(".SH %s\n.nf\n%s\n.fi\n".formatted(title, escaped(text.stripTrailing())));
    }
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^(?=[.'])", "\\\\&");
  }
}
