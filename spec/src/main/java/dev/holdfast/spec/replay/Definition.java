package dev.holdfast.spec.replay;

import tla2sany.semantic.OpDefNode;
import tla2sany.st.Location;

/// An action or a property, and its place in the specification. Lines are counted from 1.
public record Definition(String name, String module, int firstLine, int lastLine) {

  /// For `S!Put`, this is the definition of `Put` in the module that `S` instantiates.
  static Definition of(OpDefNode node) {
    OpDefNode source = node.getSource();
    Location place = source.getLocation();
    return new Definition(
        source.getName().toString(), place.source(), place.beginLine(), place.endLine());
  }
}
