package dev.holdfast.server.read;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.record.Digest;
import dev.holdfast.v1.PageRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One page of a list that is in a fixed order.
///
/// A page token contains the key of the previous page's last entry, so entries that are added or
/// removed between pages neither repeat nor hide others. It also contains a digest of the request,
/// so that it is refused with another request.
///
/// @param after the key to continue after; absent on the first page
public record Pagination(int size, Optional<String> after, String request) {

  private static final int REQUEST_DIGITS = 16;

  /// Reads the `page` field of `request`.
  public static Pagination of(Message request) {
    var descriptor = request.getDescriptorForType();
    var page = (PageRequest) request.getField(descriptor.findFieldByName("page"));
    Message.Builder rest = request.toBuilder();
    rest.clearField(descriptor.findFieldByName("page"));
    Optional.ofNullable(descriptor.findFieldByName("read")).ifPresent(rest::clearField);
    String digest =
        Digest.ofContent(rest.build().toByteArray()).toString().substring(0, REQUEST_DIGITS);
    return new Pagination(size(page.getPageSize()), after(page.getPageToken(), digest), digest);
  }

  private static int size(int unsigned) {
    long asked = Integer.toUnsignedLong(unsigned);
    return asked == 0 ? Limits.PAGE_SIZE_DEFAULT : (int) Math.min(asked, Limits.PAGE_SIZE_MAX);
  }

  private static Optional<String> after(String token, String request) {
    if (token.isEmpty()) {
      return Optional.empty();
    }
    Field field = Field.of("page.page_token");
    String text = decoded(field, token);
    if (!text.startsWith(request)) {
      throw field.invalid("was given for another request; leave it out for the first page");
    }
    return Optional.of(text.substring(REQUEST_DIGITS));
  }

  /// The key to continue after, converted by `parser`; absent on the first page.
  public <K> Optional<K> afterAs(Function<String, K> parser) {
    try {
      return after.map(parser);
    } catch (IllegalArgumentException notOurs) {
      throw noToken(Field.of("page.page_token"));
    }
  }

  private static String decoded(Field field, String token) {
    try {
      return new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notBase64) {
      throw noToken(field);
    }
  }

  private static RuntimeException noToken(Field field) {
    return field.invalid(
        "is not a token that a node has returned; leave it out for the first page");
  }

  /// @param nextToken empty on the last page
  /// @param isPartial whether the page has ended at its [ScanLimit]
  /// @param examined the number of entries that were taken or left out
  public record Filled<M>(List<M> messages, String nextToken, boolean isPartial, long examined) {}

  /// Fills the page from `entries`, which begin after [#after].
  ///
  /// @param key returns an entry's position in the order
  /// @param message converts an entry, or returns empty to leave it out
  public <T, M extends MessageLite> Filled<M> fill(
      Iterator<T> entries, Function<T, String> key, Function<T, Optional<M>> message) {
    return fill(entries, key, message, ScanLimit.NONE);
  }

  /// The same for a filter that may leave out very many entries.
  public <T, M extends MessageLite> Filled<M> fill(
      Iterator<T> entries,
      Function<T, String> key,
      Function<T, Optional<M>> message,
      ScanLimit limit) {
    List<M> messages = new ArrayList<>();
    long octets = 0;
    long skipped = 0;
    boolean isLate = false;
    T last = null;
    while (entries.hasNext()) {
      if (isLate || messages.size() >= size || octets >= Limits.RESPONSE_OCTETS) {
        return new Filled<>(messages, token(key.apply(last)), isLate, messages.size() + skipped);
      }
      last = entries.next();
      Optional<M> wanted = message.apply(last);
      if (wanted.isPresent()) {
        messages.add(wanted.get());
        octets += wanted.get().getSerializedSize();
      } else {
        isLate = limit.isReachedAfter(++skipped);
      }
    }
    return new Filled<>(messages, "", false, messages.size() + skipped);
  }

  public String token(String last) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString((request + last).getBytes(StandardCharsets.UTF_8));
  }
}
