package dev.holdfast.cli;

import dev.holdfast.cli.bench.RunBench;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.PrintableWriter;
import dev.holdfast.cli.console.ReaderGoneException;
import dev.holdfast.cli.console.StandardOutput;
import dev.holdfast.mapping.Advice;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/// The command line as all of it behaves: help everywhere, examples under their heading, and
/// sentences for what went wrong.
final class CommandLines {

  /// Options that need no more of a command than its line in the list.
  private static final Set<String> HELP_AND_VERSION = Set.of("-h", "--help", "-V", "--version");

  /// Each command that changes something in steps has one of these options.
  private static final Set<String> MUTATING_OPTIONS =
      Set.of("--reason", "--yes", "--detach", "--grace", "--leap");

  private static final Pattern DNS_NAME = Pattern.compile("[\\w*][\\w.-]*\\.([a-zA-Z][\\w-]*)?");

  private CommandLines() {}

  /// The command line that `arguments` are for. Where they begin with a command it knows no other
  /// one, because finding out what all of them take would be a good part of most runs.
  static CommandLine create(String... arguments) {
    Holdfast holdfast = new Holdfast();
    CommandLine line = new CommandLine(holdfast);
    if (arguments.length == 1 && HELP_AND_VERSION.contains(arguments[0])) {
      Holdfast.subcommands()
          .forEach(command -> line.addSubcommand(Holdfast.name(command), listed(command)));
    } else {
      Holdfast.subcommands(arguments).forEach(command -> line.addSubcommand(whole(command)));
    }
    addStandardHelp(line.getCommandSpec());
    HelpLayout.groupCommands(line.getCommandSpec());
    line.registerConverter(int.class, whole(Integer::valueOf))
        .registerConverter(Integer.class, whole(Integer::valueOf))
        .registerConverter(long.class, whole(Long::valueOf))
        .registerConverter(Long.class, whole(Long::valueOf))
        .setUsageHelpAutoWidth(true)
        .setExpandAtFiles(false)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setAbbreviatedOptionsAllowed(false)
        .setParameterExceptionHandler(CommandLines::reportUsageError)
        .setExecutionExceptionHandler(
            (failed, command, _) -> failed(failed, command, holdfast.debug()));
    return line;
  }

  /// Reads `help zone` as `zone --help`, and `version` as `--version`.
  static String[] withHelpAsOption(String... arguments) {
    return arguments.length > 0 && HELP_AND_VERSION.contains("--" + arguments[0])
        ? Stream.concat(Stream.of(arguments).skip(1), Stream.of("--" + arguments[0]))
            .distinct()
            .toArray(String[]::new)
        : arguments;
  }

  /// As [#create]. A command that only prints ends with its reader; others finish their work.
  static CommandLine onStandardOutput(String... arguments) {
    boolean printsOwnTextOnly = printsOwnTextOnly(arguments);
    StandardOutput out = StandardOutput.open(printsOwnTextOnly);
    CommandLine line = create(arguments);
    return line.setOut(out)
        .setErr(printsOwnTextOnly ? line.getErr() : PrintableWriter.around(line.getErr()))
        .setExecutionStrategy(parsed -> {
          if (isChange(parsed)) {
            out.ignoreReader();
          }
          return new CommandLine.RunLast().execute(parsed);
        });
  }

  /// Help and the replayed incident have colours, and hold nothing from files or other clients.
  private static boolean printsOwnTextOnly(String... arguments) {
    List<String> all = List.of(arguments);
    return all.contains("-h") || all.contains("--help") || all.indexOf("incident") == 0;
  }

  private static boolean isChange(ParseResult parsed) {
    Map<String, OptionSpec> options =
        parsed.asCommandLineList().getLast().getCommandSpec().optionsMap();
    return MUTATING_OPTIONS.stream().anyMatch(options::containsKey);
  }

  private static CommandLine whole(Class<?> command) {
    CommandLine whole = new CommandLine(command);
    if (command == RunBench.class) {
      AddedCommands.find().forEach(added -> added.benchmarks().forEach(whole::addSubcommand));
    }
    return whole;
  }

  /// A command without its options and subcommands.
  static CommandSpec listed(Class<?> command) {
    Command described = command.getAnnotation(Command.class);
    CommandSpec spec = CommandSpec.create();
    spec.usageMessage().description(described.description()).hidden(described.hidden());
    return spec;
  }

  /// Numbers in arguments are counts, limits, ids and generations, so none of them is negative.
  private static <N extends Number> ITypeConverter<N> whole(Function<String, N> read) {
    return text -> {
      N number;
      try {
        number = read.apply(text);
      } catch (NumberFormatException _) {
        throw new TypeConversionException(
            "'%s' is not a whole number, or is too large".formatted(text));
      }
      if (number.longValue() < 0) {
        throw new TypeConversionException("'%s' must not be negative".formatted(text));
      }
      return number;
    };
  }

  private static void addStandardHelp(CommandSpec command) {
    command.mixinStandardHelpOptions(true);
    HelpLayout.separateOptions(command);
    command.usageMessage().synopsisSubcommandLabel("COMMAND").footerHeading("%nExamples:%n");
    command.subcommands().values().forEach(below -> addStandardHelp(below.getCommandSpec()));
  }

  private static int reportUsageError(ParameterException misuse, String[] arguments) {
    CommandLine command = misuse.getCommandLine();
    PrintWriter err = command.getErr();
    boolean runs = command.getCommand() instanceof Callable || command.getSubcommands().isEmpty();
    if (misuse instanceof UnmatchedArgumentException || runs) {
      err.println(sentence(misuse));
      suggest(misuse, err);
      adviceForName(misuse).ifPresent(err::println);
      err.printf("See '%s --help'.%n", command.getCommandSpec().qualifiedName());
    } else {
      command.usage(err, Ansi.OFF);
    }
    err.flush();
    return ExitCode.USAGE.code();
  }

  /// A word that is a command one level further down, such as `rollback`, is no typing error.
  private static void suggest(ParameterException misuse, PrintWriter err) {
    List<String> words =
        misuse instanceof UnmatchedArgumentException it ? it.getUnmatched() : List.of();
    List<String> below =
        words.stream()
            .limit(1)
            .flatMap(word ->
                misuse.getCommandLine().getSubcommands().values().stream()
                    .flatMap(group -> Stream.ofNullable(group.getSubcommands().get(word))))
            .map(it -> it.getCommandSpec().qualifiedName())
            .toList();
    if (below.isEmpty()) {
      UnmatchedArgumentException.printSuggestions(misuse, err);
    } else {
      err.printf("Did you mean: %s?%n", String.join(" or ", below));
    }
  }

  /// The commands to use instead, if the wrong argument looks like a DNS name.
  private static Optional<String> adviceForName(ParameterException misuse) {
    if (!(misuse.getCommandLine().getCommand() instanceof ClusterCommand command)) {
      return Optional.empty();
    }
    Stream<String> wrong =
        misuse instanceof UnmatchedArgumentException it
            ? it.getUnmatched().stream()
            : Stream.ofNullable(misuse.getValue());
    return wrong
        .filter(DNS_NAME.asMatchPredicate())
        .findFirst()
        .flatMap(
            name -> command.adviceForName().map(text -> Advice.of(text).with("NAME", name).text()));
  }

  private static String sentence(ParameterException misuse) {
    String message = misuse.getMessage();
    return message.endsWith(".") ? message : message + ".";
  }

  private static int failed(Exception failed, CommandLine command, boolean debug) {
    if (failed instanceof ReaderGoneException) {
      return ExitCode.DONE.code();
    }
    ErrorReport report = ErrorReport.of(failed, command.getCommandSpec());
    PrintWriter err = command.getErr();
    err.println(report.sentences());
    if (debug) {
      failed.printStackTrace(err);
    }
    err.flush();
    return report.exitCode().code();
  }
}
