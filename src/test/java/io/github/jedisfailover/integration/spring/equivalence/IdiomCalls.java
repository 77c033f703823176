package io.github.jedisfailover.integration.spring.equivalence;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.script.RedisScript;

/** Lists the calls that belong to no family of operations. */
final class IdiomCalls {
  private static final List<String> SCRIPT_RESULTS =
      List.of(
          "1",
          "0",
          "7",
          "-1",
          "true",
          "false",
          "nil",
          "'OK'",
          "'5'",
          "'1'",
          "'0'",
          "''",
          "'1.5'",
          "'text'",
          "{}",
          "{1}",
          "{'5'}",
          "{3, 4}",
          "{'a', 'b'}",
          "{1, 'a', {2, 'b'}}",
          "{1, false, 2}",
          "{{}}",
          "{ok = 'DONE'}",
          "{err = 'ERR custom'}",
          "{1, {err = 'ERR nested'}}",
          "redis.call('set', KEYS[1], 'v')",
          "redis.call('set', KEYS[1], 'v', 'NX')",
          "redis.call('get', KEYS[1])",
          "redis.call('get', 'none')",
          "redis.call('lpop', KEYS[1])");

  private IdiomCalls() {}

  /** Returns each kind of reply with each declared type. */
  static List<TemplateCall> scripts() {
    List<TemplateCall> calls = new ArrayList<>();
    for (String result : SCRIPT_RESULTS) {
      String text = "return " + result;
      for (Class<?> type : List.of(Long.class, Boolean.class, String.class, List.class)) {
        calls.add(script(text + " as " + type.getSimpleName(), RedisScript.of(text, type)));
      }
      calls.add(script(text + " without a type", RedisScript.of(text)));
      calls.add(
          on(
              "Script." + text + " as status",
              connection ->
                  connection
                      .scriptingCommands()
                      .eval(bytes(text), ReturnType.STATUS, 1, bytes("value"))));
    }
    calls.add(
        new TemplateCall(
            "Script.null argument",
            template ->
                template.execute(
                    RedisScript.of("return #ARGV[1]", Long.class), List.of(), null, "a")));
    return calls;
  }

  private static TemplateCall script(String name, RedisScript<?> script) {
    return new TemplateCall(
        "Script." + name, template -> template.execute(script, List.of("value")));
  }

  static List<TemplateCall> connection() {
    return List.of(
        on("Connection.ping", RedisConnection::ping),
        on("Connection.echo", connection -> connection.echo(bytes("hello"))),
        on("Connection.publish", connection -> connection.publish(bytes("news"), bytes("a"))),
        on("Connection.publish null", connection -> connection.publish(bytes("news"), null)),
        on("Connection.dbSize", connection -> connection.serverCommands().dbSize()),
        on("Connection.time", connection -> connection.serverCommands().time(TimeUnit.DAYS)),
        on("Connection.info", connection -> connection.serverCommands().info("cluster")),
        on(
            "Connection.scriptLoad",
            connection -> connection.scriptingCommands().scriptLoad(bytes("return 1"))),
        on(
            "Connection.evalSha",
            connection ->
                connection.scriptingCommands().evalSha("0".repeat(40), ReturnType.VALUE, 0)),
        on("Connection.getConfig", connection -> connection.serverCommands().getConfig("timeout")),
        on(
            "Server.flushDb",
            connection -> {
              connection.serverCommands().flushDb();
              return null;
            }),
        on("Server.lastSave", connection -> connection.serverCommands().lastSave() != null),
        raw("SET lock me NX"),
        raw("GET value"),
        raw("HGETALL hash"),
        raw("INCR list"),
        raw("NOSUCHCOMMAND"),
        new TemplateCall(
            "Nested.transaction", template -> Mode.TRANSACTION.run(raw("GET value"), template)),
        new TemplateCall(
            "Nested.pipeline", template -> Mode.PIPELINED.run(raw("GET value"), template)));
  }

  private static TemplateCall raw(String line) {
    String[] words = line.split(" ");
    byte[][] arguments = Stream.of(words).skip(1).map(IdiomCalls::bytes).toArray(byte[][]::new);
    return on("Raw." + line, connection -> connection.execute(words[0], arguments));
  }

  private static TemplateCall on(String name, Function<RedisConnection, Object> call) {
    return new TemplateCall(
        name, template -> template.execute((RedisCallback<Object>) call::apply));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
