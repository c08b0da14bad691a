package dev.holdfast.server.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers requests for single pages, and passes requests for a directory to its handler.
///
/// @param refusal returns the response for a caller who may not see details, and otherwise empty
/// @param pages by path; each gets the refusal for its caller, if any
/// @param directories by path; each answers every request at and below its path. A path that ends
///   in `*` stands for all paths that begin like it
/// @param home the path to which `/` leads
public record Pages(
    Function<HttpCaller, Optional<Page>> refusal,
    Map<String, Function<Optional<Page>, Page>> pages,
    Map<String, HttpHandler> directories,
    String home)
    implements HttpHandler {

  private static final Logger log = LoggerFactory.getLogger(Pages.class);

  public Pages {
    pages = Map.copyOf(pages);
    directories = Map.copyOf(directories);
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    String path = Optional.ofNullable(exchange.request().uri().getPath()).orElse("");
    Optional<HttpHandler> directory =
        directories.entrySet().stream()
            .filter(entry -> contains(entry.getKey(), path))
            .map(Map.Entry::getValue)
            .findFirst();
    if (directory.isPresent()) {
      directory.get().handle(exchange);
      return;
    }
    Page page = page(path, exchange);
    exchange.header("Content-Type", page.contentType());
    exchange.respond(page.status(), page.body().getBytes(StandardCharsets.UTF_8));
  }

  private static boolean contains(String directory, String path) {
    return directory.endsWith("*")
        ? path.regionMatches(0, directory, 0, directory.length() - 1)
        : path.equals(directory) || path.startsWith(directory + "/");
  }

  private Page page(String path, HttpExchange exchange) {
    if (path.equals("/")) {
      exchange.header("Location", home);
      return Page.text(302, "See " + home);
    }
    Optional<Function<Optional<Page>, Page>> page = Optional.ofNullable(pages.get(path));
    if (page.isEmpty()) {
      List<String> paths =
          Stream.concat(pages.keySet().stream(), directories.keySet().stream()).sorted().toList();
      return Page.text(404, "There are only " + String.join(", ", paths));
    }
    if (!exchange.request().method().matches("GET|HEAD")) {
      exchange.header("Allow", "GET, HEAD");
      return Page.text(405, "This page can only be read");
    }
    try {
      return page.get().apply(refusal.apply(HttpCaller.of(exchange.request())));
    } catch (RuntimeException failed) {
      log.error("The page {} failed", path, failed);
      return Page.text(500, "The page failed; the node's log says why");
    }
  }
}
