package io.github.jedisfailover.acceptance.pools;

import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.testing.RedisNode;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Stands in for the JSON and search modules, which the test servers lack. It replaces their
 * commands with scripts that return the module's reply for the protocol of the connection.
 */
final class ModuleProxy {
  private static final Map<String, String> RESP2 =
      Map.of(
          "JSON.TYPE $", "{'object'}",
          "JSON.NUMINCRBY $.n", "'[3]'",
          "JSON.NUMINCRBY .n", "'3'",
          "FT.SEARCH *", "{1, 'doc', {'n', '3'}}");
  private static final Map<String, String> RESP3 =
      Map.of(
          "JSON.TYPE $", "{{'object'}}",
          "JSON.NUMINCRBY $.n", "{3}",
          "JSON.NUMINCRBY .n", "{3}",
          "FT.SEARCH *",
              "{map={total_results=1, results={{map={id='doc', extra_attributes={map={n='3'}}}}}}}");

  private ModuleProxy() {}

  /** Serves one connection until its client closes it. */
  @SuppressWarnings("deprecation") // A request has no push messages, so this parser suffices.
  static void serve(Socket client, RedisNode node, Callers callers) throws IOException {
    try (Socket server = new Socket(node.address().host(), node.address().port());
        RedisInputStream in = new RedisInputStream(client.getInputStream());
        RedisOutputStream out = new RedisOutputStream(server.getOutputStream())) {
      callers.submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
      Map<String, String> replies = RESP2;
      while (Protocol.read(in) instanceof List<?> request) {
        List<String> words = request.stream().map(w -> SafeEncoder.encode((byte[]) w)).toList();
        if (words.size() > 1 && List.of("HELLO", "3").equals(words.subList(0, 2))) {
          replies = RESP3;
        }
        String reply = words.size() > 2 ? replies.get(words.get(0) + " " + words.get(2)) : null;
        Protocol.sendCommand(
            out,
            reply == null
                ? new CommandArguments(() -> (byte[]) request.get(0))
                    .addObjects(request.subList(1, request.size()))
                : new CommandArguments(Protocol.Command.EVAL).add("return " + reply).add(0));
        out.flush();
      }
    } catch (JedisConnectionException e) {
      // The client has closed the connection.
    }
  }
}
