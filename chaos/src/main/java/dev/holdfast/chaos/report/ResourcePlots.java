package dev.holdfast.chaos.report;

import dev.holdfast.spec.page.Markup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// The picture of a soak run: a plot for each resource, with a line for each process of a node.
final class ResourcePlots {

  private static final double WIDTH = 1080;
  private static final double LEFT = 178;
  private static final double RIGHT = 72;
  private static final double TOP = 34;
  private static final double HEIGHT = 72;
  private static final double GAP = 16;
  private static final double KIB = 1 << 10;
  private static final double MIB = 1 << 20;

  private final List<ResourceSample> samples;
  private final TimeAxis axis;
  private final Markup body = new Markup();
  private double y = TOP;

  private ResourcePlots(List<ResourceSample> samples) {
    this.samples = samples;
    this.axis = new TimeAxis(samples.getLast().at(), LEFT, WIDTH - LEFT - RIGHT);
  }

  /// @param samples at least one, in the order of their time
  static String svg(List<ResourceSample> samples) {
    return new ResourcePlots(samples).draw();
  }

  private String draw() {
    String legend =
        samples.stream()
            .map(ResourceSample::lineage)
            .distinct()
            .sorted()
            .map(
                "<tspan class='node-%1$s' dx='14'>\u25a0</tspan><tspan class='tick' dx='4'>%1$s</tspan>"
                    ::formatted)
            .collect(Collectors.joining());
    body.add("<text class='heading' x='%.1f' y='14'>Nodes%s</text>", LEFT, legend);
    plot("heap after collection", "MiB", it -> it.use().heapBytes() / MIB);
    plot("resident memory", "MiB", it -> it.use().residentBytes() / MIB);
    plot("threads", "", it -> (double) it.use().threads());
    plot("file descriptors", "", it -> (double) it.use().fileDescriptors());
    plot("disk", "MiB", it -> it.use().diskBytes() / MIB);
    plot("audit log on disk", "KiB", it -> it.use().auditLogBytes() / KIB);
    plot("stored data", "KiB", it -> it.storedBytes() / KIB);
    Markup grid = new Markup();
    axis.grid(grid, TOP, y - GAP);
    axis.labels(body, y);
    return new Markup()
        .add(
            "<svg viewBox='0 0 %.0f %.0f' role='img' aria-label='Resources of the nodes'>",
            WIDTH, y + GAP)
        .add(grid.toString())
        .add(body.toString())
        .add("</svg>")
        .toString();
  }

  private void plot(String name, String unit, ToDoubleFunction<ResourceSample> value) {
    Scale scale = Scale.linear(samples.stream().mapToDouble(value).max().orElseThrow());
    Plot plot = new Plot(axis, scale, y, HEIGHT, axis.time()).frame(body, name, unit);
    Map<String, ResourceSample> previous = new HashMap<>();
    for (ResourceSample sample : samples) {
      double x = axis.x(sample.at());
      double height = plot.y(value.applyAsDouble(sample));
      ResourceSample before = previous.put(sample.node(), sample);
      if (before != null && before.pid() == sample.pid()) {
        body.add(
            "<line class='node-%s' x1='%.1f' y1='%.1f' x2='%.1f' y2='%.1f'/>",
            sample.lineage(), axis.x(before.at()), plot.y(value.applyAsDouble(before)), x, height);
      }
      body.add(
          "<circle class='node-%s' cx='%.1f' cy='%.1f' r='2.5'><title>%s, segment %d: %.1f %s</title></circle>",
          sample.lineage(),
          x,
          height,
          sample.node(),
          sample.segment(),
          value.applyAsDouble(sample),
          unit);
    }
    y += HEIGHT + GAP;
  }
}
