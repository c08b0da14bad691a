package dev.holdfast.cli;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ClusterOptions;
import dev.holdfast.cli.connect.CredentialOptions;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Orders the help: commands by task, and the options of a command before those that all calls to a
/// cluster share.
final class HelpLayout {

  private static final Set<Class<?>> CLUSTER_OPTIONS =
      Set.of(ClusterCommand.class, ClusterOptions.class, CredentialOptions.class);

  private HelpLayout() {}

  static boolean isForCluster(ArgSpec argument) {
    return argument.userObject() instanceof Field field
        && CLUSTER_OPTIONS.contains(field.getDeclaringClass());
  }

  static void groupCommands(CommandSpec root) {
    root.usageMessage()
        .commandListHeading("")
        .sectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commands);
  }

  static void separateOptions(CommandSpec command) {
    if (command.options().stream().anyMatch(HelpLayout::isForCluster)) {
      command
          .usageMessage()
          .sectionMap()
          .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
    }
  }

  private static String commands(Help help) {
    StringBuilder text = new StringBuilder();
    for (Holdfast.Task task : Holdfast.tasks()) {
      Map<String, Help> commands = new LinkedHashMap<>();
      for (Holdfast.Nested nested : task.nested()) {
        String group = Holdfast.name(nested.group());
        if (help.subcommands().containsKey(group)) {
          String name = group + " " + Holdfast.name(nested.command());
          commands.put(
              name, new Help(CommandLines.listed(nested.command()).name(name), help.colorScheme()));
        }
      }
      task.commands().stream()
          .map(Holdfast::name)
          .filter(help.subcommands()::containsKey)
          .forEach(name -> commands.put(name, help.subcommands().get(name)));
      if (!commands.isEmpty()) {
        text.append(help.createHeading("%n%s:%n", task.title())).append(help.commandList(commands));
      }
    }
    return text.toString();
  }

  private static String options(Help help) {
    Map<Boolean, List<OptionSpec>> byUse =
        help.commandSpec().options().stream()
            .filter(it -> !it.hidden())
            .collect(Collectors.partitioningBy(HelpLayout::isForCluster));
    return help.optionListExcludingGroups(byUse.get(false))
        + help.createHeading("%nOptions for calling the cluster:%n")
        + help.optionListExcludingGroups(byUse.get(true));
  }
}
