package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.config.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Compares the DNS answers of Holdfast with those of the name servers that it is to replace.
@Command(
    name = "compare",
    description = {
      "Compares the DNS answers of Holdfast with those of your present name servers.",
      "The command asks both for each name in the plan files: for the types that the files have"
          + " there, and for A, AAAA, MX, TXT and CAA. It prints each answer that differs. It leaves"
          + " out the SOA and NS records of an apex, which differ after a move.",
      "The exit code is 1 if any answers differ, and 3 if a server did not answer some query."
    },
    footer = {
      "  holdfast plan compare plans/ --holdfast 192.0.2.1 --present ns1.example.net",
      "  holdfast plan compare config.yaml --holdfast 192.0.2.1 --resolver 192.0.2.53",
      PlanFileOptions.EXAMPLE
    })
final class ComparePlanAnswers implements Callable<Integer> {

  /// Providers limit the rate of questions, so only a few are open at a time.
  private static final int OPEN_QUESTIONS = 8;

  private static final List<RecordType> USUAL_TYPES =
      List.of(RecordType.A, RecordType.AAAA, RecordType.MX, RecordType.TXT, RecordType.CAA);

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE|DIR",
      description = "A plan file, a directory of plan files, or a configuration file of octoDNS.")
  private Path path;

  @Option(
      names = "--holdfast",
      required = true,
      paramLabel = "HOST[:PORT]",
      converter = NameServer.Address.class,
      description = "The DNS address of a Holdfast node.")
  private HostPort holdfast;

  @Option(
      names = "--present",
      paramLabel = "HOST[:PORT]",
      converter = NameServer.Address.class,
      description = "A name server that answers for all the zones at present.")
  private HostPort present;

  @Option(
      names = "--resolver",
      paramLabel = "HOST[:PORT]",
      converter = NameServer.Address.class,
      description =
          "Instead of --present: a recursive resolver, at which the command looks up the present"
              + " name servers of each zone.")
  private HostPort resolver;

  @Option(
      names = "--present-port",
      paramLabel = "PORT",
      defaultValue = "53",
      description =
          "The port of the name servers that --resolver finds. Default: ${DEFAULT-VALUE}.")
  private int presentPort;

  @Option(names = "--ignore-ttl", description = "Do not count a different TTL as a difference.")
  private boolean ignoresTtl;

  @Mixin private PlanFileOptions fileOptions = new PlanFileOptions();

  private long equal;
  private long different;
  private long unanswered;

  private record Question(DomainName name, RecordType type) {}

  private sealed interface Result {
    record Equal() implements Result {}

    record Different(String text) implements Result {}

    record Unanswered(String text) implements Result {}
  }

  @Override
  public Integer call() throws IOException {
    if ((present == null) == (resolver == null)) {
      throw CommandException.usage("Give either --present or --resolver.");
    }
    if (presentPort < 1 || presentPort > 0xffff) {
      throw CommandException.usage("--present-port must be in 1..65535.");
    }
    Console console = Console.of(spec, OutputFormat.table);
    PlannedContents files = PlanDirectory.read(fileOptions.source(path));
    FileNotes.print(files, console);
    SortedMap<DomainName, List<Question>> zones = questions(files);
    if (zones.isEmpty()) {
      throw CommandException.refused("%s contains no names to compare.".formatted(path));
    }
    zones.forEach((zone, questions) -> compareZone(zone, questions, files, console));
    print(
        console,
        "%s in %s: %d with equal answers, %d with different answers, %d not answered."
            .formatted(
                Texts.counted(equal + different + unanswered, "query"),
                Texts.counted(zones.size(), "zone"),
                equal,
                different,
                unanswered));
    ExitCode answered = different > 0 ? ExitCode.REFUSED : ExitCode.DONE;
    return (unanswered > 0 ? ExitCode.UNREACHABLE : answered).code();
  }

  /// Holdfast answers for the outer side of a cut from the inner zone, so that side is left out.
  private static SortedMap<DomainName, List<Question>> questions(PlannedContents files) {
    SortedMap<DomainName, List<Question>> zones = new TreeMap<>();
    for (Map.Entry<DomainName, RecordSets> endpoint : files.endpoints().entrySet()) {
      DomainName owner = endpoint.getKey();
      if (!owner.isOuterSide()) {
        DomainName zone = Delegation.zoneOf(owner, files).orElseThrow();
        List<Question> questions = zones.computeIfAbsent(zone, _ -> new ArrayList<>());
        types(owner, zone, files).forEach(type -> questions.add(new Question(owner, type)));
      }
    }
    return zones;
  }

  private static Set<RecordType> types(DomainName owner, DomainName zone, PlannedContents files) {
    RecordSets sets = files.endpoints().get(owner);
    Set<RecordType> types = new LinkedHashSet<>();
    sets.forEach(set -> types.add(set.type()));
    if (files.kept().containsKey(owner)) {
      types.addAll(files.kept().get(owner));
    }
    types.remove(DynamicRecord.ALIAS);
    if (owner.equals(zone)) {
      types.remove(RecordType.NS);
    }
    // A CNAME or a delegation is the answer for every type.
    if (!types.contains(RecordType.CNAME) && !types.contains(RecordType.NS)) {
      types.addAll(USUAL_TYPES);
    }
    return types;
  }

  private void compareZone(
      DomainName zone, List<Question> questions, PlannedContents files, Console console) {
    NameServer before;
    NameServer after = NameServer.at(holdfast);
    try {
      after.requireZone(zone);
      before =
          present != null
              ? NameServer.at(present)
              : NameServer.at(resolver).serverOf(zone, presentPort);
      before.requireZone(zone);
    } catch (IOException failure) {
      unanswered += questions.size();
      print(console, "Zone %s was not compared: %s".formatted(zone, failure.getMessage()));
      return;
    }
    questions.stream()
        .gather(
            Gatherers.mapConcurrent(
                OPEN_QUESTIONS, question -> compare(question, before, after, files)))
        .forEachOrdered(result -> count(result, console));
  }

  private void count(Result result, Console console) {
    switch (result) {
      case Result.Equal() -> equal++;
      case Result.Different(String text) -> {
        different++;
        print(console, text);
      }
      case Result.Unanswered(String text) -> {
        unanswered++;
        print(console, text);
      }
    }
  }

  private Result compare(
      Question question, NameServer before, NameServer after, PlannedContents files) {
    String title = "%s %s".formatted(question.name(), TypeText.print(question.type()));
    try {
      NameServer.Answer old = before.ask(question.name(), question.type());
      NameServer.Answer now = after.ask(question.name(), question.type());
      List<String> oldLines = old.lines(!ignoresTtl);
      List<String> newLines = now.lines(!ignoresTtl);
      if (oldLines.equals(newLines) || isSameDraw(question, old, now, files)) {
        return new Result.Equal();
      }
      return new Result.Different(
          Stream.of(
                  Stream.of(title),
                  oldLines.stream().map("  present:  "::concat),
                  newLines.stream().map("  Holdfast: "::concat))
              .flatMap(lines -> lines)
              .collect(Collectors.joining("\n")));
    } catch (IOException failure) {
      return new Result.Unanswered(
          "%s was not compared: %s".formatted(title, failure.getMessage()));
    }
  }

  /// The servers choose from a set with weights at random, so any of its addresses is right. They
  /// may also place this client differently, so any variant is right.
  private boolean isSameDraw(
      Question question, NameServer.Answer old, NameServer.Answer now, PlannedContents files) {
    return (ignoresTtl || old.ttlSeconds() == now.ttlSeconds())
        && files
            .endpoints()
            .get(question.name())
            .find(question.type())
            .filter(set -> set.isWeighted() || set.hasVariants())
            .filter(set -> old.isPartOf(set) && now.isPartOf(set))
            .isPresent();
  }

  private static void print(Console console, String text) {
    console.out().println(text);
    console.out().flush();
  }
}
