package io.github.jedisfailover.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.jedisfailover.sentinel.Frame;
import java.util.ArrayList;
import java.util.List;

/** Splits the bytes of one direction of a connection into frames as they arrive. */
final class FrameReader {
  private String unfinished = "";

  /** The frames that are complete now. */
  List<Frame> feed(byte[] bytes, int length) {
    String text = unfinished + new String(bytes, 0, length, ISO_8859_1);
    unfinished = "";
    List<Frame> complete = new ArrayList<>();
    for (Frame frame : Frame.all(text.getBytes(ISO_8859_1))) {
      if (frame.type() == '?') {
        unfinished = frame.text();
      } else {
        complete.add(frame);
      }
    }
    return complete;
  }

  /** Returns the arguments of a request, separated by spaces. */
  static String words(Frame request) {
    return String.join(" ", request.items().stream().map(Frame::text).toList());
  }

  /** Formats a reply as one line of a recording. */
  static String line(Frame reply) {
    return reply.toString().replace("\r", "\\r").replace("\n", "\\n");
  }
}
