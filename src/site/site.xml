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
      <item name="What it is" href="index.html"/>
      <item name="Getting started" href="getting-started.html"/>
      <item name="Which door for whom" href="doors.html"/>
      <item name="Migration" href="migration.html"/>
      <item name="Other clients compared" href="comparison.html"/>
      <item name="Questions" href="faq.html"/>
    </menu>
    <menu name="Use">
      <item name="Configuration" href="configuration.html"/>
      <item name="Reading" href="reading.html"/>
      <item name="Pipelines, transactions, scripts" href="pipelines-and-transactions.html"/>
      <item name="Waiting and listening" href="waiting-and-listening.html"/>
      <item name="Repeats" href="repeats.html"/>
      <item name="Durable writes" href="durability.html"/>
      <item name="Pools and shared connections" href="pools.html"/>
      <item name="Method families" href="method-families.html"/>
      <item name="Spring Boot" href="spring-boot.html"/>
      <item name="Kubernetes" href="kubernetes.html"/>
      <item name="Testing failovers" href="testing.html"/>
      <item name="Groups in containers" href="testcontainers.html"/>
    </menu>
    <menu name="Operate">
      <item name="Runbook" href="runbook.html"/>
      <item name="Operations" href="operations.html"/>
      <item name="Observability" href="observability.html"/>
      <item name="Command line" href="command-line.html"/>
      <item name="Failure modes" href="failure-modes.html"/>
      <item name="Failover decisions" href="failover-decisions.html"/>
    </menu>
    <menu name="Inside">
      <item name="Architecture" href="architecture.html"/>
      <item name="Build and test" href="building.html"/>
      <item name="Compatibility" href="compatibility.html"/>
      <item name="Sentinel, line by line" href="sentinel-compatibility.html"/>
      <item name="Javadoc" href="apidocs/index.html"/>
    </menu>
  </body>
</site>
