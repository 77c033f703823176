package io.github.jedisfailover.released;

import io.github.jedisfailover.sentinel.Frame;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A connection to a voter on which recorded requests are sent again. */
final class Talk implements AutoCloseable {
  private static final int READ_MILLIS = 40_000;

  private final Socket socket;
  private final FrameReader frames = new FrameReader();

  Talk(NodeAddress voter) throws IOException {
    socket = new Socket(voter.host(), voter.port());
    socket.setSoTimeout(READ_MILLIS);
  }

  /** Returns {@code count} replies. Skips events, and retries if the voter is busy. */
  List<Frame> ask(String words, int count) throws IOException {
    List<Frame> answers = askOnce(words, count);
    for (int i = 1; i < VoterPort.ATTEMPTS && isBusy(answers.get(0)); i++) {
      answers = askOnce(words, count);
    }
    return answers;
  }

  private static boolean isBusy(Frame answer) {
    return answer.type() == '-' && answer.text().equals(VoterPort.BUSY);
  }

  private List<Frame> askOnce(String words, int count) throws IOException {
    socket.getOutputStream().write(Wire.request(words));
    List<Frame> answers = new ArrayList<>();
    byte[] buffer = new byte[16_384];
    while (answers.size() < count) {
      int length = socket.getInputStream().read(buffer);
      if (length < 0) {
        throw new EOFException("the voter ended the connection at: " + words);
      }
      frames.feed(buffer, length).stream()
          .filter(f -> !f.toString().startsWith("*3[$message, "))
          .forEach(answers::add);
    }
    return answers;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
