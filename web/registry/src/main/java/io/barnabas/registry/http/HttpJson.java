package io.barnabas.registry.http;

import com.fasterxml.jackson.core.ErrorReportConfiguration;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.json.DupDetector;
import com.fasterxml.jackson.core.util.BufferRecycler;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.http.JsonCodec;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Reads and writes JSON. Reading enforces size limits and does not round numbers. If a key is
 * repeated, its last value wins.
 */
public final class HttpJson {
  private static final int MAX_DEPTH = 100;
  private static final int HEAD_BYTES = 4;
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private static final JsonFactory STREAMS = factory(-1);

  private final int maxTokens;
  private final JsonMapper reader;

  public HttpJson(int maxTokens) {
    this.maxTokens = maxTokens;
    reader = JsonCodec.reader(factory(maxTokens)).build();
  }

  private static JsonFactory factory(int maxTokens) {
    return JsonFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(MAX_DEPTH)
                .maxTokenCount(maxTokens)
                .build())
        // Jackson's cache of field names would outlive the request.
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .build();
  }

  /**
   * Parses a document. Empty input gives a missing node.
   *
   * @throws HttpError 400 for invalid JSON, 413 for JSON that exceeds the limits
   */
  public JsonNode read(byte[] bytes) {
    try {
      // Records are parsed one by one, and a Reader would allocate 8 KB for each.
      CharBuffer text = strictDecoder(bytes).decode(ByteBuffer.wrap(bytes));
      int start = text.hasRemaining() && text.get(0) == BYTE_ORDER_MARK ? 1 : 0;
      return JsonCodec.exactTree(
          reader, reader.createParser(text.array(), start, text.limit() - start));
    } catch (IOException | NumberFormatException e) {
      throw errorOf(e);
    }
  }

  /** Parses a document token by token. */
  public interface Scan<T> {
    /** Must leave the parser at the document's last token. */
    T read(JsonParser parser) throws IOException;
  }

  /**
   * Parses a document as it arrives. The token limit applies to each copied value, not to the whole
   * document.
   *
   * @throws HttpError in the same cases as {@link #read}
   */
  public <T> T scan(InputStream body, Scan<T> scan) throws IOException {
    try (JsonParser parser = STREAMS.createParser(strictly(body))) {
      T result = scan.read(parser);
      if (parser.nextToken() != null) {
        throw new HttpError(400, "Invalid JSON: unexpected content after the document");
      }
      return result;
    } catch (JsonProcessingException
        | CharacterCodingException
        | CharConversionException
        | NumberFormatException e) {
      throw errorOf(e);
    }
  }

  /**
   * Copies the value at the parser's current token, and leaves the parser at the value's last
   * token.
   *
   * @return whether any object in the value has a duplicate key
   */
  public boolean copyFindingRepeats(JsonParser from, JsonGenerator to) throws IOException {
    Deque<DupDetector> open = new ArrayDeque<>(4);
    boolean repeats = false;
    for (int tokens = 1; tokens <= maxTokens; tokens++) {
      if (JsonCodec.isNegativeZero(from)) {
        to.writeNumber(from.getText());
      } else {
        to.copyCurrentEventExact(from);
      }
      switch (from.currentToken()) {
        case START_OBJECT, START_ARRAY -> open.push(DupDetector.rootDetector(from));
        case END_OBJECT, END_ARRAY -> open.pop();
        case FIELD_NAME -> repeats |= open.element().isDup(from.currentName());
        default -> {}
      }
      if (open.isEmpty()) {
        return repeats;
      }
      from.nextToken();
    }
    throw new HttpError(413, "JSON too large: a value has more than " + maxTokens + " tokens");
  }

  private static HttpError errorOf(Exception failure) {
    return switch (failure) {
      case CharacterCodingException _ -> new HttpError(400, "Invalid JSON: not UTF-8 or UTF-16");
      case StreamConstraintsException e ->
          new HttpError(
              413, "JSON too large: " + e.getOriginalMessage().replaceAll(", from `[^`]*`", ""));
      case JsonProcessingException e ->
          new HttpError(400, "Invalid JSON: " + e.getOriginalMessage());
      default -> new HttpError(400, "Invalid JSON: " + failure.getMessage());
    };
  }

  private static Reader strictly(InputStream bytes) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, HEAD_BYTES);
    byte[] head = in.readNBytes(HEAD_BYTES);
    in.unread(head);
    var text = new PushbackReader(new InputStreamReader(in, strictDecoder(head)));
    int first = text.read();
    if (first >= 0 && first != BYTE_ORDER_MARK) {
      text.unread(first);
    }
    return text;
  }

  /** Given raw bytes, Jackson would silently replace malformed sequences. */
  private static CharsetDecoder strictDecoder(byte[] head) throws IOException {
    var context =
        new IOContext(
            StreamReadConstraints.defaults(),
            StreamWriteConstraints.defaults(),
            ErrorReportConfiguration.defaults(),
            new BufferRecycler(),
            ContentReference.unknown(),
            false);
    var encoding = new ByteSourceJsonBootstrapper(context, head, 0, head.length).detectEncoding();
    return Charset.forName(encoding.getJavaName()).newDecoder();
  }

  /** A tree, map, list, record or scalar as JSON on one line. */
  public static byte[] bytes(Object value) {
    return JsonCodec.bytes(value);
  }
}
