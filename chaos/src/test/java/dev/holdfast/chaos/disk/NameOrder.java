package dev.holdfast.chaos.disk;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Searches the system calls of a node for file names that were not durable in time: the log was
/// synced, and so acknowledged, while a new name was not.
final class NameOrder {

  private static final Pattern UNFINISHED =
      Pattern.compile("(\\d+) +(rename\\(.*) <unfinished \\.\\.\\.>");
  private static final Pattern RESUMED = Pattern.compile("(\\d+) +<\\.\\.\\. rename resumed>(.*)");

  private NameOrder() {}

  /// @param votes how often term and vote were written
  /// @param files how many log files were created
  /// @param unsynced calls that came too early
  record Seen(int votes, int files, List<String> unsynced) {}

  static Seen check(List<String> calls, Path directory) {
    String at = Pattern.quote(directory.toString());
    Pattern vote = Pattern.compile("rename\\(.*\"" + at + "/raft-meta\"\\) += 0");
    Pattern begun = Pattern.compile("openat\\(.*\"" + at + "/(log_inprogress_\\d+)\".*O_CREAT");
    Pattern directorySynced = Pattern.compile("fsync\\(\\d+<" + at + ">\\)? ?(= 0|.*unfinished)?");
    Pattern logSynced = Pattern.compile("fdatasync\\(\\d+<" + at + "/(log_inprogress_\\d+)>");
    int votes = 0;
    int files = 0;
    boolean atRisk = false;
    String empty = "";
    List<String> unsynced = new ArrayList<>();
    for (String call : withWholeRenames(calls)) {
      Matcher begins = begun.matcher(call);
      Matcher logSync = logSynced.matcher(call);
      if (vote.matcher(call).find()) {
        votes++;
        atRisk = true;
      } else if (begins.find()) {
        files++;
        atRisk = true;
        empty = begins.group(1);
      } else if (directorySynced.matcher(call).find()) {
        atRisk = false;
      } else if (logSync.find() && logSync.group(1).equals(empty)) {
        // A file begins with its header, which is synchronised before there is any entry.
        empty = "";
      } else if (atRisk && logSync.hasMatch()) {
        unsynced.add(call);
      }
    }
    return new Seen(votes, files, unsynced);
  }

  /// strace prints a call in two lines if another thread makes a call meanwhile. This joins the
  /// lines of each rename, at the place where it returned.
  private static List<String> withWholeRenames(List<String> lines) {
    Map<String, String> begunByThread = new HashMap<>();
    List<String> calls = new ArrayList<>();
    for (String line : lines) {
      Matcher unfinished = UNFINISHED.matcher(line);
      Matcher resumed = RESUMED.matcher(line);
      if (unfinished.matches()) {
        begunByThread.put(unfinished.group(1), unfinished.group(2));
      } else if (resumed.matches()) {
        calls.add(begunByThread.getOrDefault(resumed.group(1), "") + resumed.group(2));
      } else {
        calls.add(line);
      }
    }
    return calls;
  }
}
