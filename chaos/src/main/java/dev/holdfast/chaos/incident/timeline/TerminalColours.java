package dev.holdfast.chaos.incident.timeline;

/// Terminal colours. The text is complete without them.
public enum TerminalColours {
  COLOURS {
    @Override
    public String paint(String text, Line.Style style) {
      return switch (style) {
        case PLAIN -> text;
        case GOOD -> GREEN + text + RESET;
        case BAD -> RED + text + RESET;
      };
    }

    @Override
    String title(String text) {
      return BOLD + text + RESET;
    }
  },
  NONE {
    @Override
    public String paint(String text, Line.Style style) {
      return text;
    }

    @Override
    String title(String text) {
      return text;
    }
  };

  private static final String GREEN = "\u001b[32m";
  private static final String RED = "\u001b[31m";
  private static final String BOLD = "\u001b[1m";
  private static final String RESET = "\u001b[0m";

  public abstract String paint(String text, Line.Style style);

  abstract String title(String text);
}
