package dev.holdfast.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {

  private static final int MANY = 250;

  @Test
  void returnsEachPortOnceEvenAcrossJvms() throws IOException, InterruptedException {
    List<Integer> returned = new ArrayList<>(many());
    List<ChildProcess> others = List.of(other(), other());
    for (ChildProcess other : others) {
      BufferedReader printed = other.output();
      for (int i = 0; i < MANY; i++) {
        returned.add(Integer.valueOf(printed.readLine()));
      }
    }
    // Another JVM may reuse the ports of one that has ended, so all run until here.
    for (ChildProcess other : others) {
      other.input().close();
      assertThat(other.waitFor()).isZero();
    }

    assertThat(returned).hasSize(3 * MANY).doesNotHaveDuplicates();
    assertThat(returned).allMatch(port -> port > 20_000 && port < 32_000);
  }

  @Test
  void returnsConsecutivePortsThatAreFree() throws IOException {
    int first = FreePorts.firstOf(10);
    try (ServerSocket used = new ServerSocket(first + 12, 1, InetAddress.getLoopbackAddress())) {
      int next = FreePorts.firstOf(10);

      Set<Integer> row = new HashSet<>(IntStream.range(next, next + 10).boxed().toList());
      assertThat(row).doesNotContain(used.getLocalPort());
      assertThat(row).doesNotContain(first, first + 9);
    }
  }

  private static List<Integer> many() {
    return IntStream.range(0, MANY).mapToObj(_ -> FreePorts.next()).toList();
  }

  private static ChildProcess other() throws IOException {
    return Program.of(JavaCommand.of(List.of(), Other.class, List.of())).showErrors().start();
  }

  static final class Other {

    static void main() throws IOException {
      many().forEach(IO::println);
      System.in.readAllBytes();
    }
  }
}
