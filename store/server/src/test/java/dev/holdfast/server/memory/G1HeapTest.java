package dev.holdfast.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The real collector resizes its heap as [G1Heap] expects. Each test has a JVM of its own.
@Tag("thorough")
class G1HeapTest {

  private static final String G1 =
      "-XX:+UseG1GC -Xmx1g -XX:InitialHeapSize=256m -XX:MaxNewSize=16m -XX:GCTimeRatio=1"
          + " -XX:+UnlockExperimentalVMOptions -XX:G1ExpandByPercentOfAvailable=0"
          + " -XX:-G1UseAdaptiveIHOP -XX:InitiatingHeapOccupancyPercent=70"
          + " -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=30";

  @Test
  void compactsAndShrinksWithoutAFullCollection() throws Exception {
    Map<String, Long> found = run(G1, "idle");

    assertThat(found.get("heap before")).isGreaterThan(190);
    assertThat(found.get("heap after")).isLessThan(140);
    assertThat(found.get("old percent")).as("G1 starts a cycle at 70").isLessThan(70);
    assertThat(found.get("free percent for a load")).isGreaterThan(45);
    assertThat(found)
        .containsEntry("finished", 1L)
        .containsEntry("full collections", 0L)
        .containsEntry("interval", 0L);
  }

  @Test
  void keepsTheSmallestHeapThatTheUserHasSet() throws Exception {
    assertThat(run(G1 + " -Xms256m", "idle").get("heap after")).isGreaterThanOrEqualTo(256);
  }

  @Test
  void stopsCollectingWhenALoadBegins() throws Exception {
    assertThat(run(G1, "busy")).containsEntry("finished", 0L).containsEntry("interval", 0L);
  }

  @Test
  void leavesOtherCollectorsAndTheUsersPeriodicCollectionsAlone() throws Exception {
    for (String options :
        List.of(
            "-XX:+UseSerialGC",
            "-XX:+UseZGC -Xmx64m",
            G1 + " -XX:G1PeriodicGCInterval=0",
            G1 + " -XX:-G1PeriodicGCInvokesConcurrent")) {
      assertThat(run(options, "idle")).as(options).isEqualTo(Map.of("resizable", 0L));
    }
  }

  private static Map<String, Long> run(String options, String load) throws Exception {
    List<String> command = JavaCommand.of(List.of(options.split(" ")), Probe.class, List.of(load));
    return Program.of(command)
        .output()
        .lines()
        .map(line -> line.split(" = ", -1))
        .filter(parts -> parts.length == 2)
        .collect(Collectors.toMap(parts -> parts[0], parts -> Long.valueOf(parts[1])));
  }

  /// Fills 192 MiB and keeps every fourth object, so that no region becomes empty by itself.
  static final class Probe {

    private static final List<byte[]> objects = new ArrayList<>();

    public static void main(String... arguments) throws InterruptedException {
      Optional<G1Heap> heap = G1Heap.ofThisJvm();
      print("resizable", heap.isPresent() ? 1 : 0);
      if (heap.isEmpty()) {
        return;
      }
      for (int i = 0; i < 192 << 10; i++) {
        objects.add(new byte[1024]);
        objects.getLast()[0] = (byte) (i % 4);
      }
      System.gc();
      objects.removeIf(object -> object[0] != 0);
      long full = fullCollections();
      print("heap before", Runtime.getRuntime().totalMemory() >> 20);

      print("finished", heap.get().shrink(() -> arguments[0].equals("busy")) ? 1 : 0);

      print("heap after", Runtime.getRuntime().totalMemory() >> 20);
      print("old percent", 100 * oldBytes() / Runtime.getRuntime().totalMemory());
      print("full collections", fullCollections() - full);
      print("interval", option("G1PeriodicGCInterval"));
      heap.get().sizeForRest();
      heap.get().sizeForLoad();
      print("free percent for a load", option("MinHeapFreeRatio"));
    }

    private static long oldBytes() {
      return ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getName().equals("G1 Old Gen"))
          .findAny()
          .orElseThrow()
          .getUsage()
          .getUsed();
    }

    private static long fullCollections() {
      return ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(collector -> collector.getName().equals("G1 Old Generation"))
          .mapToLong(GarbageCollectorMXBean::getCollectionCount)
          .findAny()
          .orElseThrow();
    }

    private static long option(String name) {
      var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return Long.parseLong(jvm.getVMOption(name).getValue());
    }

    private static void print(String name, long value) {
      System.out.println(name + " = " + value);
    }
  }
}
