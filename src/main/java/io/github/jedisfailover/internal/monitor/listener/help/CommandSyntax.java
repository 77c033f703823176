package io.github.jedisfailover.internal.monitor.listener.help;

import io.github.jedisfailover.internal.monitor.wire.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Provides the arguments and the history of each command for {@code COMMAND DOCS}. */
@NullMarked
final class CommandSyntax {
  private static final String CHANGED = "@ ";
  private static final String REPLACED = "! ";

  /**
   * The lines below a command list its changes ({@code @}), its deprecation and replacement ({@code
   * !}), and its arguments. Nested arguments are indented further.
   */
  private static final String TABLE =
      """
      acl|cat
        categoryname string optional
      acl|deluser
        username string multiple
      acl|dryrun
        username string
        command string
        arg string optional multiple
      acl|genpass
        bits integer optional
      acl|getuser
        @ 6.2.0 Added Pub/Sub channel patterns.
        @ 7.0.0 Added selectors and changed the format of key and channel patterns from a list to their rule representation.
        username string
      acl|log
        operation oneof optional
          count integer
          reset pure-token token=RESET
      acl|setuser
        @ 6.2.0 Added Pub/Sub channel patterns.
        @ 7.0.0 Added selectors and key based permissions.
        username string
        rule string optional multiple
      auth
        @ 6.0.0 Added ACL style (username and password).
        username string since=6.0.0 optional
        password string
      client|caching
        mode oneof
          yes pure-token token=YES
          no pure-token token=NO
      client|kill
        @ 2.8.12 Added new filter format.
        @ 2.8.12 `ID` option.
        @ 3.2.0 Added `master` type in for `TYPE` option.
        @ 5.0.0 Replaced `slave` `TYPE` with `replica`. `slave` still supported for backward compatibility.
        @ 6.2.0 `LADDR` option.
        filter oneof
          ip:port string deprecated_since=2.8.12
          new-format oneof multiple
            client-id integer token=ID since=2.8.12 optional
            normal_master_slave_pubsub oneof token=TYPE since=2.8.12 optional
              normal pure-token token=NORMAL
              master pure-token token=MASTER since=3.2.0
              slave pure-token token=SLAVE
              replica pure-token token=REPLICA since=5.0.0
              pubsub pure-token token=PUBSUB
            username string token=USER optional
            ip:port string token=ADDR optional
            ip:port string token=LADDR since=6.2.0 optional
            yes/no string token=SKIPME optional
      client|list
        @ 2.8.12 Added unique client `id` field.
        @ 5.0.0 Added optional `TYPE` filter.
        @ 6.0.0 Added `user` field.
        @ 6.2.0 Added `argv-mem`, `tot-mem`, `laddr` and `redir` fields and the optional `ID` filter.
        @ 7.0.0 Added `resp`, `multi-mem`, `rbs` and `rbp` fields.
        @ 7.0.3 Added `ssub` field.
        normal_master_replica_pubsub oneof token=TYPE since=5.0.0 optional
          normal pure-token token=NORMAL
          master pure-token token=MASTER
          replica pure-token token=REPLICA
          pubsub pure-token token=PUBSUB
        id block token=ID since=6.2.0 optional
          client-id integer multiple
      client|no-evict
        enabled oneof
          on pure-token token=ON
          off pure-token token=OFF
      client|pause
        @ 6.2.0 `CLIENT PAUSE WRITE` mode added along with the `mode` option.
        timeout integer
        mode oneof since=6.2.0 optional
          write pure-token token=WRITE
          all pure-token token=ALL
      client|reply
        on_off_skip oneof
          on pure-token token=ON
          off pure-token token=OFF
          skip pure-token token=SKIP
      client|setname
        connection-name string
      client|tracking
        status oneof
          on pure-token token=ON
          off pure-token token=OFF
        client-id integer token=REDIRECT optional
        prefix string token=PREFIX optional multiple multiple_token
        bcast pure-token token=BCAST optional
        optin pure-token token=OPTIN optional
        optout pure-token token=OPTOUT optional
        noloop pure-token token=NOLOOP optional
      client|unblock
        client-id integer
        timeout_error oneof optional
          timeout pure-token token=TIMEOUT
          error pure-token token=ERROR
      command|docs
        command-name string optional multiple
      command|info
        @ 7.0.0 Allowed to be called with no argument to get info on all commands.
        command-name string optional multiple
      command|list
        filterby oneof token=FILTERBY optional
          module-name string token=MODULE
          category string token=ACLCAT
          pattern pattern token=PATTERN
      hello
        @ 6.2.0 `protover` made optional; when called without arguments the command reports the current connection's context.
        arguments block optional
          protover integer
          username_password block token=AUTH optional
            username string
            password string
          clientname string token=SETNAME optional
      info
        @ 7.0.0 Added support for taking multiple section arguments.
        section string optional multiple
      ping
        message string optional
      psubscribe
        pattern block multiple
          pattern pattern
      publish
        channel string
        message string
      punsubscribe
        pattern pattern optional multiple
      sentinel|ckquorum
        master-name string
      sentinel|config
        set_or_get oneof
          set_param_value block token=SET multiple
            parameter string
            value string
          parameter string token=GET multiple
      sentinel|debug
        parameter_value block multiple
          parameter string
          value string
      sentinel|failover
        master-name string
      sentinel|get-master-addr-by-name
        master-name string
      sentinel|info-cache
        nodename string multiple
      sentinel|is-master-down-by-addr
        ip string
        port integer
        current-epoch integer
        runid string
      sentinel|master
        master-name string
      sentinel|monitor
        name string
        ip string
        port integer
        quorum integer
      sentinel|remove
        master-name string
      sentinel|replicas
        master-name string
      sentinel|reset
        pattern pattern
      sentinel|sentinels
        master-name string
      sentinel|set
        master-name string
        option_value block multiple
          option string
          value string
      sentinel|simulate-failure
        mode oneof optional multiple
          crash-after-election pure-token
          crash-after-promotion pure-token
          help pure-token
      sentinel|slaves
        ! 5.0.0 `SENTINEL REPLICAS`
        master-name string
      shutdown
        @ 7.0.0 Added the `NOW`, `FORCE` and `ABORT` modifiers.
        nosave_save oneof optional
          nosave pure-token token=NOSAVE
          save pure-token token=SAVE
        now pure-token token=NOW since=7.0.0 optional
        force pure-token token=FORCE since=7.0.0 optional
        abort pure-token token=ABORT since=7.0.0 optional
      subscribe
        channel string multiple
      unsubscribe
        channel string optional multiple
      """;

  private static final Map<String, List<String>> BY_NAME = byName();

  private CommandSyntax() {}

  private static Map<String, List<String>> byName() {
    Map<String, List<String>> all = new HashMap<>();
    List<String> lines = new ArrayList<>();
    for (String line : TABLE.lines().toList()) {
      if (depth(line) == 0) {
        lines = new ArrayList<>();
        all.put(line, lines);
      } else {
        lines.add(line.substring(2));
      }
    }
    return all;
  }

  private static int depth(String line) {
    return line.length() - line.stripLeading().length();
  }

  /** Returns the fields that follow {@code complexity} in the reply, if the command has any. */
  static List<Reply.Pair> of(String command) {
    List<Reply.Pair> fields = new ArrayList<>();
    List<Reply> history = new ArrayList<>();
    List<String> arguments = new ArrayList<>();
    for (String line : BY_NAME.getOrDefault(command, List.of())) {
      String[] parts = line.split(" ", 3);
      if (line.startsWith(CHANGED)) {
        history.add(Reply.bulks(parts[1], parts[2]));
      } else if (line.startsWith(REPLACED)) {
        fields.add(new Reply.Pair("doc_flags", flags(List.of("deprecated"))));
        fields.add(new Reply.Pair("deprecated_since", new Reply.Bulk(parts[1])));
        fields.add(new Reply.Pair("replaced_by", new Reply.Bulk(parts[2])));
      } else {
        arguments.add(line);
      }
    }
    if (!history.isEmpty()) {
      fields.add(new Reply.Pair("history", new Reply.Unordered(history)));
    }
    addArguments(fields, arguments);
    return fields;
  }

  private static void addArguments(List<Reply.Pair> fields, List<String> lines) {
    List<Reply> arguments = new ArrayList<>();
    for (int i = 0; i < lines.size(); ) {
      int end = i + 1;
      while (end < lines.size() && depth(lines.get(end)) > 0) {
        end++;
      }
      List<String> parts = lines.subList(i + 1, end).stream().map(l -> l.substring(2)).toList();
      arguments.add(argument(lines.get(i).split(" "), parts));
      i = end;
    }
    if (!arguments.isEmpty()) {
      fields.add(new Reply.Pair("arguments", new Reply.Array(arguments)));
    }
  }

  /** Parses the name and type of an argument, then its fields with a value, then its flags. */
  private static Reply argument(String[] words, List<String> parts) {
    List<Reply.Pair> fields = new ArrayList<>();
    fields.add(new Reply.Pair("name", new Reply.Bulk(words[0])));
    fields.add(new Reply.Pair("type", new Reply.Bulk(words[1])));
    List<String> flags = new ArrayList<>();
    for (String word : List.of(words).subList(2, words.length)) {
      String[] field = word.split("=");
      if (field.length == 1) {
        flags.add(word);
      } else {
        fields.add(new Reply.Pair(field[0], new Reply.Bulk(field[1])));
      }
    }
    if (!flags.isEmpty()) {
      fields.add(new Reply.Pair("flags", flags(flags)));
    }
    addArguments(fields, parts);
    return new Reply.Pairs(fields);
  }

  private static Reply flags(List<String> names) {
    return new Reply.Unordered(names.stream().map(n -> (Reply) new Reply.Simple(n)).toList());
  }
}
