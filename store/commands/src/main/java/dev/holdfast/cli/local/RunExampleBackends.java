package dev.holdfast.cli.local;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.cli.console.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Runs the web servers behind the example pool.
@Command(
    name = "example-backends",
    hidden = true,
    description = {
      "Runs a small web server at each loopback address that a directory has a file for.",
      "Delete the file to stop the server, and create it to start the server again."
    },
    footer = "  holdfast example-backends holdfast-data/backends --port 7241")
public final class RunExampleBackends implements Callable<Integer> {

  private static final Logger log = LoggerFactory.getLogger(RunExampleBackends.class);

  @Parameters(paramLabel = "DIR", description = "The directory with a file such as 127.0.0.2.")
  private Path directory;

  @Option(names = "--port", required = true, description = "The port of all web servers.")
  private int port;

  private final Map<String, HttpServer> servers = new HashMap<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (WatchService changes = directory.getFileSystem().newWatchService()) {
      WatchKey key =
          directory.register(
              changes, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
      do {
        followFiles();
        changes.take().pollEvents();
      } while (key.reset());
    } finally {
      Set.copyOf(servers.keySet()).forEach(this::stop);
    }
    return ExitCode.DONE.code();
  }

  private void followFiles() throws IOException {
    Set<String> wanted = wanted();
    Set<String> unwanted = new HashSet<>(servers.keySet());
    unwanted.removeAll(wanted);
    unwanted.forEach(this::stop);
    wanted.stream().filter(address -> !servers.containsKey(address)).forEach(this::start);
  }

  private Set<String> wanted() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("127(\\.[0-9]{1,3}){3}"))
          .collect(Collectors.toSet());
    }
  }

  private void start(String address) {
    try {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), port), 0);
      server.createContext("/", exchange -> answer(exchange, address));
      server.start();
      servers.put(address, server);
      log.info("Web server {}:{} has started.", address, port);
    } catch (IOException | IllegalArgumentException unusable) {
      log.warn("Web server {}:{} cannot start: {}", address, port, unusable.getMessage());
    }
  }

  private void stop(String address) {
    servers.remove(address).stop(0);
    log.info("Web server {}:{} has stopped.", address, port);
  }

  private static void answer(HttpExchange exchange, String address) throws IOException {
    try (exchange) {
      byte[] body = (address + "\n").getBytes(StandardCharsets.US_ASCII);
      // The manual uses this path as the gate of a rollout that has to fail.
      int status = exchange.getRequestURI().getPath().equals("/failing") ? 503 : 200;
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
