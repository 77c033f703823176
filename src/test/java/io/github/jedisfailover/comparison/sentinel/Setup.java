package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.monitor.election.register.ElectionChannels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The configuration of a scenario. Unless it is changed, there are two replicas, the servers have
 * Redis' defaults and a configuration file, and the monitors keep their state across restarts. A
 * setup is not changed after its scenario has been created.
 */
final class Setup {
  static final String MASTER_NAME = "mymaster";
  static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(15);
  static final String MONITOR_USER = "monitor";
  static final String ELECTION_USER = "election";
  static final String MONITOR_PASSWORD = "secret";

  private final Workload workload;
  private final List<String> serverOptions = new ArrayList<>();
  private List<Release> releases = List.of();
  private int replicas = 2;
  private Duration downAfter = Duration.ofSeconds(3);
  private Duration restartGrace = Duration.ZERO;
  private int copies;
  private boolean cache;
  private boolean configFile = true;
  private boolean monitorState = true;
  private boolean monitorUser;
  private boolean debugCommand;

  private Setup(Workload workload) {
    this.workload = workload;
  }

  /** Servers with the default save points. */
  static Setup rdb(Workload workload) {
    return new Setup(workload);
  }

  /** Servers with an append-only file in addition to the default save points. */
  static Setup aof(Workload workload) {
    return rdb(workload).withServerOption("appendonly yes");
  }

  /** Servers without save points or an append-only file. */
  static Setup noPersistence(Workload workload) {
    return rdb(workload).withServerOption("save \"\"");
  }

  /** Adds a line of {@code redis.conf} to all servers. */
  Setup withServerOption(String line) {
    serverOptions.add(line);
    return this;
  }

  /** Requires these releases. The servers and the Sentinels start with the first. */
  Setup withReleases(Release... required) {
    releases = List.of(required);
    return this;
  }

  Setup withOneReplica() {
    replicas = 1;
    return this;
  }

  Setup withDownAfter(Duration duration) {
    downAfter = duration;
    return this;
  }

  /** Applies to the embedded monitors only, because Sentinel has no such setting. */
  Setup withRestartGrace(Duration duration) {
    restartGrace = duration;
    return this;
  }

  /** Applies to the embedded monitors and their client only. Each write waits for one replica. */
  Setup withOneCopy() {
    copies = 1;
    return this;
  }

  /** Allows keys to be missing. Outdated values still count as lost writes. */
  Setup asCache() {
    cache = true;
    return this;
  }

  /** Passes all options on the command line, so a restarted server has its initial role again. */
  Setup withoutConfigFile() {
    configFile = false;
    return this;
  }

  /** Embedded monitors get no state directory, and Sentinels restart from their original file. */
  Setup withoutMonitorState() {
    monitorState = false;
    return this;
  }

  /**
   * The monitors authenticate as a user that has only these ACL permissions, or only those that
   * node election requires.
   */
  Setup withMonitorUser(String permissions) {
    monitorUser = true;
    return withUser(MONITOR_USER, permissions).withUser(ELECTION_USER, ElectionChannels.ACL_RULES);
  }

  private Setup withUser(String name, String permissions) {
    return withServerOption("user " + name + " on >" + MONITOR_PASSWORD + " " + permissions);
  }

  /** Enables {@code DEBUG}, which is disabled by default from Redis 7.0 on. */
  Setup withDebugCommand() {
    debugCommand = true;
    return this;
  }

  boolean needsDebugCommand() {
    return debugCommand;
  }

  Workload workload() {
    return workload;
  }

  List<String> serverOptions() {
    return List.copyOf(serverOptions);
  }

  List<Release> releases() {
    return releases;
  }

  int replicas() {
    return replicas;
  }

  Duration downAfter() {
    return downAfter;
  }

  /** Returns the settings that voters and node election have in common. */
  MonitorConfig.Builder monitorConfig() {
    return MonitorConfig.builder()
        .downAfter(downAfter)
        .failoverTimeout(FAILOVER_TIMEOUT)
        .restartGrace(restartGrace)
        .copies(copies);
  }

  int copies() {
    return copies;
  }

  boolean isCache() {
    return cache;
  }

  boolean hasConfigFile() {
    return configFile;
  }

  boolean hasMonitorState() {
    return monitorState;
  }

  boolean hasMonitorUser() {
    return monitorUser;
  }
}
