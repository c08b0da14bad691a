package dev.holdfast.server.change;

import dev.holdfast.contract.Failure;
import dev.holdfast.dns.review.Check;
import dev.holdfast.dns.review.Warning;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.v1.RecordWarning;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ResponseHeader;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The warnings of one change, in the terms of the API. The first of each check are listed, so that
/// a frequent mistake does not hide a rare one. The others are counted.
public final class Warnings {

  /// The rule of the refusals that `RequestHeader.fail_on_warnings` asks for.
  private static final String RULE = "fail-on-warnings";

  /// The count takes the tenth place.
  private static final int MAX_LISTED = 9;

  private final List<RecordWarning> listed = new ArrayList<>(0);
  private final Map<Check, Integer> counts = new EnumMap<>(Check.class);

  public void add(Warning warning) {
    if (isListed(warning.check())) {
      String text = warning.text();
      listed.add(
          message(warning.check(), "Warning: " + text + (text.matches("(?s).*[.?]") ? "" : "."))
              .setName(warning.owner().toString())
              .setType(warning.type().map(TypeText::print).orElse(""))
              .build());
    }
  }

  /// Adds warnings about the whole change.
  public Warnings add(Check check, List<String> sentences) {
    for (String sentence : sentences) {
      if (isListed(check)) {
        listed.add(message(check, sentence).build());
      }
    }
    return this;
  }

  private boolean isListed(Check check) {
    return counts.merge(check, 1, Integer::sum) <= MAX_LISTED;
  }

  private static RecordWarning.Builder message(Check check, String text) {
    return RecordWarning.newBuilder().setCheck(check.id()).setText(text);
  }

  private List<RecordWarning> messages() {
    List<RecordWarning> all = new ArrayList<>(listed);
    counts.forEach((check, count) -> {
      if (count > MAX_LISTED) {
        String text =
            "Warning: the check %s has %d warnings in all, of which the first %d are listed."
                .formatted(check.id(), count, MAX_LISTED);
        all.add(message(check, text).build());
      }
    });
    return all;
  }

  /// Clients of earlier releases print only the sentences, so the header gets both forms.
  public ResponseHeader addedTo(ResponseHeader header) {
    if (listed.isEmpty()) {
      return header;
    }
    ResponseHeader.Builder warned = header.toBuilder();
    messages().forEach(it -> warned.addRecordWarnings(it).addWarnings(it.getText()));
    return warned.build();
  }

  /// One refusal for each warning.
  public List<Refusal> refusals() {
    return messages().stream()
        .map(it ->
            Refusal.newBuilder()
                .setRule(RULE)
                .setCause(it.getCheck())
                .setSubject(it.getName())
                .setLimit("no warning")
                .setFigure(it.getCheck())
                .setMessage(
                    "%s (%s, %s)"
                        .formatted(
                            it.getText().replaceFirst("^Warning: ", "").replaceFirst("\\.$", ""),
                            it.getCheck(),
                            RULE))
                .build())
        .toList();
  }

  /// Ends the call with the [#refusals], if there are any.
  public void refuse() {
    List<Refusal> refusals = refusals();
    if (!refusals.isEmpty()) {
      throw new Failure.Refused(refusals, refusals.size(), Optional.empty()).toException();
    }
  }
}
