package dev.holdfast.spec.page;

import java.util.Locale;

/// Writes HTML and SVG element by element.
public final class Markup {

  private final StringBuilder text = new StringBuilder();

  /// Escapes text for an element, or for an attribute in double quotes.
  public static String escape(String plain) {
    return plain
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  /// Adds markup, with numbers in the same format everywhere.
  public Markup add(String pattern, Object... values) {
    text.append(values.length == 0 ? pattern : String.format(Locale.ROOT, pattern, values));
    text.append('\n');
    return this;
  }

  /// Adds an element that holds only text.
  public Markup element(String tag, String attributes, String plain) {
    text.append('<').append(tag);
    if (!attributes.isEmpty()) {
      text.append(' ').append(attributes);
    }
    text.append('>').append(escape(plain)).append("</").append(tag.split(" ")[0]).append(">\n");
    return this;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
