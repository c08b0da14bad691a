package dev.holdfast.spec.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The frame of an HTML page, with the styles that all pages have.
public final class Document {

  private Document() {}

  /// @param style the page's own CSS
  public static String of(String title, String style, Markup body) {
    return new Markup()
        .add("<!DOCTYPE html>")
        .add("<html lang='en'>")
        .add("<head>")
        .add("<meta charset='utf-8'>")
        .add("<meta name='viewport' content='width=device-width, initial-scale=1'>")
        .element("title", "", title)
        .add("<style>")
        .add(resource(Document.class, "page.css"))
        .add(style)
        .add("</style>")
        .add("</head>")
        .add("<body>")
        .add(body.toString())
        .add("</body>")
        .add("</html>")
        .toString();
  }

  /// The text of a style sheet or script in the package of `owner`.
  public static String resource(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }
}
