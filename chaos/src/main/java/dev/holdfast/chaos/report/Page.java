package dev.holdfast.chaos.report;

import dev.holdfast.contract.Plural;
import dev.holdfast.spec.page.Document;
import dev.holdfast.spec.page.Markup;
import java.util.List;
import java.util.Locale;

/// The report as one HTML page without external files.
public final class Page {

  private static final String STYLE = "report.css";

  private final RunReport report;
  private final Markup html = new Markup();

  private Page(RunReport report) {
    this.report = report;
  }

  public static String of(RunReport report) {
    return new Page(report).write();
  }

  private String write() {
    head();
    resources();
    html.add("<figure>").add(Timeline.svg(report)).add("</figure>");
    checks();
    windows();
    faults();
    leftOut();
    return Document.of(
        "Holdfast under faults: " + report.conclusion(),
        Document.resource(Page.class, STYLE),
        html);
  }

  private void head() {
    long happened = report.faults().stream().filter(FaultBar::happened).count();
    html.add("<header class='%s'>", report.passed() ? "passed" : "broken")
        .element("p", "class='eyebrow'", "Holdfast under faults")
        .element("h1", "", report.conclusion())
        .element(
            "p",
            "",
            String.format(
                Locale.ROOT,
                "%s, %s: %s of %s in %d min %d s; seed %d.",
                report.startedAt(),
                report.resources().isEmpty() ? "three nodes" : "three nodes, last segment",
                Plural.format("%d {fault|faults}", happened),
                Plural.format(
                    "%d {kind|kinds}",
                    report.faults().stream()
                        .filter(FaultBar::happened)
                        .map(FaultBar::name)
                        .distinct()
                        .count()),
                report.time().toMinutes(),
                report.time().toSecondsPart(),
                report.seed()))
        .add("<p>The same schedule again:</p>")
        .element("pre", "class='command'", report.command())
        .add("</header>");
  }

  private void resources() {
    if (report.resources().isEmpty()) {
      return;
    }
    ResourceSample last = report.resources().getLast();
    html.element("h2", "", "Resources")
        .element(
            "p",
            "",
            Plural.format(
                "The nodes were measured at the end of %d {segment|segments}, over %d min. A line ends where a process ended.",
                last.segment(), last.at().toMinutes()))
        .add("<figure>")
        .add(ResourcePlots.svg(report.resources()))
        .add("</figure>")
        .element("h2", "", "The last segment");
  }

  private void checks() {
    html.element("h2", "", "Checks").add("<table class='checks'>");
    for (Check check : report.checks()) {
      html.add("<tr class='%s'>", check.held() ? "held" : "not-held")
          .element("td", "class='mark'", check.held() ? "held" : "broken")
          .element("th", "scope='row'", check.name())
          .add(
              "<td>%s<br><span class='counts'>%s</span></td>",
              Markup.escape(check.words()), Markup.escape(RunReport.counts(check)))
          .add("</tr>");
    }
    html.add("</table>");
  }

  /// The smallest set of operations that shows each failure.
  private void windows() {
    for (Check check : report.checks()) {
      if (!check.window().isEmpty()) {
        html.element("h2", "", "Where '%s' did not hold".formatted(check.name()))
            .element("pre", "class='window'", String.join("\n", check.window()));
      }
    }
  }

  private void faults() {
    html.element("h2", "", "Faults")
        .add("<table class='faults'>")
        .add("<tr><th>no.</th><th>from</th><th>for</th><th>fault</th><th>where</th></tr>");
    for (FaultBar fault : report.faults()) {
      html.add("<tr>")
          .element("td", "class='figure'", Integer.toString(fault.number()))
          .element("td", "class='figure'", seconds(fault.from().toMillis()))
          .element("td", "class='figure'", seconds(fault.until().minus(fault.from()).toMillis()))
          .element("td", "", "%s: %s".formatted(fault.name(), fault.words()))
          .element("td", "", fault.happened() ? place(fault) : "did not happen")
          .add("</tr>");
    }
    html.add("</table>");
  }

  private static String place(FaultBar fault) {
    return fault.trouble().isEmpty()
        ? fault.where()
        : "%s (%s)".formatted(fault.where(), fault.trouble());
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
  }

  private void leftOut() {
    List<String> leftOut = report.leftOut();
    html.element("h2", "", "Left out");
    if (leftOut.isEmpty()) {
      html.element("p", "", "Nothing that this harness can do.");
      return;
    }
    html.add("<ul>");
    leftOut.forEach(each -> html.element("li", "", each));
    html.add("</ul>");
  }
}
