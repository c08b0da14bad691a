package dev.holdfast.dns.textfile;

import java.io.Reader;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.ParserException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// Parses YAML with a limit on nesting. The library has none, and its recursion could overflow the
/// stack.
public final class BoundedYaml {

  private BoundedYaml() {}

  /// The only document in `in`; empty where there is none.
  ///
  /// @param depth how deeply lists and mappings may be nested
  /// @throws org.snakeyaml.engine.v2.exceptions.YamlEngineException if it is not YAML, or too deep
  public static Optional<Node> compose(LoadSettings settings, Reader in, int depth) {
    Parser parser = new ParserImpl(settings, new StreamReader(settings, in));
    return new Composer(settings, new Limited(parser, depth)).getSingleNode();
  }

  private static final class Limited implements Parser {

    private final Parser parser;
    private final int limit;
    private int depth;

    Limited(Parser parser, int limit) {
      this.parser = parser;
      this.limit = limit;
    }

    @Override
    public boolean checkEvent(Event.ID choice) {
      return parser.checkEvent(choice);
    }

    @Override
    public Event peekEvent() {
      return parser.peekEvent();
    }

    @Override
    public boolean hasNext() {
      return parser.hasNext();
    }

    @Override
    public Event next() {
      Event event = parser.next();
      switch (event.getEventId()) {
        case SequenceStart, MappingStart -> depth++;
        case SequenceEnd, MappingEnd -> depth--;
        default -> {
          // Has no depth.
        }
      }
      if (depth > limit) {
        throw new ParserException(
            "it is nested more than %d levels deep".formatted(limit), event.getStartMark());
      }
      return event;
    }
  }
}
