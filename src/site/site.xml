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
      <item name="Menu" href="#leftColumn"/>
    </links>
    <menu name="Start">
      <item name="Overview" href="index.html"/>
      <item name="Installation" href="installation.html"/>
      <item name="Quick start" href="getting-started.html"/>
      <item name="Concepts and glossary" href="concepts.html"/>
      <item name="Guarantees and limitations" href="guarantees.html"/>
      <item name="Client types and migration" href="migration.html"/>
    </menu>
    <menu name="Use">
      <item name="Spring Boot" href="spring-boot.html"/>
      <item name="Retries and exceptions" href="retries.html"/>
      <item name="Read routing and consistency" href="reading.html"/>
      <item name="Durable writes" href="durability.html"/>
      <item name="Pipelines, transactions, Pub/Sub" href="commands.html"/>
      <item name="Client-side caching" href="caching.html"/>
      <item name="Pooling and multiplexing" href="pools.html"/>
      <item name="Testing" href="testing.html"/>
    </menu>
    <menu name="Operate">
      <item name="Deployment" href="deployment.html"/>
      <item name="Node election" href="node-election.html"/>
      <item name="Kubernetes" href="kubernetes.html"/>
      <item name="Security" href="security.html"/>
      <item name="Monitoring" href="monitoring.html"/>
      <item name="Maintenance" href="maintenance.html"/>
      <item name="Failure scenarios" href="failure-modes.html"/>
      <item name="Troubleshooting" href="runbook.html"/>
    </menu>
    <menu name="Reference">
      <item name="Configuration" href="configuration.html"/>
      <item name="Command line" href="reference/command-line.html"/>
      <item name="Metrics and events" href="reference/metrics.html"/>
      <item name="Log messages" href="reference/log-messages.html"/>
      <item name="Retry class of each command" href="reference/retry-classes.html"/>
      <item name="Failover decisions" href="reference/failover-decisions.html"/>
      <item name="Differences from Redis Sentinel" href="reference/sentinel-compatibility.html"/>
      <item name="Supported versions" href="reference/compatibility.html"/>
      <item name="Benchmarks" href="benchmarks.html"/>
      <item name="Javadoc" href="apidocs/index.html"/>
    </menu>
    <menu name="Contribute">
      <item name="Architecture" href="contributing/architecture.html"/>
      <item name="Building and testing" href="contributing/building.html"/>
    </menu>
  </body>
</site>
