package dev.holdfast.source;

/// The source to which some plan files belong.
///
/// @param isCertain false if the files share only a few names with the source. They then follow its
///   order, but neither add names to it nor mark any as gone
public record Membership(String source, boolean isCertain) {}
