package dev.holdfast.lab;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A network of Linux namespaces. One namespace holds a bridge. Each numbered host has a namespace
/// of its own, with a virtual cable to the bridge that a test can unplug. A program that runs on a
/// host can reach only this network.
///
/// Each namespace is kept open by a process that reads its input. That input ends when this JVM
/// ends, even in a crash, so no namespace is left behind.
///
/// Root may create such namespaces. Other users may if the system allows user namespaces.
public final class NetworkLab implements AutoCloseable {

  /// The host number of this process in a lab that [#here] has created.
  public static final int HERE = 254;

  private static final String SUBNET = "10.77.0.";
  private static final int STAND_IN = 100;
  private static final List<String> HOLD = List.of("sh", "-c", "echo ready; exec cat");

  private final boolean root = runsAsRoot();
  private final long bridge;
  private final List<ChildProcess> holders = new ArrayList<>();
  private final Map<Integer, ChildProcess> hosts = new TreeMap<>();

  private NetworkLab() throws IOException {
    List<String> command = new ArrayList<>(List.of("unshare"));
    if (!root) {
      command.addAll(List.of("--user", "--map-root-user"));
    }
    command.add("--net");
    bridge = hold(command).pid();
  }

  private NetworkLab(ProcessHandle here) {
    bridge = here.pid();
  }

  /// Creates a lab whose bridge is in a new namespace. This process cannot reach the hosts.
  public static NetworkLab open() throws IOException {
    NetworkLab lab = new NetworkLab();
    lab.raiseBridge();
    return lab;
  }

  /// Creates a lab whose bridge is in the network namespace of this process, which must not share
  /// that namespace with others. This process is the host with the number [#HERE].
  public static NetworkLab here() {
    NetworkLab lab = new NetworkLab(ProcessHandle.current());
    lab.raiseBridge();
    lab.ip(lab.bridge, "addr add %s/24 dev br0".formatted(host(HERE)));
    lab.ip(lab.bridge, "link set lo up");
    return lab;
  }

  /// The bridge gets a fixed MAC address. Otherwise it would use the lowest address of its ports,
  /// which changes when a port is added, and hosts would send to the old one for some seconds.
  private void raiseBridge() {
    ip(bridge, "link add br0 address 02:00:00:00:00:01 type bridge");
    ip(bridge, "link set br0 up");
  }

  private static boolean runsAsRoot() {
    try (Stream<String> status = Files.lines(Path.of("/proc/self/status"))) {
      return status.anyMatch(line -> line.matches("Uid:\\s+0\\s.*"));
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  /// The IP address of a host.
  public static String host(int number) {
    return SUBNET + number;
  }

  /// Creates a host and connects it to the bridge.
  ///
  /// @param number from 1
  public void add(int number) throws IOException {
    ChildProcess holder = hold(inside(bridge, List.of("unshare", "--net")));
    hosts.put(number, holder);
    ip(bridge, "link add port%d type veth peer name eth0 netns %d".formatted(number, holder.pid()));
    ip(holder.pid(), "addr add %s/24 dev eth0".formatted(host(number)));
    ip(holder.pid(), "link set eth0 up");
    ip(holder.pid(), "link set lo up");
    join(number);
  }

  /// Starts a process that keeps a new namespace open as long as this process lives.
  private ChildProcess hold(List<String> unshare) throws IOException {
    List<String> command = new ArrayList<>(unshare);
    command.addAll(HOLD);
    ChildProcess holder = Program.of(command).start();
    holders.add(holder);
    String firstLine = holder.output().readLine();
    if (!"ready".equals(firstLine)) {
      throw new IOException(
          "no network namespace can be made here (%s); run this as root, or allow unprivileged user namespaces"
              .formatted(firstLine));
    }
    return holder;
  }

  /// The command line that runs `command` on a host. The launcher replaces itself with `command`,
  /// so signals to the started process reach that program.
  public List<String> at(int number, List<String> command) {
    return inside(number == HERE ? bridge : hosts.get(number).pid(), command);
  }

  /// Creates a host and starts a process on it.
  public ChildProcess start(int number, List<String> command, Path errors) throws IOException {
    add(number);
    ChildProcess process = Program.of(at(number, command)).errorsTo(errors).start();
    holders.add(process);
    return process;
  }

  /// Unplugs the cable. All packets to and from the host are lost, and the sender gets no error.
  public void cut(int number) {
    ip(bridge, "link set port%d nomaster".formatted(number));
  }

  public void join(int number) {
    ip(bridge, "link set port%d master br0 up".formatted(number));
  }

  private void ip(long where, String command) {
    List<String> words = new ArrayList<>(List.of("ip"));
    words.addAll(List.of(command.split(" ")));
    run(inside(where, words), command);
  }

  /// Limits the bandwidth of a host's cable in both directions.
  ///
  /// @param kilobits per second
  public void limit(int number, int kilobits) {
    String limit = "tbf rate %dkbit burst 16kb latency 400ms".formatted(kilobits);
    run(inside(bridge, tc("qdisc replace dev port%d root %s".formatted(number, limit))), "limit");
    run(at(number, tc("qdisc replace dev eth0 root " + limit)), "limit");
  }

  public void unlimited(int number) {
    run(inside(bridge, tc("qdisc del dev port%d root".formatted(number))), "unlimited");
    run(at(number, tc("qdisc del dev eth0 root")), "unlimited");
  }

  private static List<String> tc(String command) {
    return Stream.concat(Stream.of("tc"), Stream.of(command.split(" "))).toList();
  }

  /// The IP address of a proxy for a host. The proxy runs in the namespace of the bridge.
  public static String standIn(int number) {
    return host(STAND_IN + number);
  }

  /// Adds the address [#standIn] to the bridge, so that this process can listen on it.
  public void addStandIn(int number) {
    ip(bridge, "addr add %s/24 dev br0".formatted(standIn(number)));
  }

  /// Redirects the connections that a host opens.
  ///
  /// @param rules of nftables for outgoing packets, which replace all earlier ones
  public void detour(int number, List<String> rules) {
    StringBuilder script =
        new StringBuilder("add table ip detour; delete table ip detour; add table ip detour;");
    script.append("add chain ip detour out { type nat hook output priority -100; };");
    rules.forEach(rule -> script.append("add rule ip detour out ").append(rule).append(';'));
    run(at(number, List.of("nft", script.toString())), "detour");
  }

  /// Sets the packet filter of a host.
  ///
  /// @param rules of nftables for incoming packets, which replace all earlier ones
  public void filter(int number, List<String> rules) {
    StringBuilder script =
        new StringBuilder("add table inet lab; delete table inet lab; add table inet lab;");
    script.append("add chain inet lab in { type filter hook input priority 0; };");
    rules.forEach(rule -> script.append("add rule inet lab in ").append(rule).append(';'));
    run(at(number, List.of("nft", script.toString())), "filter");
  }

  private static void run(List<String> command, String what) {
    try {
      Program.Result result = Program.of(command).run();
      if (result.exitCode() != 0) {
        throw new IllegalStateException("%s: %s".formatted(what, result.output()));
      }
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  private List<String> inside(long where, List<String> command) {
    List<String> all =
        new ArrayList<>(List.of("nsenter", "--target", Long.toString(where), "--net"));
    if (!root) {
      all.addAll(List.of("--user", "--preserve-credentials"));
    }
    all.addAll(command);
    return all;
  }

  @Override
  public void close() {
    holders.reversed().forEach(ChildProcess::kill);
  }
}
