package dev.holdfast.source;

/// The files from which a plan is made.
///
/// @param isEdited whether some of them differ from their commit
public record SourceFiles(String source, Checkout checkout, boolean isEdited) {

  public SourceFiles {
    Source.checkName(source);
  }

  public String text() {
    return checkout.text(isEdited);
  }
}
