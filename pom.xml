<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Gradle reads the module metadata (src/gradle/module.json) only if it finds the next line. -->
  <!-- do_not_remove: published-with-gradle-metadata -->
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.github.jedisfailover</groupId>
  <artifactId>jedis-failover</artifactId>
  <version>${revision}</version>
  <packaging>jar</packaging>

  <name>Jedis Failover</name>
  <description>Client-side high availability for Jedis: read/write split, embedded Sentinel-compatible monitors,
    automatic failover and transparent reconnection.</description>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <properties>
    <revision>0.1.0-SNAPSHOT</revision>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <jedis.version>8.0.2</jedis.version>
    <jedis.oldest.version>6.0.0</jedis.oldest.version>
    <commons-pool2.version>2.13.1</commons-pool2.version>
    <resilience4j.version>2.4.0</resilience4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- Optional: an application brings its own, the core runs without any of them. Boot's management
         also gives the versions of Micrometer, OpenTelemetry and Testcontainers. -->
    <spring-boot.version>4.1.2</spring-boot.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <picocli.version>4.7.7</picocli.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <archunit.version>1.5.0</archunit.version>
    <embedded-redis.version>1.4.4</embedded-redis.version>
    <jmh.version>1.37</jmh.version>
    <!-- Clients of others, in tests only: they must find the master through our monitors. -->
    <redisson.version>4.8.0</redisson.version>
    <netty.version>4.2.13.Final</netty.version>
    <reactor.version>3.8.5</reactor.version>
    <byte-buddy.version>1.18.3</byte-buddy.version>
    <lincheck.version>3.7</lincheck.version>
    <!-- Runs beside a client in a test: it must make no span that the client makes too. -->
    <opentelemetry-javaagent.version>2.34.0</opentelemetry-javaagent.version>

    <!-- A test JVM runs most code only a few times: the optimizing compiler would cost more than it saves. -->
    <test.jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.jvm>

    <!-- The default tier. The profile "full" overrides these values. A step whose phase is "none" does not run. -->
    <unit.jvm>${test.jvm}</unit.jvm>
    <unit.groups>!slow</unit.groups>
    <unit.brief>true</unit.brief>
    <seeds.tier>default</seeds.tier>
    <it.groups>quick</it.groups>
    <it.excluded>alone</it.excluded>
    <it.forks>2</it.forks>
    <test.timeout>3m</test.timeout>
    <!-- These limits, in seconds, end a test JVM whose test ignores the interrupt of test.timeout. -->
    <surefire.timeout>1200</surefire.timeout>
    <failsafe.timeout>1200</failsafe.timeout>
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <unit.phase>test</unit.phase>
    <lint.phase>none</lint.phase>
    <javadoc.phase>none</javadoc.phase>
    <site.phase>none</site.phase>
    <downloads.phase>none</downloads.phase>
    <archive.phase>none</archive.phase>
    <alone.phase>none</alone.phase>
    <slowest.phase>none</slowest.phase>
    <archive.used/>

    <child.jvm>${project.build.directory}/child-jvm</child.jvm>
    <jacoco.agent/>
    <what.happens>Building. The first time Maven fetches 200 MB of libraries, which can take some minutes ...${line.separator}</what.happens>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Jedis asks 1.7.36 and Resilience4j 1.7.30: one version for all. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- Lettuce, Redisson and AssertJ ask different versions of these; none reaches an application. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.projectreactor</groupId>
        <artifactId>reactor-core</artifactId>
        <version>${reactor.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy</artifactId>
        <version>${byte-buddy.version}</version>
      </dependency>
      <!-- As Jedis asks, and applications get; Boot's management would choose an older one. -->
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.14.0</version>
      </dependency>
      <!-- After ours: it settles what Spring's own dependencies leave open. -->
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>${jedis.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-pool2</artifactId>
      <version>${commons-pool2.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.resilience4j</groupId>
      <artifactId>resilience4j-circuitbreaker</artifactId>
      <version>${resilience4j.version}</version>
    </dependency>
    <dependency>
      <groupId>io.github.resilience4j</groupId>
      <artifactId>resilience4j-retry</artifactId>
      <version>${resilience4j.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>${slf4j.version}</version>
    </dependency>

    <!-- Spring Boot: auto-configuration, health, connections to containers. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-data-redis</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>io.lettuce</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-testcontainers</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- Reactive access with Spring. -->
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <version>${lettuce.version}</version>
      <optional>true</optional>
    </dependency>
    <!-- The store of the client-side cache. -->
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
      <version>3.2.4</version>
      <optional>true</optional>
    </dependency>
    <!-- Figures and spans. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- The command line; its jar carries them. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- The test kit for users, as a JUnit extension, on a carried server or on containers. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.github.codemonstur</groupId>
      <artifactId>embedded-redis</artifactId>
      <version>${embedded-redis.version}</version>
      <optional>true</optional>
      <exclusions>
        <!-- It declares jedis 3.8.0, which would shadow ours. -->
        <exclusion>
          <groupId>redis.clients</groupId>
          <artifactId>jedis</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Runs the first test of the manual. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <version>${lincheck.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <version>${awaitility.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.hamcrest</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.hamcrest</groupId>
      <artifactId>hamcrest</artifactId>
      <version>2.2</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <version>${redisson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-cache</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.session</groupId>
      <artifactId>spring-session-data-redis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Spring Session's configuration needs this and the servlet API. -->
      <groupId>org.springframework</groupId>
      <artifactId>spring-web</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.servlet</groupId>
      <artifactId>jakarta.servlet-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Methods that listen, with Boot's own container. -->
      <groupId>org.springframework</groupId>
      <artifactId>spring-messaging</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The guestbook of the samples, and the browser that tries it. -->
    <dependency>
      <groupId>org.eclipse.jetty</groupId>
      <artifactId>jetty-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>.</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>enforce</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                </requireMavenVersion>
                <dependencyConvergence/>
                <banDuplicatePomDependencyVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.0.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>src/applications/**/*.java</include>
              <include>samples/**/*.java</include>
            </includes>
            <excludes>
              <!-- They differ from src/main in exactly one line each, however long it is. -->
              <exclude>samples/drop-in/src/failover/**</exclude>
            </excludes>
            <googleJavaFormat>
              <version>1.28.0</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format-check</id>
            <phase>process-sources</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <!-- The site plugin leaves a page alone whose source is older, also when the menu is not. -->
            <id>pages-with-an-old-menu</id>
            <phase>process-resources</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/site</directory>
                  <includes>
                    <include>*.html</include>
                    <include>reference/*.html</include>
                    <include>contributing/*.html</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.3.1</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
        <configuration>
          <!-- The lint step reports warnings, and fails on them. -->
          <showWarnings>false</showWarnings>
          <compilerArgs>
            <!-- By default the JVM links each string concatenation at its first use, which delays a failover. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <!-- The samples use public packages only; compiling them with the tests keeps them honest. -->
            <id>samples</id>
            <phase>generate-test-sources</phase>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>samples/failover-demo/src/main/java</source>
                <source>samples/drop-in/src/main/java</source>
                <source>samples/guestbook/src/main/java</source>
              </sources>
            </configuration>
          </execution>
          <execution>
            <id>pages-of-samples</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>add-test-resource</goal>
            </goals>
            <configuration>
              <resources>
                <resource>
                  <directory>samples/guestbook/src/main/resources</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <id>other-releases-of-jedis</id>
            <phase>${downloads.phase}</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <!-- too old, and those that Spring Boot 3.5, 4.0 and 4.1 bring -->
                <artifactItem>
                  <groupId>redis.clients</groupId>
                  <artifactId>jedis</artifactId>
                  <version>5.2.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>redis.clients</groupId>
                  <artifactId>jedis</artifactId>
                  <version>6.0.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>redis.clients</groupId>
                  <artifactId>jedis</artifactId>
                  <version>7.0.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>redis.clients</groupId>
                  <artifactId>jedis</artifactId>
                  <version>7.4.1</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/jedis-releases</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>opentelemetry-agent</id>
            <phase>${downloads.phase}</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.opentelemetry.javaagent</groupId>
                  <artifactId>opentelemetry-javaagent</artifactId>
                  <version>${opentelemetry-javaagent.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/opentelemetry-agent</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- For what people start first: with -q Maven is silent while it fetches and compiles. This goal needs no
             project, so it runs before the plugins of the build are fetched. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-help-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <expression>what.happens</expression>
          <forceStdout>true</forceStdout>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.4</version>
        <configuration>
          <argLine>@{jacoco.agent} -Xmx1g ${unit.jvm}</argLine>
          <groups>${unit.groups}</groups>
          <!-- The default tier prints failures and the total, without two lines for each class. -->
          <statelessTestsetInfoReporter>
            <disable>${unit.brief}</disable>
          </statelessTestsetInfoReporter>
          <!-- The classes are dealt out to them one by one. -->
          <forkCount>2</forkCount>
          <systemPropertyVariables>
            <seeds.tier>${seeds.tier}</seeds.tier>
            <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <phase>${unit.phase}</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.5.4</version>
        <configuration>
          <argLine>@{jacoco.agent} -Xmx1g</argLine>
          <!-- The classes, not the jar: forked monitor processes of the tests use the same class path. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <!-- For the test that builds the Spring Boot sample as a user would. -->
          <systemPropertyVariables>
            <build.maven.home>${maven.home}</build.maven.home>
            <build.repository>${settings.localRepository}</build.repository>
            <!-- The words before the values keep them texts. -->
            <build.offline>offline=${session.offline}</build.offline>
            <build.settings>file=${session.request.userSettingsFile}</build.settings>
            <build.started>${maven.build.timestamp}</build.started>
            <build.version>${project.version}</build.version>
            <build.childJvm>${archive.used}</build.childJvm>
            <seeds.tier>${seeds.tier}</seeds.tier>
            <junit.jupiter.execution.timeout.default>${test.timeout}</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <!-- Side by side: most of them wait for a failover most of the time. -->
            <id>together</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <argLine>@{jacoco.agent} -Xmx1g ${test.jvm}</argLine>
              <groups>${it.groups}</groups>
              <excludedGroups>${it.excluded}</excludedGroups>
              <forkCount>${it.forks}</forkCount>
            </configuration>
          </execution>
          <execution>
            <!-- They measure time, or their load would disturb the others. -->
            <id>alone</id>
            <phase>${alone.phase}</phase>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>alone &amp; (${it.groups})</groups>
            </configuration>
          </execution>
          <execution>
            <id>results</id>
            <goals>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Maven 3 would publish this file as it is, without the value of the property "revision". -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.7.3</version>
        <executions>
          <execution>
            <id>published-pom</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <keepCommentsInPom>true</keepCommentsInPom>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <flattenedPomFilename>${project.build.finalName}.pom</flattenedPomFilename>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.4.2</version>
        <configuration>
          <excludes>
            <!-- The standalone monitor and the command line have their own jars. -->
            <exclude>io/github/jedisfailover/internal/program/**</exclude>
            <!-- Has written its file. -->
            <exclude>io/github/jedisfailover/integration/spring/PropertiesForEditors.class</exclude>
          </excludes>
          <archive>
            <manifestEntries>
              <!-- For the module descriptor. -->
              <Multi-Release>true</Multi-Release>
              <Build-Commit>${build.commit}</Build-Commit>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <id>sentinel-jar</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/sentinel/assembly.xml</descriptor>
              </descriptors>
              <archive>
                <manifest>
                  <mainClass>io.github.jedisfailover.internal.program.sentinel.Main</mainClass>
                  <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                </manifest>
                <manifestEntries>
                  <Build-Commit>${build.commit}</Build-Commit>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
          <execution>
            <id>cli-jar</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/cli/assembly.xml</descriptor>
              </descriptors>
              <archive>
                <manifest>
                  <mainClass>io.github.jedisfailover.internal.program.cli.Main</mainClass>
                  <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                </manifest>
                <manifestEntries>
                  <Build-Commit>${build.commit}</Build-Commit>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <dependencies>
          <!-- For the null check in src/lint/lint.xml. Later versions of Error Prone do not run on Java 17. -->
          <dependency>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_core</artifactId>
            <version>2.42.0</version>
          </dependency>
          <dependency>
            <groupId>com.uber.nullaway</groupId>
            <artifactId>nullaway</artifactId>
            <version>0.14.4</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <!-- For the manifests and BuildCommit. Sources that were unpacked inside another repository must
                 not get that repository's commit. -->
            <id>commit</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="git" dir="${project.basedir}" failifexecutionfails="false"
                      outputproperty="git.output" errorproperty="git.error" resultproperty="git.status">
                  <arg line="--git-dir=.git describe --always --dirty --abbrev=8 --exclude=*"/>
                </exec>
                <condition property="build.commit" value="${git.output}" else="unknown">
                  <equals arg1="${git.status}" arg2="0"/>
                </condition>
                <echo file="${project.build.outputDirectory}/io/github/jedisfailover/internal/base/runtime/commit.txt"
                      message="${build.commit}"/>
              </target>
              <exportAntProperties>true</exportAntProperties>
            </configuration>
          </execution>
          <execution>
            <!-- Names, types and texts of the Spring properties, out of the table of settings. -->
            <id>properties-for-editors</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="io.github.jedisfailover.integration.spring.PropertiesForEditors" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                  <arg value="${project.build.outputDirectory}/META-INF/spring-configuration-metadata.json"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The descriptor is compiled by itself and kept under META-INF, so that the build and the
                 optional dependencies stay on the class path. -->
            <id>module-descriptor</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="descriptor" location="${project.build.outputDirectory}/META-INF/versions/17"/>
                <path id="modules">
                  <restrict>
                    <path refid="maven.compile.classpath"/>
                    <name xmlns="antlib:org.apache.tools.ant.types.resources.selectors"
                          regex="(jedis|redis-authx|commons-pool2|resilience4j|slf4j-api|gson|json|junit|opentest4j|apiguardian|jspecify)-[\w.-]+\.jar$"/>
                  </restrict>
                </path>
                <delete dir="${descriptor}"/>
                <mkdir dir="${descriptor}"/>
                <javac srcdir="src/main/module" destdir="${descriptor}" modulepathref="modules"
                       release="${maven.compiler.release}" includeantruntime="false">
                  <!-- Jedis is an automatic module, and its types are part of the API. -->
                  <compilerarg value="-Xlint:-requires-transitive-automatic"/>
                  <compilerarg value="--patch-module"/>
                  <compilerarg value="io.github.jedisfailover=${project.build.outputDirectory}"/>
                </javac>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Gradle takes the highest version that any POM names, and would replace the application's Jedis.
                 This metadata only prefers ours. Its range ends there, so a later beta is never selected.
                 The constraint repeats the preference, without which failOnDynamicVersions() rejects the range. -->
            <id>gradle-metadata</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- The published POM ignores -D options for the versions of dependencies, so this file does too. -->
                <xmlproperty file="pom.xml" keepRoot="false"/>
                <condition property="status" value="integration" else="release">
                  <matches string="${project.version}" pattern="SNAPSHOT$"/>
                </condition>
                <property name="metadata" location="${project.build.directory}/${project.build.finalName}.module"/>
                <copy file="src/gradle/module.json" tofile="${metadata}" encoding="UTF-8" overwrite="true">
                  <filterchain>
                    <expandproperties/>
                  </filterchain>
                </copy>
                <attachartifact file="${metadata}" type="module"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>sentinel-launcher</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="launcher" location="${project.build.directory}/${project.artifactId}-sentinel"/>
                <property name="jar" location="${project.build.directory}/${project.build.finalName}-sentinel.jar"/>
                <property name="archive" location="${project.build.directory}/${project.build.finalName}-sentinel-${java.runtime.version}.jsa"/>
                <property name="rehearsal" location="${project.build.directory}/rehearsal"/>
                <copy file="src/sentinel/launcher.sh" tofile="${launcher}" overwrite="true">
                  <filterset>
                    <filter token="project.build.finalName" value="${project.build.finalName}"/>
                  </filterset>
                </copy>
                <chmod file="${launcher}" perm="755"/>
                <delete file="${archive}"/>
                <mkdir dir="${rehearsal}"/>
                <!-- The archive of loaded classes only makes the start faster: no failure of the build. -->
                <exec executable="${java.home}/bin/java" failonerror="false" failifexecutionfails="false" timeout="60000" output="${rehearsal}/output.txt">
                  <arg value="-XX:ArchiveClassesAtExit=${archive}"/>
                  <arg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="-XX:+UseSerialGC"/>
                  <arg value="-cp"/>
                  <arg value="${jar}"/>
                  <arg value="io.github.jedisfailover.internal.program.sentinel.Rehearsal"/>
                  <arg value="${rehearsal}"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The tests start about 100 JVMs. See ChildJvm, which also works without the archive. -->
            <id>class-archive-of-child-jvms</id>
            <phase>${archive.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target unless="${skipTests}">
                <delete dir="${child.jvm}"/>
                <mkdir dir="${child.jvm}"/>
                <mkdir dir="${project.build.testOutputDirectory}"/>
                <zip destfile="${child.jvm}/tests.jar" basedir="${project.build.testOutputDirectory}" compress="false"/>
                <zip destfile="${child.jvm}/main.jar" basedir="${project.build.outputDirectory}" compress="false"/>
                <pathconvert property="jars">
                  <filelist dir="${child.jvm}" files="tests.jar,main.jar"/>
                  <restrict>
                    <path refid="maven.test.classpath"/>
                    <name xmlns="antlib:org.apache.tools.ant.types.resources.selectors" name="*.jar"/>
                  </restrict>
                </pathconvert>
                <echo file="${child.jvm}/class-path.txt" encoding="UTF-8" message="${jars}"/>
                <java classname="io.github.jedisfailover.testsupport.ChildJvmRehearsal" classpath="${jars}" fork="true"
                      timeout="120000" output="${child.jvm}/output.txt">
                  <jvmarg value="-XX:ArchiveClassesAtExit=${child.jvm}/classes.jsa"/>
                  <jvmarg line="${test.jvm}"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>slowest-tests</id>
            <phase>${slowest.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <loadresource property="slowest" quiet="true">
                  <concat>
                    <fileset dir="${project.build.directory}" includes="*-reports/*.txt">
                      <date datetime="${maven.build.timestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX" when="after"/>
                    </fileset>
                  </concat>
                  <filterchain>
                    <tokenfilter>
                      <containsregex pattern="^Tests run:.*Time elapsed: (\d+).* in io.github.jedisfailover.(\S+)" replace="     \1 s  \2"/>
                      <!-- Seconds that are aligned to the right sort as text. -->
                      <replaceregex pattern="^ *([ \d]{5} s)" replace="\1"/>
                    </tokenfilter>
                    <sortfilter reverse="true"/>
                    <headfilter lines="20"/>
                  </filterchain>
                </loadresource>
                <property name="slowest" value="No test has run."/>
                <echo level="info" message="The slowest test classes:${line.separator}${slowest}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Compiler warnings and PMD's findings fail the build, in all files but the older ones. -->
            <id>lint</id>
            <phase>${lint.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="src/lint/lint.xml" dir="${project.basedir}" inheritRefs="true">
                  <property name="release" value="${maven.compiler.release}"/>
                  <property name="scratch" location="${project.build.directory}/lint"/>
                </ant>
                <!-- For PMD, which names files from their source folder on. -->
                <loadfile property="lint.older" srcFile="src/lint/older-files.txt">
                  <filterchain>
                    <tokenfilter delimoutput=",">
                      <replaceregex pattern="^.*/java/" replace=""/>
                    </tokenfilter>
                  </filterchain>
                </loadfile>
              </target>
              <exportAntProperties>true</exportAntProperties>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-pmd-plugin</artifactId>
        <version>3.28.0</version>
        <configuration>
          <rulesets>
            <ruleset>src/lint/rules.xml</ruleset>
          </rulesets>
          <includeTests>true</includeTests>
          <skipPmdError>false</skipPmdError>
          <compileSourceRoots>
            <root>${project.build.sourceDirectory}</root>
            <root>${project.basedir}/src/applications</root>
          </compileSourceRoots>
          <excludes>${lint.older}</excludes>
          <printFailingErrors>true</printFailingErrors>
          <linkXRef>false</linkXRef>
        </configuration>
        <executions>
          <execution>
            <id>lint</id>
            <phase>${lint.phase}</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.3.1</version>
        <executions>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-site-plugin</artifactId>
        <version>3.21.0</version>
        <configuration>
          <!-- The pages and the javadoc; no reports about the project itself. -->
          <generateReports>false</generateReports>
          <skipDeploy>true</skipDeploy>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>org.apache.maven.doxia</groupId>
            <artifactId>doxia-module-markdown</artifactId>
            <version>2.0.0</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <!-- Part of the build, so that a test can follow each of its links. -->
            <id>pages</id>
            <phase>${site.phase}</phase>
            <goals>
              <goal>site</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <failOnWarnings>true</failOnWarnings>
          <legacyMode>true</legacyMode>
          <doclint>all</doclint>
          <quiet>true</quiet>
          <notimestamp>true</notimestamp>
          <detectOfflineLinks>false</detectOfflineLinks>
          <outputDirectory>${project.build.directory}/site</outputDirectory>
          <excludePackageNames>io.github.jedisfailover.internal.*:io.github.jedisfailover.integration.spring.internal</excludePackageNames>
        </configuration>
        <executions>
          <execution>
            <id>javadoc</id>
            <phase>${javadoc.phase}</phase>
            <goals>
              <goal>jar</goal>
            </goals>
          </execution>
          <execution>
            <id>javadoc-of-the-site</id>
            <phase>pre-site</phase>
            <goals>
              <goal>javadoc-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn verify -Pfull: all tests and checks, one kind after the other. The scripts in .ci select from it. -->
      <id>full</id>
      <properties>
        <unit.jvm>-XX:+UseParallelGC</unit.jvm>
        <unit.groups/>
        <unit.brief>false</unit.brief>
        <seeds.tier>full</seeds.tier>
        <it.groups>any() | none()</it.groups>
        <it.forks>4</it.forks>
        <test.timeout>45m</test.timeout>
        <surefire.timeout>3600</surefire.timeout>
        <failsafe.timeout>3600</failsafe.timeout>
        <lint.phase>process-test-classes</lint.phase>
        <javadoc.phase>package</javadoc.phase>
        <site.phase>pre-integration-test</site.phase>
        <downloads.phase>generate-test-resources</downloads.phase>
        <archive.phase>pre-integration-test</archive.phase>
        <archive.used>${child.jvm}</archive.used>
        <alone.phase>integration-test</alone.phase>
        <slowest.phase>post-integration-test</slowest.phase>
      </properties>
    </profile>
    <profile>
      <!-- mvn -q -Pquick: the default tier with the linter and the type checker. -->
      <id>quick</id>
      <properties>
        <lint.phase>process-test-classes</lint.phase>
      </properties>
      <build>
        <defaultGoal>verify</defaultGoal>
      </build>
    </profile>
    <profile>
      <!-- -Dit.test=... runs only the classes that it names, one by one, whatever their tags are. -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <it.groups/>
        <it.excluded/>
        <it.forks>1</it.forks>
        <failsafe.timeout>0</failsafe.timeout>
        <test.timeout>7d</test.timeout>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <unit.phase>none</unit.phase>
        <alone.phase>none</alone.phase>
        <downloads.phase>generate-test-resources</downloads.phase>
        <archive.phase>pre-integration-test</archive.phase>
        <archive.used>${child.jvm}</archive.used>
        <javadoc.phase>package</javadoc.phase>
        <site.phase>pre-integration-test</site.phase>
      </properties>
    </profile>
    <profile>
      <!-- -Dtest=... may name a long simulation, which needs the optimizing compiler. -->
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <unit.jvm>-XX:+UseParallelGC</unit.jvm>
        <unit.groups/>
        <unit.brief>false</unit.brief>
        <surefire.timeout>0</surefire.timeout>
        <test.timeout>7d</test.timeout>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <unit.phase>test</unit.phase>
        <downloads.phase>generate-test-resources</downloads.phase>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Pfull -Pcoverage: also writes the report target/site/jacoco. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.14</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>jacoco.agent</propertyName>
                  <includes>
                    <include>io.github.jedisfailover.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Psbom package: also writes the bill of materials target/bom.json. -->
      <id>sbom</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.1</version>
            <configuration>
              <includeTestScope>false</includeTestScope>
            </configuration>
            <executions>
              <execution>
                <id>bill-of-materials</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pmatrix verify: the core of the tests on each server that people have, and a table of them. -->
      <id>matrix</id>
      <properties>
        <it.test>MatrixIT</it.test>
        <it.groups/>
        <it.excluded/>
        <it.forks>1</it.forks>
        <failsafe.timeout>0</failsafe.timeout>
        <test.timeout>7d</test.timeout>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <unit.phase>none</unit.phase>
        <alone.phase>none</alone.phase>
        <downloads.phase>generate-test-resources</downloads.phase>
        <archive.phase>pre-integration-test</archive.phase>
        <archive.used>${child.jvm}</archive.used>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.6.2</version>
            <executions>
              <execution>
                <id>newer-servers</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/.ci/newer-servers</executable>
                  <successCodes>
                    <successCode>0</successCode>
                    <!-- It says why there are none, and the table which servers are left out. -->
                    <successCode>1</successCode>
                  </successCodes>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <matrix.scope>all</matrix.scope>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -q -Pinstall: the library, its sources and javadoc, and both programs, without tests and checks. -->
      <id>install</id>
      <build>
        <defaultGoal>org.apache.maven.plugins:maven-help-plugin:evaluate package org.apache.maven.plugins:maven-install-plugin:install org.apache.maven.plugins:maven-help-plugin:evaluate@installed</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-help-plugin</artifactId>
            <executions>
              <execution>
                <id>installed</id>
                <configuration>
                  <expression>what.happened</expression>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
      <properties>
        <what.happened>Installed ${project.groupId}:${project.artifactId}:${project.version} in the local Maven repository.${line.separator}</what.happened>
        <maven.test.skip>true</maven.test.skip>
        <javadoc.phase>package</javadoc.phase>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <!-- mvn -Ppublish -Drevision=VERSION -DaltDeploymentRepository=ID::URL: deploys what "install" installs.
           It starts from an empty directory of its own, so it neither uses nor replaces files of other builds. -->
      <id>publish</id>
      <build>
        <defaultGoal>clean package org.apache.maven.plugins:maven-deploy-plugin:deploy</defaultGoal>
        <directory>${project.basedir}/target/publish</directory>
        <plugins>
          <plugin>
            <!-- The default version of Maven 3.8 needs another format of altDeploymentRepository. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <version>3.1.4</version>
          </plugin>
        </plugins>
      </build>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <javadoc.phase>package</javadoc.phase>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <!-- mvn -q -Pdemo: real servers, real monitors, a real kill. It names goals instead of a phase, so Maven
           fetches neither the other plugins nor the libraries of the tests. -->
      <id>demo</id>
      <properties>
        <what.happens>Building. The first time Maven fetches 70 MB of libraries ...${line.separator}</what.happens>
      </properties>
      <dependencies>
        <!-- Only the Spring integration needs Lettuce, and the demo does not compile it. -->
        <dependency>
          <groupId>io.lettuce</groupId>
          <artifactId>lettuce-core</artifactId>
          <version>${lettuce.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.awaitility</groupId>
          <artifactId>awaitility</artifactId>
          <version>${awaitility.version}</version>
        </dependency>
        <dependency>
          <groupId>org.hamcrest</groupId>
          <artifactId>hamcrest</artifactId>
        </dependency>
        <dependency>
          <groupId>ch.qos.logback</groupId>
          <artifactId>logback-classic</artifactId>
        </dependency>
      </dependencies>
      <build>
        <defaultGoal>org.apache.maven.plugins:maven-help-plugin:evaluate org.apache.maven.plugins:maven-compiler-plugin:compile@demo org.codehaus.mojo:build-helper-maven-plugin:bsh-property@demo</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>demo</id>
                <configuration>
                  <compileSourceRoots>
                    <root>${project.basedir}/src/main/java</root>
                    <root>${project.basedir}/samples/failover-demo/src/main/java</root>
                  </compileSourceRoots>
                  <excludes>
                    <exclude>**/integration/spring/**</exclude>
                  </excludes>
                  <outputDirectory>${project.build.directory}/demo</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- The exec and antrun plugins always fetch the libraries of the tests, so a script starts the JVM. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>demo</id>
                <configuration>
                  <source>
                    project.setArtifactFilter(new org.apache.maven.artifact.resolver.filter.ScopeArtifactFilter("compile"));
                    path = project.getBuild().getDirectory() + "/demo";
                    for (library : project.getArtifacts()) path += File.pathSeparator + library.getFile();
                    demo = new ProcessBuilder(new String[] {
                      System.getProperty("java.home") + "/bin/java", "-Xmx512m", "-classpath", path,
                      "-Dlogback.configurationFile=src/test/resources/logback-test.xml"});
                    options = session.getUserProperties();
                    for (name : new String[] {"redis.server", "ha.log"}) {
                      if (options.containsKey(name)) demo.command().add("-D" + name + "=" + options.get(name));
                    }
                    demo.command().add("io.github.jedisfailover.samples.demo.FailoverDemo");
                    demo.command().addAll(Collections.list(new StringTokenizer(options.getProperty("demo.args", ""))));
                    // The demo has printed the cause of a failure, which an error of this script would obscure.
                    if (demo.directory(project.getBasedir()).inheritIO().start().waitFor() != 0) System.exit(1);
                  </source>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -q -Pguestbook: a web page in front of a Redis that one may break. -->
      <id>guestbook</id>
      <build>
        <defaultGoal>org.apache.maven.plugins:maven-help-plugin:evaluate test-compile org.codehaus.mojo:exec-maven-plugin:exec@guestbook</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.6.2</version>
            <executions>
              <execution>
                <id>guestbook</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <inheritIo>true</inheritIo>
                  <commandlineArgs>-Xmx256m -classpath %classpath io.github.jedisfailover.samples.guestbook.GuestbookServer ${guestbook.args}</commandlineArgs>
                  <successCodes>
                    <successCode>0</successCode>
                    <!-- Ctrl-C and SIGTERM -->
                    <successCode>130</successCode>
                    <successCode>143</successCode>
                  </successCodes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
      <properties>
        <guestbook.args/>
        <!-- What only the build needs would double the wait. -->
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <profile>
      <!-- mvn -q -Pbench: JMH, plain Jedis against this client in the same run. -->
      <id>bench</id>
      <properties>
        <bench.main>io.github.jedisfailover.bench.Benchmarks</bench.main>
        <bench.args/>
        <skipTests>true</skipTests>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-core</artifactId>
          <version>${jmh.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-generator-annprocess</artifactId>
          <version>${jmh.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <defaultGoal>test-compile exec:exec@bench</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>org.openjdk.jmh</groupId>
                  <artifactId>jmh-generator-annprocess</artifactId>
                  <version>${jmh.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>jmh</id>
                <phase>generate-test-sources</phase>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/jmh/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>3.6.2</version>
            <executions>
              <execution>
                <id>bench</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <inheritIo>true</inheritIo>
                  <commandlineArgs>-classpath %classpath ${bench.main} ${bench.args}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
