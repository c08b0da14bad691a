package dev.holdfast.cli.importing;

import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.dns.zonefile.Problem;
import java.util.List;

/// Prints the warnings on valid zone files: all are counted, and a limited number is listed.
final class RemarkList {

  private static final int MAX_PER_FILE = 20;
  private static final int MAX_TOTAL = 500;

  private final Console console;
  private int listed;
  private long count;
  private long files;

  RemarkList(Console console) {
    this.console = console;
  }

  void print(FoundZone found) {
    List<Problem> remarks = found.zone().remarks();
    if (remarks.isEmpty()) {
      return;
    }
    files++;
    count += remarks.size();
    int printed =
        console.isJson()
            ? remarks.size()
            : Math.min(remarks.size(), Math.min(MAX_PER_FILE, MAX_TOTAL - listed));
    for (Problem remark : remarks.subList(0, printed)) {
      console.note(remark.toString());
      remark.warning().ifPresent(console::warned);
    }
    listed += printed;
    if (printed > 0 && printed < remarks.size()) {
      console.note(
          "%s: %s more (--output json lists all)"
              .formatted(found.file(), Texts.counted(remarks.size() - printed, "warning")));
    }
  }

  /// Empty where there were none.
  String summary() {
    return count == 0
        ? ""
        : ", %s in %s%s"
            .formatted(
                Texts.counted(count, "warning"),
                Texts.counted(files, "file"),
                listed == count ? "" : " (--output json lists all)");
  }
}
