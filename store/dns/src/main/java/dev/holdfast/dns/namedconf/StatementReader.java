package dev.holdfast.dns.namedconf;

import dev.holdfast.dns.namedconf.Tokens.Kind;
import dev.holdfast.dns.namedconf.Tokens.Token;
import dev.holdfast.dns.textfile.FileEncoding;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.dns.zonefile.HeapWatch;
import dev.holdfast.dns.zonefile.OutOfHeapException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Parses a configuration, and puts the statements of each included file in place of the `include`.
///
/// It knows BIND's grammar only so far that a missing semicolon cannot hide a zone or its file.
/// Everything else is left to `named-checkconf`, so that the options of any release can be read.
final class StatementReader {

  static final int MAX_INCLUDE_DEPTH = 16;

  /// The limits hold for all files together, and a file counts each time it is included.
  static final int MAX_BYTES = 64 << 20;

  static final int MAX_FILES = 100_000;

  private static final int MAX_BRACES = 32;

  private static final int TOKENS_PER_HEAP_CHECK = 10_000;

  /// The kinds of blocks whose statements decide which zones are read from which files.
  private enum Scope {
    TOP("zone", "view", "options", "include"),
    VIEW("zone", "include"),
    OPTIONS("directory", "include"),
    ZONE("type", "file", "journal", "include"),
    OTHER;

    /// The keywords that must begin a statement.
    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> keywords;

    Scope(String... keywords) {
      this.keywords = Set.of(keywords);
    }

    Scope inside(Token first) {
      if (first.isKeyword("zone") && (this == TOP || this == VIEW)) {
        return ZONE;
      }
      if (this != TOP) {
        return OTHER;
      }
      if (first.isKeyword("options")) {
        return OPTIONS;
      }
      return first.isKeyword("view") ? VIEW : OTHER;
    }
  }

  private final BindTree tree;

  /// The real paths of the files that are being read, outermost first.
  private final List<Path> open = new ArrayList<>();

  private int bytes;
  private int files;
  private int braces;
  private int tokensRead;

  private StatementReader(BindTree tree) {
    this.tree = tree;
  }

  /// @param tree learns the option `directory`, which applies to the includes after it
  static List<Statement> read(Path file, BindTree tree) {
    FilePosition start = new FilePosition(file.toString(), 1);
    try {
      return new StatementReader(tree).file(file, start, Scope.TOP);
    } catch (OutOfHeapException | OutOfMemoryError _) {
      throw new InvalidNamedConfException(start, OutOfHeapException.reason());
    }
  }

  /// @param named where the file is included
  private List<Statement> file(Path file, FilePosition named, Scope scope) {
    Tokens tokens = new Tokens(file.toString(), open(file, named));
    List<Statement> statements = new ArrayList<>();
    Token end = statements(tokens, scope, statements);
    if (end.kind() == Kind.CLOSE) {
      throw new InvalidNamedConfException(end.position(), "this '}' closes no '{'");
    }
    open.removeLast();
    return statements;
  }

  private String open(Path file, FilePosition named) {
    if (open.size() > MAX_INCLUDE_DEPTH) {
      throw new InvalidNamedConfException(
          named, "includes are nested more than %d files deep".formatted(MAX_INCLUDE_DEPTH));
    }
    if (!Files.isRegularFile(file)) {
      throw new InvalidNamedConfException(named, BindTree.missing(file));
    }
    try (InputStream in = Files.newInputStream(file)) {
      Path real = file.toRealPath();
      if (open.contains(real)) {
        throw new InvalidNamedConfException(
            named, "the include of %s forms a cycle".formatted(file));
      }
      open.add(real);
      byte[] content = in.readNBytes(MAX_BYTES - bytes + 1);
      bytes += content.length;
      if (bytes > MAX_BYTES || ++files > MAX_FILES) {
        throw new InvalidNamedConfException(
            named,
            "with %s, the configuration has more than %d MiB or %d files"
                .formatted(file, MAX_BYTES >> 20, MAX_FILES));
      }
      return text(content);
    } catch (IOException unreadable) {
      throw new InvalidNamedConfException(named, BindTree.unreadable(file, unreadable));
    }
  }

  /// Invalid bytes are replaced, because old files have comments in Latin-1.
  static String text(byte[] content) {
    return new String(content, FileEncoding.of(content).charset())
        .replace("\r\n", "\n")
        .replace('\r', '\n');
  }

  /// Reads statements up to a closing brace or the end of the file, and returns that token.
  private Token statements(Tokens tokens, Scope scope, List<Statement> all) {
    Token next = tokens.next();
    for (; next.kind() != Kind.CLOSE && next.kind() != Kind.END; next = tokens.next()) {
      if (next.kind() == Kind.SEMICOLON) {
        continue;
      }
      Statement statement = statement(next, tokens, scope);
      if (next.isKeyword("include")) {
        for (Path file : tree.included(statement)) {
          all.addAll(file(file, statement.position(), scope));
        }
        continue;
      }
      if (scope == Scope.OPTIONS && next.isKeyword("directory")) {
        tree.changeDirectory(statement);
      }
      all.add(statement);
    }
    return next;
  }

  private Statement statement(Token first, Tokens tokens, Scope scope) {
    List<Token> words = new ArrayList<>(3);
    List<Statement> block = new ArrayList<>(0);
    Token last = first;
    for (Token next = first; next.kind() != Kind.SEMICOLON; next = tokens.next()) {
      boolean isAfterOwnBlock = last.kind() == Kind.CLOSE && scope.inside(first) != Scope.OTHER;
      boolean beginsAnother =
          (words.size() > 1 || last.kind() == Kind.CLOSE)
              && scope.keywords.stream().anyMatch(next::isKeyword);
      if (++tokensRead % TOKENS_PER_HEAP_CHECK == 0) {
        HeapWatch.check();
      }
      if (next.kind() == Kind.CLOSE
          || next.kind() == Kind.END
          || isAfterOwnBlock
          || beginsAnother) {
        throw new InvalidNamedConfException(last.position(), "a ';' is missing");
      }
      if (next.kind() == Kind.OPEN) {
        last = block(next, tokens, scope.inside(first), block);
      } else {
        words.add(next);
        last = next;
      }
    }
    return new Statement(first.position(), words, block);
  }

  /// Returns the closing brace.
  private Token block(Token brace, Tokens tokens, Scope scope, List<Statement> block) {
    if (++braces > MAX_BRACES) {
      throw new InvalidNamedConfException(
          brace.position(), "braces are nested more than %d deep".formatted(MAX_BRACES));
    }
    Token end = statements(tokens, scope, block);
    if (end.kind() == Kind.END) {
      throw new InvalidNamedConfException(brace.position(), "this '{' is not closed");
    }
    braces--;
    return end;
  }
}
