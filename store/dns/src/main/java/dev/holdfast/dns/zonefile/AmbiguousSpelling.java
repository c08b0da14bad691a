package dev.holdfast.dns.zonefile;

/// Spellings that the reader accepts with a remark, because other name servers would read them
/// differently from what the author meant.
enum AmbiguousSpelling {
  BLANK("a no-break space or a similar character is read as a space"),
  BLANK_IN_TEXT("there is a no-break space between the quotes; if a blank is meant, write one"),
  INVISIBLE("an invisible character is left out"),
  QUOTES("typographic quotes are taken for plain ones"),
  OCTETS("some text is not UTF-8; its bytes are kept as they are"),
  ROUTING("the routing policy of AWS is not kept; all of these records are answered");

  private final String remark;

  AmbiguousSpelling(String remark) {
    this.remark = remark;
  }

  String remark() {
    return remark;
  }
}
