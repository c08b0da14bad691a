package dev.holdfast.cli.connect;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.mapping.Advice;
import dev.holdfast.server.config.InvalidConfigException;
import dev.holdfast.server.config.TracingConfig;
import dev.holdfast.server.tracing.Tracing;
import dev.holdfast.tls.TlsProbe;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.StatusRequest;
import io.grpc.ClientInterceptor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Base class of commands that call a cluster and print the result.
public abstract class ClusterCommand implements Callable<Integer> {

  private static final String WITHOUT_TLS =
      " The nodes accept only TLS connections. Give the certificate of the cluster's CA with --ca"
          + " or $HOLDFAST_CA_FILE.";

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  @Spec private CommandSpec spec;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      description =
          "The format of the output: table for people, or json for the messages of the API."
              + " Default: table.")
  private OutputFormat format = OutputFormat.table;

  private ResponseNotes notes;

  @Override
  public final Integer call() throws Exception {
    Servers servers = cluster.servers();
    Console console = Console.of(spec, format);
    notes = new ResponseNotes(console);
    try (Tracing tracing = tracing();
        HoldfastClient client = cluster.connect(servers, interceptors(tracing, notes))) {
      ExitCode code = runNamingZone(client, console);
      notes.printAge();
      return code.code();
    } catch (UnreachableException unreachable) {
      throw CommandException.unreachable(unreachable.getMessage() + advice(servers));
    } catch (OutcomeUnknownException unknown) {
      if (isWithoutTls(servers, Stream::allMatch)) {
        // A connection without TLS to a port that has nothing else is ended whatever was asked.
        throw CommandException.unreachable("Nothing was changed." + WITHOUT_TLS);
      }
      withoutLeader().ifPresent(console::note);
      throw unknown;
    }
  }

  /// If the user has given a name where a zone belongs, the error names the zone of that name.
  private ExitCode runNamingZone(HoldfastClient client, Console console) throws Exception {
    try {
      return run(client, console);
    } catch (NotFoundException missing) {
      if (!missing.rule().equals("no-such-zone")) {
        throw missing;
      }
      ReadOptions local =
          ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL).build();
      ZoneOrName given =
          spec.args().stream()
              .filter(argument -> argument.paramLabel().startsWith("ZONE"))
              .flatMap(argument -> argument.stringValues().stream())
              .filter(typed -> !typed.isEmpty())
              .flatMap(typed -> ZoneOrName.find(client, typed, local).stream())
              .filter(it -> !it.isZone())
              .findFirst()
              .orElseThrow(() -> missing);
      throw new CommandException(
          ExitCode.REFUSED,
          "There is no zone %s, and this command needs a zone. That name is in zone %s"
              .formatted(given.name(), given.zone()),
          missing);
    }
  }

  /// For a command that takes no DNS name: a sentence with the commands that do, for [Advice].
  public Optional<String> adviceForName() {
    return Optional.empty();
  }

  /// The options with which the user has selected the cluster and the credentials, each after a
  /// space, for a suggested command.
  protected final String connection() {
    return Stream.of("--server", "--data", "--ca", "--cert", "--key", "--token-file", "--caller")
        .map(spec::findOption)
        .filter(spec.commandLine().getParseResult()::hasMatchedOption)
        .map(option ->
            Advice.of(" " + option.names()[0] + " VALUE")
                .with("VALUE", String.join(",", option.originalStringValues()))
                .text())
        .collect(Collectors.joining());
  }

  private static List<ClientInterceptor> interceptors(Tracing tracing, ResponseNotes notes) {
    return Stream.concat(tracing.ofClient().stream(), Stream.of(notes)).toList();
  }

  /// Traces the calls if the environment names a collector.
  private Tracing tracing() {
    try {
      return Tracing.of(
          TracingConfig.of(System.getenv()), "holdfast-" + spec.name(), cluster.caller());
    } catch (InvalidConfigException invalid) {
      throw CommandException.usage(invalid.getMessage());
    }
  }

  private String advice(Servers servers) throws IOException {
    if (isWithoutTls(servers, Stream::anyMatch)) {
      return WITHOUT_TLS;
    }
    return withoutLeader()
        .map("\n"::concat)
        .orElseGet(() ->
            " The nodes asked are %s (from %s)%s."
                .formatted(
                    String.join(", ", servers.addresses()),
                    servers.origin(),
                    servers.addresses().equals(List.of(Servers.DEFAULT_ADDRESS))
                        ? "; 'holdfast up' starts a cluster, --server names another"
                        : ""));
  }

  /// Advice for the case that nodes answer but have no leader.
  private Optional<String> withoutLeader() throws IOException {
    Quorum quorum = quorum();
    return quorum.isLost()
        ? Optional.of(
            "There is no leader: %s 'holdfast status' shows the nodes.%s"
                .formatted(
                    quorum,
                    spec.optionsMap().containsKey(ConsistencyOptions.LOCAL)
                        ? " This command works without a leader if you add %s."
                            .formatted(ConsistencyOptions.LOCAL)
                        : ""))
        : Optional.empty();
  }

  /// Asked of the nodes once more: what they said to the call depends on the call.
  private Quorum quorum() throws IOException {
    try (HoldfastClient client = another(options -> options.withTryTimeout(PROBE_TIMEOUT))) {
      return Quorum.of(client.cluster().reports(StatusRequest.getDefaultInstance()));
    }
  }

  /// Advice for the case that no node answers because the call was made without TLS.
  protected final String withoutTls() throws IOException {
    return isWithoutTls(cluster.servers(), Stream::anyMatch) ? WITHOUT_TLS : "";
  }

  private boolean isWithoutTls(
      Servers servers, BiPredicate<Stream<String>, Predicate<String>> howMany) throws IOException {
    return !cluster.isProtected(servers)
        && howMany.test(servers.addresses().stream(), TlsProbe::isAnswered);
  }

  /// Another client of the cluster, with its own connections. The caller closes it.
  ///
  /// @param changing the options it would have
  protected final HoldfastClient another(UnaryOperator<ClientOptions> changing) throws IOException {
    return cluster.connect(cluster.servers(), List.of(), changing);
  }

  /// Whether a node has denied a call of this command, for its credentials or for a missing role.
  protected final boolean wasDenied() {
    return notes.wasDenied();
  }

  /// How long to keep trying one call.
  protected final Duration timeout() {
    return cluster.timeout();
  }

  protected abstract ExitCode run(HoldfastClient client, Console console) throws Exception;
}
