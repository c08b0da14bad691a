package dev.holdfast.spec;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/// The main class of TLC's own JVM. Each line of its input is one run: a folder and TLC's
/// arguments, separated by tabs.
///
/// TLC keeps state in static fields, so each run gets a class loader of its own. That costs half of
/// what a new JVM does.
final class TlcHost {

  static final String SEPARATOR = "\t";

  /// Starts the last line of a run, which has its exit code.
  static final String ENDED = "TLC ended with exit code ";

  private TlcHost() {}

  public static void main(String... none) throws Exception {
    BufferedReader runs =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = runs.readLine(); line != null; line = runs.readLine()) {
      List<String> words = List.of(line.split(SEPARATOR));
      int exitCode = run(words.getFirst(), words.subList(1, words.size()).toArray(String[]::new));
      System.out.println(ENDED + exitCode);
    }
    // The input ends when the parent process is killed. Threads that TLC leaves behind would keep
    // this JVM alive for ever.
    System.exit(0);
  }

  private static int run(String folder, String... arguments)
      throws IOException, ReflectiveOperationException, JMException {
    // TLC unpacks its standard modules there, under the same names each time.
    System.setProperty("java.io.tmpdir", folder);
    try (URLClassLoader loader =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      Method run =
          loader
              .loadClass(Tlc.class.getName())
              .getDeclaredMethod("run", String.class, String[].class);
      run.setAccessible(true);
      return (int) run.invoke(null, folder, arguments);
    } finally {
      removeBeans();
    }
  }

  private static URL[] classPath() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  /// TLC registers beans and leaves them, so that the next run could not register its own.
  private static void removeBeans() throws JMException {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    for (ObjectName bean : server.queryNames(new ObjectName("tlc2.*:*"), null)) {
      server.unregisterMBean(bean);
    }
  }
}
