package dev.holdfast.replica.partition;

import dev.holdfast.lab.NetworkLab;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// The three processes of the test, and their output.
final class Fleet implements AutoCloseable {

  static final int SIZE = 3;
  static final Set<String> REGISTERS = Set.of("stock", "holdfast");

  private static final Duration ASK_EVERY = Duration.ofSeconds(2);

  private final NetworkLab lab;

  /// The time from which the nodes count the values that they write.
  private final long epochNanos = System.nanoTime();

  private final List<PrintWriter> orders = new ArrayList<>();
  private final Map<String, History> histories =
      Map.of("stock", new History(), "holdfast", new History());

  /// By register, the numbers of the nodes that believe they lead it.
  private final Map<String, Set<Integer>> leaders =
      Map.of("stock", ConcurrentHashMap.newKeySet(), "holdfast", ConcurrentHashMap.newKeySet());

  private long askedNanos = System.nanoTime();

  private Fleet(NetworkLab lab) {
    this.lab = lab;
  }

  static Fleet start(NetworkLab lab, Path directory, Duration electionMin, Duration electionMax)
      throws IOException {
    Fleet fleet = new Fleet(lab);
    for (int number = 1; number <= SIZE; number++) {
      List<String> command = new ArrayList<>(java());
      command.add(Long.toString(fleet.epochNanos));
      command.add(Long.toString(electionMin.toMillis()));
      command.add(Long.toString(electionMax.toMillis()));
      command.add(directory.resolve(id(number)).toString());
      command.add(id(number));
      IntStream.rangeClosed(1, SIZE).forEach(it -> command.add(id(it) + "=" + NetworkLab.host(it)));
      fleet.follow(number, lab.start(number, command, directory.resolve(id(number) + ".log")));
    }
    fleet.orders.forEach(it -> it.println("begin"));
    return fleet;
  }

  private static String id(int number) {
    return "n" + number;
  }

  private static List<String> java() {
    List<String> options = new ArrayList<>(JavaCommand.ownOptions(it -> it.startsWith("--")));
    options.addAll(List.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    return JavaCommand.of(options, PartitionNode.class, List.of());
  }

  private void follow(int number, ChildProcess process) {
    orders.add(new PrintWriter(process.input(), true));
    BufferedReader lines = process.output();
    Thread.ofVirtual()
        .start(() -> {
          try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
              received(number, line.split(" "));
            }
          } catch (IOException ended) {
            // The process was killed, so its output may end anywhere.
          }
        });
  }

  private void received(int number, String[] words) {
    History history = histories.get(words[1]);
    switch (words[0]) {
      case "read" -> history.read(number, Long.parseLong(words[2]), Integer.parseInt(words[3]));
      case "wrote" -> history.wrote(number, Long.parseLong(words[2]), Integer.parseInt(words[3]));
      case "leads" -> {
        if (Boolean.parseBoolean(words[2])) {
          leaders.get(words[1]).add(number);
        } else {
          leaders.get(words[1]).remove(number);
        }
      }
      default -> throw new IllegalStateException(String.join(" ", words));
    }
  }

  History history(String register) {
    return histories.get(register);
  }

  boolean leads(String register, int number) {
    return leaders.get(register).contains(number);
  }

  /// The node that alone believes it leads `register`.
  Optional<Integer> leader(String register) {
    return leaders.get(register).size() == 1
        ? leaders.get(register).stream().findFirst()
        : Optional.empty();
  }

  /// The node that leads both registers. If they have different leaders, the stock one is asked at
  /// intervals to hand over.
  Optional<Integer> commonLeader() {
    Optional<Integer> stock = leader("stock");
    Optional<Integer> wanted = leader("holdfast");
    if (stock.isPresent() && wanted.isPresent() && !stock.equals(wanted)) {
      if (System.nanoTime() - askedNanos > ASK_EVERY.toNanos()) {
        askedNanos = System.nanoTime();
        orders.get(stock.get() - 1).println(id(wanted.get()));
      }
      return Optional.empty();
    }
    return stock.isPresent() ? wanted : Optional.empty();
  }

  /// Stops or resumes the writes of the client at a node.
  void quiet(int number, boolean quiet) {
    orders.get(number - 1).println(quiet ? "quiet" : "write");
  }

  void cut(int number) {
    lab.cut(number);
  }

  void join(int number) {
    lab.join(number);
  }

  @Override
  public void close() {
    lab.close();
  }
}
