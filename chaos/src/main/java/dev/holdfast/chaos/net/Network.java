package dev.holdfast.chaos.net;

import dev.holdfast.chaos.cluster.NodeHosts;
import dev.holdfast.lab.NetworkLab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The network between the nodes of a cluster and its clients, with its faults. This process and
/// its clients are [#CLIENTS].
public final class Network implements NodeHosts, AutoCloseable {

  public static final String CLIENTS = "clients";

  /// Long enough for each connected process to send a packet and receive the reset.
  private static final Duration RESET = Duration.ofMillis(300);

  private final NetworkLab lab;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Deque<Integer> unused = new ArrayDeque<>();
  private final List<Loss> losses = new ArrayList<>();
  private final Map<String, Integer> pulled = new HashMap<>();
  private final Map<String, Integer> resets = new HashMap<>();

  /// A fault of the network, which lasts until it is closed. Several may affect the same node.
  public interface Obstacle extends AutoCloseable {
    @Override
    void close();
  }

  private Network(NetworkLab lab) {
    this.lab = lab;
    numbers.put(CLIENTS, NetworkLab.HERE);
  }

  /// Only for a process in its own namespaces.
  public static Network here() {
    return new Network(NetworkLab.here());
  }

  @Override
  public String host(String node) {
    return NetworkLab.host(number(node));
  }

  @Override
  public List<String> at(String node, List<String> command) {
    return lab.at(number(node), command);
  }

  /// Disconnects a node from all others.
  public synchronized Obstacle cut(String node) {
    if (pulled.merge(node, 1, Integer::sum) == 1) {
      lab.cut(number(node));
    }
    return () -> plug(node);
  }

  private synchronized void plug(String node) {
    if (pulled.merge(node, -1, Integer::sum) == 0) {
      lab.join(number(node));
    }
  }

  /// Limits the bandwidth of a node.
  ///
  /// @param kilobits a second, in each direction
  public synchronized Obstacle narrow(String node, int kilobits) {
    lab.limit(number(node), kilobits);
    return () -> lab.unlimited(number(node));
  }

  /// Resets the connections from each node to the ports of the others, and delays the new ones.
  /// Only one such fault at a time.
  ///
  /// @param ports of each node, by its name
  /// @param most the longest delay
  public synchronized Obstacle delay(Map<String, Integer> ports, Duration most)
      throws IOException, InterruptedException {
    List<DelayLine> lines = new ArrayList<>();
    for (String from : ports.keySet()) {
      List<String> rules = new ArrayList<>();
      for (Map.Entry<String, Integer> to : ports.entrySet()) {
        if (!to.getKey().equals(from)) {
          InetSocketAddress far = new InetSocketAddress(host(to.getKey()), to.getValue());
          DelayLine line =
              new DelayLine(
                  NetworkLab.host(NetworkLab.HERE), NetworkLab.standIn(number(from)), far, most);
          lines.add(line);
          rules.add(
              "ip daddr %s tcp dport %d dnat to %s:%d"
                  .formatted(
                      far.getHostString(),
                      far.getPort(),
                      NetworkLab.host(NetworkLab.HERE),
                      line.port()));
        }
      }
      lab.detour(number(from), rules);
    }
    reset(ports);
    return () -> {
      ports.keySet().forEach(node -> lab.detour(number(node), List.of()));
      lines.forEach(DelayLine::close);
    };
  }

  /// Ends the existing connections.
  private void reset(Map<String, Integer> ports) throws InterruptedException {
    resets.putAll(ports);
    ports.keySet().forEach(this::filter);
    Thread.sleep(RESET);
    resets.clear();
    ports.keySet().forEach(this::filter);
  }

  /// Drops packets in one direction.
  ///
  /// @param percent of the packets; 100 for all
  public synchronized Obstacle lose(String from, String to, int percent) {
    Loss loss = new Loss(addresses(from), to, percent);
    losses.add(loss);
    filter(to);
    return () -> restore(loss);
  }

  private synchronized void restore(Loss loss) {
    losses.remove(loss);
    filter(loss.to());
  }

  /// The node's address, and the source address of its delayed connections.
  private List<String> addresses(String node) {
    int number = number(node);
    return number == NetworkLab.HERE
        ? List.of(NetworkLab.host(number))
        : List.of(NetworkLab.host(number), NetworkLab.standIn(number));
  }

  private void filter(String node) {
    List<String> rules = new ArrayList<>();
    losses.stream().filter(loss -> loss.to().equals(node)).map(Loss::rule).forEach(rules::add);
    Optional.ofNullable(resets.get(node))
        .map("tcp dport %d ct state established reject with tcp reset"::formatted)
        .ifPresent(rules::add);
    lab.filter(number(node), rules);
  }

  /// Numbers are assigned on first use.
  private synchronized int number(String node) {
    return numbers.computeIfAbsent(
        node, _ -> unused.isEmpty() ? add(numbers.size()) : unused.pop());
  }

  /// Gives the hosts of all other nodes to later ones, because the subnet has only 100 hosts. No
  /// fault may be active.
  public synchronized void retain(List<String> nodes) {
    for (String node : List.copyOf(numbers.keySet())) {
      if (!node.equals(CLIENTS) && !nodes.contains(node)) {
        unused.push(numbers.remove(node));
      }
    }
  }

  private int add(int number) {
    try {
      lab.add(number);
      lab.addStandIn(number);
      return number;
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  @Override
  public void close() {
    lab.close();
  }
}
