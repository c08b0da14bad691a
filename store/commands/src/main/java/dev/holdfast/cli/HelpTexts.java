package dev.holdfast.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Parameters;

/// Writes the help of every command to files, which the launcher prints without starting a JVM, and
/// as pages for `man`. The build runs this.
@Command(name = "help-texts", hidden = true, description = "Writes the help of all commands.")
final class HelpTexts implements Callable<Integer> {

  private static final int COLUMNS = 80;

  @Parameters(paramLabel = "DIR", description = "Where to write it.")
  private Path directory;

  private ManPages man;

  @Override
  public Integer call() throws IOException {
    Files.createDirectories(directory);
    String version = new Version().getVersion()[0];
    man = new ManPages(directory.resolve("man"), version);
    CommandLine all = CommandLines.create().setUsageHelpAutoWidth(false);
    all.setUsageHelpWidth(COLUMNS);
    // The help of `holdfast` lists commands only.
    CommandLine listed = CommandLines.create("--help").setUsageHelpAutoWidth(false);
    write("holdfast", listed);
    man.write("holdfast", listed);
    for (CommandLine command : all.getSubcommands().values()) {
      writeAll(command.getCommandName(), command);
    }
    Files.writeString(directory.resolve("version.txt"), version + "\n");
    Files.writeString(directory.resolve("completion.bash"), AutoComplete.bash("holdfast", all));
    return 0;
  }

  private void writeAll(String name, CommandLine command) throws IOException {
    write(name, command);
    man.write("holdfast-" + name, command);
    for (CommandLine below : command.getSubcommands().values()) {
      writeAll(name + "-" + below.getCommandName(), below);
    }
  }

  private void write(String name, CommandLine command) throws IOException {
    Files.writeString(directory.resolve(name + ".txt"), command.getUsageMessage(Ansi.OFF));
    Files.writeString(directory.resolve(name + ".color.txt"), command.getUsageMessage(Ansi.ON));
  }
}
