<?xml version="1.0" encoding="UTF-8"?>
<site xmlns="http://maven.apache.org/SITE/2.0.0"
      xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
      xsi:schemaLocation="http://maven.apache.org/SITE/2.0.0 https://maven.apache.org/xsd/site-2.0.0.xsd"
      name="Jedis Failover">
  <bannerLeft name="Jedis Failover" href="index.html"/>
  <publishDate position="none"/>
  <version position="right"/>
  <skin>
    <groupId>org.apache.maven.skins</groupId>
    <artifactId>maven-fluido-skin</artifactId>
    <version>2.1.0</version>
  </skin>
  <custom>
    <fluidoSkin>
      <sideBarEnabled>true</sideBarEnabled>
      <sourceLineNumbersEnabled>false</sourceLineNumbersEnabled>
    </fluidoSkin>
  </custom>
  <body>
    <!-- On a phone the menu stands below the page. -->
    <links>
      <item name="Menu" href="index.html#leftColumn"/>
    </links>
    <menu name="Guides">
      <item name="Overview" href="index.html"/>
      <item name="Getting started" href="getting-started.html"/>
      <item name="Concepts and guarantees" href="guarantees.html"/>
      <item name="Using the client" href="calls.html"/>
      <item name="Spring Boot" href="spring-boot.html"/>
      <item name="Migration" href="migration.html"/>
      <item name="Production" href="production.html"/>
      <item name="Security" href="security.html"/>
      <item name="Monitoring" href="monitoring.html"/>
      <item name="Operations" href="operations.html"/>
      <item name="Troubleshooting" href="runbook.html"/>
      <item name="Other modes" href="other-modes.html"/>
    </menu>
    <menu name="Reference">
      <item name="Configuration" href="configuration.html"/>
      <item name="Supported versions" href="reference/compatibility.html"/>
      <item name="Changelog and upgrading" href="reference/upgrading.html"/>
      <item name="Benchmarks" href="benchmarks.html"/>
      <item name="Rare limits" href="reference/limits.html"/>
      <item name="Javadoc" href="apidocs/index.html"/>
    </menu>
    <menu name="Reference: client">
      <item name="Timeouts and retries" href="reference/retries.html"/>
      <item name="Retry class of each command" href="reference/retry-classes.html"/>
      <item name="Reads and caching" href="reading.html"/>
      <item name="Details of durable writes" href="durability.html"/>
      <item name="Client details" href="reference/client-details.html"/>
      <item name="Other client types" href="reference/client-types.html"/>
      <item name="Spring reference" href="spring-checklist.html"/>
      <item name="Reactive Spring" href="reactive.html"/>
      <item name="Testing" href="testing.html"/>
    </menu>
    <menu name="Reference: servers and tools">
      <item name="Command line" href="reference/command-line.html"/>
      <item name="The init command" href="reference/init.html"/>
      <item name="Server configuration" href="reference/redis-conf.html"/>
      <item name="Network" href="reference/network.html"/>
      <item name="Metrics and events" href="reference/metrics.html"/>
      <item name="Log messages" href="reference/log-messages.html"/>
    </menu>
    <menu name="Reference: other modes and clients">
      <item name="Sentinels and static nodes" href="sentinels.html"/>
      <item name="Voters and the standalone monitor" href="voters.html"/>
      <item name="Other clients" href="other-clients.html"/>
      <item name="Ports of the monitors" href="reference/ports.html"/>
      <item name="Differences from Redis Sentinel" href="reference/sentinel-compatibility.html"/>
      <item name="Measurements of other clients" href="reference/client-measurements.html"/>
    </menu>
    <menu name="Contribute">
      <item name="Architecture" href="contributing/architecture.html"/>
      <item name="Building and testing" href="contributing/building.html"/>
      <item name="Failover decisions" href="contributing/failover-decisions.html"/>
      <item name="Voter protocol and files" href="contributing/voter-protocol.html"/>
    </menu>
  </body>
</site>
