package dev.holdfast.cli.console;

/// For whom a command writes: a table for people, or JSON for programs.
public enum OutputFormat {
  table,
  json,

  /// A comment for a pull request.
  markdown;

  /// Marks the commands that can write Markdown.
  public interface WithMarkdown {}
}
