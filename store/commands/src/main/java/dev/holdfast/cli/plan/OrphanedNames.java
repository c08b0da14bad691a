package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.ClusterSources;
import dev.holdfast.agents.planner.FoundSource;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.drift.Orphans;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ListLiveNamesRequest;
import dev.holdfast.v1.ListLiveNamesResponse;
import dev.holdfast.v1.ListSourceNamesRequest;
import dev.holdfast.v1.OrphanList;
import dev.holdfast.v1.ReadOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The live names that plan files lack. The store decides what becomes of them.
///
/// @param lists the names to ask the store about
/// @param undecided those about which a node of release 0.3.0 cannot be asked, because it would
///   take them for names that its planners list
/// @param others the first of the remaining names
record OrphanedNames(List<OrphanList> lists, List<String> undecided, List<String> others) {
  /// The other names of a zone may be all leases of a DHCP server.
  private static final int MAX_OTHERS = 1_000;

  /// The rest is only counted, so that the preview of an emptied file fits into a node.
  private static final int MAX_PER_SOURCE = 20 * Orphans.MAX_LISTED;

  static OrphanedNames of(
      PlannedContents files,
      Collection<DomainName> zones,
      FoundSource source,
      ReadOptions read,
      HoldfastClient client) {
    OrphanedNames all = new OrphanedNames(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (DomainName zone : new TreeSet<>(zones)) {
      Predicate<String> isMissing = name -> lacks(files, zone, DomainName.of(name));
      List<String> planned = new ArrayList<>();
      List<String> submitted = new ArrayList<>();
      List<String> onParentSide = new ArrayList<>();
      var request = ListLiveNamesRequest.newBuilder().setZone(zone.toString()).setRead(read);
      do {
        ListLiveNamesResponse page = client.retirements().liveNames(request.build());
        page.getPlannedList().stream().filter(isMissing).forEach(planned::add);
        page.getSubmittedList().stream().filter(isMissing).forEach(submitted::add);
        fill(all.others, page.getOthersList().stream().filter(isMissing));
        page.getOnParentSideList().stream()
            .filter(name -> !isInFileOf(files, zone, DomainName.of(name)))
            .forEach(onParentSide::add);
        request.setAfter(page.getLast());
      } while (!request.getAfter().isEmpty());
      if (source.membership().isPresent()) {
        planned.addAll(onParentSide);
      }
      OrphanList empty =
          OrphanList.newBuilder()
              .setZone(zone.toString())
              .setFilesEmpty(!files.hasNamesBelow(zone))
              .build();
      Set<DomainName> own =
          source
              .membership()
              .filter(_ -> !planned.isEmpty() || !submitted.isEmpty())
              .map(it -> namesOf(it.source(), zone, read, client))
              .orElse(Set.of());
      if (!own.isEmpty()) {
        Map<Boolean, List<String>> isOwn =
            planned.stream()
                .collect(Collectors.partitioningBy(it -> own.contains(DomainName.of(it))));
        all.list(empty, isOwn.get(true), MAX_PER_SOURCE);
        fill(all.others, Stream.concat(isOwn.get(false).stream(), submitted.stream()));
      } else if (source.described().isEmpty()) {
        all.list(empty, planned, Orphans.MAX_LISTED);
        fill(all.undecided, submitted.stream());
      } else {
        all.list(
            empty,
            Stream.concat(planned.stream(), submitted.stream()).toList(),
            Orphans.MAX_LISTED);
      }
    }
    return all;
  }

  /// A name that has moved to the file of an inner zone is not missing.
  private static boolean lacks(PlannedContents files, DomainName zone, DomainName owner) {
    return !files.mentions(owner)
        && !(owner.isBelow(zone) && files.mentions(owner.in(zone)))
        && Delegation.zoneOf(owner, files).equals(Optional.of(zone));
  }

  /// The file of the inner zone may have a name of its own that is spelt the same.
  private static boolean isInFileOf(PlannedContents files, DomainName zone, DomainName owner) {
    return files.mentions(owner.in(zone))
        || (files.mentions(owner) && Delegation.zoneOf(owner, files).equals(Optional.of(zone)));
  }

  /// The names of the head, and those that have left it. The order of the two reads finds a name
  /// that leaves in between.
  private static Set<DomainName> namesOf(
      String source, DomainName zone, ReadOptions read, HoldfastClient client) {
    var request =
        ListSourceNamesRequest.newBuilder()
            .setSource(source)
            .setZone(zone.toString())
            .setRead(read);
    ClusterSources sources = new ClusterSources(client);
    Set<DomainName> names = new HashSet<>(sources.names(request.build()));
    names.addAll(sources.names(request.setLeft(true).build()));
    return names;
  }

  private void list(OrphanList empty, List<String> names, int most) {
    int listed = Math.min(most, names.size());
    int from = 0;
    do {
      int to = Math.min(listed, from + Orphans.MAX_LISTED);
      lists.add(
          empty.toBuilder()
              .addAllNames(names.subList(from, to))
              .setUnlistedCount(to == listed ? names.size() - listed : 0)
              .build());
      from = to;
    } while (from < listed);
  }

  private static void fill(List<String> list, Stream<String> names) {
    names.limit(MAX_OTHERS - list.size()).forEach(list::add);
  }
}
