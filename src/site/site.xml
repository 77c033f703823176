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
    <menu name="Start">
      <item name="Overview" href="index.html"/>
      <item name="Getting started" href="getting-started.html"/>
      <item name="Concepts and guarantees" href="guarantees.html"/>
      <item name="Spring Boot" href="spring-boot.html"/>
      <item name="Existing Spring applications" href="spring-checklist.html"/>
      <item name="Migration" href="migration.html"/>
    </menu>
    <menu name="Use">
      <item name="Calls, retries and pools" href="calls.html"/>
      <item name="Reads and caching" href="reading.html"/>
      <item name="Durable writes" href="durability.html"/>
      <item name="Reactive Spring" href="reactive.html"/>
      <item name="Other clients" href="other-clients.html"/>
      <item name="Testing" href="testing.html"/>
    </menu>
    <menu name="Operate">
      <item name="Production" href="production.html"/>
      <item name="Security" href="security.html"/>
      <item name="Monitoring" href="monitoring.html"/>
      <item name="Operations" href="operations.html"/>
      <item name="Troubleshooting" href="runbook.html"/>
    </menu>
    <menu name="Other modes">
      <item name="Sentinels and static nodes" href="sentinels.html"/>
      <item name="Voters and the standalone monitor" href="voters.html"/>
    </menu>
    <menu name="Look up">
      <item name="Configuration" href="configuration.html"/>
      <item name="Benchmarks" href="benchmarks.html"/>
    </menu>
    <menu name="Reference">
      <item name="Supported versions" href="reference/compatibility.html"/>
      <item name="Command line" href="reference/command-line.html"/>
      <item name="The init command" href="reference/init.html"/>
      <item name="Server configuration" href="reference/redis-conf.html"/>
      <item name="Network" href="reference/network.html"/>
      <item name="Metrics and events reference" href="reference/metrics.html"/>
      <item name="Log messages" href="reference/log-messages.html"/>
      <item name="Retry class of each command" href="reference/retry-classes.html"/>
      <item name="Client details" href="reference/client-details.html"/>
      <item name="Ports of the monitors" href="reference/ports.html"/>
      <item name="Measurements of other clients" href="reference/client-measurements.html"/>
      <item name="Rare limits" href="reference/limits.html"/>
      <item name="Failover decisions" href="reference/failover-decisions.html"/>
      <item name="Voter protocol and files" href="reference/voter-protocol.html"/>
      <item name="Differences from Redis Sentinel" href="reference/sentinel-compatibility.html"/>
      <item name="Voters on Kubernetes" href="reference/voters-on-kubernetes.html"/>
      <item name="Upgrading" href="reference/upgrading.html"/>
      <item name="Javadoc" href="apidocs/index.html"/>
    </menu>
    <menu name="Contribute">
      <item name="Architecture" href="contributing/architecture.html"/>
      <item name="Building and testing" href="contributing/building.html"/>
    </menu>
  </body>
</site>
