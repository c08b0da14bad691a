package dev.holdfast.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// A file of the console, served from the jar.
record ConsoleFile(String contentType, byte[] octets) {

  private static final String JAVASCRIPT = "text/javascript; charset=utf-8";
  private static final List<String> SCRIPTS =
      List.of(
          "main.js",
          "api.js",
          "advice.js",
          "polling.js",
          "parts.js",
          "dialog.js",
          "override.js",
          "effect.js",
          "explanation.js",
          "filters.js",
          "history.js",
          "journal.js",
          "overview.js",
          "endpoint.js",
          "plan.js",
          "pools.js",
          "audit.js",
          "conditions.js",
          "drains.js",
          "drift.js",
          "actions.js",
          "rates.js",
          "zones.js",
          "zone.js",
          "zone-facts.js",
          "zone-forms.js",
          "fields.js",
          "records.js",
          "record-rows.js",
          "record-editor.js",
          "record-changes.js",
          "live-name.js",
          "rollback.js",
          "deletion.js",
          "bulk-edit.js",
          "zone-changes.js",
          "unicode.js",
          "traffic.js",
          "timeline.js");

  /// All files by name; the page itself has none.
  static Map<String, ConsoleFile> all() {
    Map<String, ConsoleFile> files = new HashMap<>();
    files.put("", own("index.html", "text/html; charset=utf-8"));
    files.put("style.css", own("style.css", "text/css; charset=utf-8"));
    files.put("icon.svg", own("icon.svg", "image/svg+xml"));
    SCRIPTS.forEach(name -> files.put(name, own(name, JAVASCRIPT)));
    files.put("preact.js", new ConsoleFile(JAVASCRIPT, preact()));
    return Map.copyOf(files);
  }

  private static ConsoleFile own(String name, String contentType) {
    return new ConsoleFile(contentType, read("/dev/holdfast/server/console/" + name));
  }

  /// The npm package's module. The path in the jar that repackages it contains the version.
  private static byte[] preact() {
    try (InputStream about = open("/META-INF/maven/org.webjars.npm/preact/pom.properties")) {
      Properties properties = new Properties();
      properties.load(about);
      return read(
          "/META-INF/resources/webjars/preact/%s/dist/preact.module.js"
              .formatted(properties.getProperty("version")));
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private static byte[] read(String path) {
    try (InputStream in = open(path)) {
      return in.readAllBytes();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private static InputStream open(String path) {
    InputStream in = ConsoleFile.class.getResourceAsStream(path);
    if (in == null) {
      throw new IllegalStateException("the class path has no " + path);
    }
    return in;
  }
}
