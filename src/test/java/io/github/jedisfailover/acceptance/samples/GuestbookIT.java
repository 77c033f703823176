package io.github.jedisfailover.acceptance.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.samples.guestbook.GuestbookServer;
import io.github.jedisfailover.testsupport.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/**
 * The guestbook of the samples in a real browser: its master is killed with the page's own button.
 * What the page looked like is kept in {@code target/screenshots}.
 */
@Tag("deploy")
class GuestbookIT {
  private static final Pattern ADDRESS = Pattern.compile("http://\\S+");
  private static final Pattern SENTINEL = Pattern.compile("master at \\[([\\d.]+):(\\d+)");
  private static final String MASTER = "#drawing .node.master.running .title";

  @TempDir Path scratch;

  @Test
  void showsAFailoverThatNobodyNotices() throws Exception {
    assumeTrue(Browser.missing().isEmpty(), Browser.missing());
    File output = scratch.resolve("output").toFile();
    Process guestbook = start(output);
    try (Browser page = Browser.open(scratch.resolve("profile"))) {
      page.visit(address(page, output));
      page.await("a master is drawn", () -> !page.text(MASTER).isEmpty());
      sign(page, "Ada", "Good apples.");
      page.await("the entry is in the book", () -> page.text("#entries").contains("Good apples."));
      page.await("the visitors are there", () -> number(page, "#writes") > 50);
      assertThat(page.text("#entries")).as("it stays there").contains("Good apples.");
      page.photograph("before");

      String old = page.text(MASTER);
      page.find("[aria-label='Kill " + old + "']").click();
      assertThat(number(page, "#reads")).as("reads go on").isPositive();
      sign(page, "Grace", "Still open!");
      page.photograph("during");

      page.await("a new master is drawn", () -> !List.of("", old).contains(page.text(MASTER)));
      page.await("the entry waited", () -> page.text("#entries").contains("Still open!"));
      page.await("the Sentinel port follows", () -> page.text(MASTER).equals(reportedPort(output)));
      page.await("the plot goes on", () -> number(page, "#writes") > 50);
      assertThat(page.text("#story li")).as("the story's begin").startsWith("You kill " + old);
      page.await("no monitor is alarmed", () -> page.text("#monitors .alarmed").isEmpty());
      page.find("[aria-label='Start " + old + "']").click();
      page.await(
          "it may be the master again",
          page.find("[aria-label='Make master " + old + "']")::isDisplayed);
      page.await("all is well", () -> page.text("#status").equals("UP"));
      page.photograph("after");
      assertThat(page.overflow("#story .switch time", "+100,000 ms")).isZero();
      aFrozenMasterLooksFrozen(page);
      assertThat(page.text("#all-errors"))
          .as(() -> "errors since the start: " + page.text("#story"))
          .isEqualTo("0");
    } finally {
      guestbook.destroy(); // SIGTERM: its servers go too
      assertThat(guestbook.waitFor(30, TimeUnit.SECONDS)).as("it ends").isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--election", "--voters"})
  void losesNoWrite(String mode) throws Exception {
    assumeTrue(Browser.missing().isEmpty(), Browser.missing());
    File output = scratch.resolve("output").toFile();
    Process guestbook = start(output, mode);
    try (Browser page = Browser.open(scratch.resolve("profile"))) {
      page.visit(address(page, output));
      page.await("writes are counted", () -> number(page, "#acknowledged") > 0);
      String old = page.text(MASTER);

      page.find("[aria-label='Kill " + old + "']").click();

      page.await("a new master is drawn", () -> !List.of("", old).contains(page.text(MASTER)));
      int before = number(page, "#acknowledged");
      page.await("it has counted them", () -> number(page, "#acknowledged") > before + 100);
      assertThat(page.text("#kept")).contains("acknowledged, 0 lost", "Each write waits");
      page.photograph("durable");
    } finally {
      guestbook.destroy();
      assertThat(guestbook.waitFor(30, TimeUnit.SECONDS)).as("it ends").isTrue();
    }
  }

  /** Its connections are open, and nothing comes back. */
  private static void aFrozenMasterLooksFrozen(Browser page) throws IOException {
    String master = page.text(MASTER);
    page.find("[aria-label='Freeze " + master + "']").click();
    page.await(
        "calls hang in it",
        () -> page.text("#drawing .node.master.frozen text.waits").contains("wait"));
    assertThat(page.text("#status")).isEqualTo("CALLS WAITING");
    page.photograph("frozen");
    page.await("a new master is drawn", () -> !page.text(MASTER).isEmpty());
    page.find("[aria-label='Wake " + master + "']").click();
    page.await("all is well", () -> page.text("#status").equals("UP"));
  }

  /** A longer silence than usual, for the photographs. */
  private static Process start(File output, String... options) throws IOException {
    ProcessBuilder guestbook = new ProcessBuilder(ChildJvm.command("-Xmx256m"));
    guestbook.command().addAll(List.of(GuestbookServer.class.getName(), "--down-after-ms", "3000"));
    guestbook.command().addAll(List.of(options));
    return guestbook.redirectErrorStream(true).redirectOutput(output).start();
  }

  private static String address(Browser page, File output) throws IOException {
    page.await(
        "an address is told", () -> ADDRESS.matcher(Files.readString(output.toPath())).find());
    Matcher address = ADDRESS.matcher(Files.readString(output.toPath()));
    assertThat(address.find()).isTrue();
    return address.group();
  }

  private static String reportedPort(File output) throws IOException {
    Matcher port = SENTINEL.matcher(Files.readString(output.toPath()));
    assertThat(port.find()).isTrue();
    try (Jedis sentinel = new Jedis(port.group(1), Integer.parseInt(port.group(2)), 0)) {
      return sentinel.sentinelGetMasterAddrByName("mymaster").get(1);
    }
  }

  private static void sign(Browser page, String name, String text) {
    page.find("[name=name]").clear();
    page.find("[name=name]").sendKeys(name);
    page.find("[name=text]").sendKeys(text);
    page.find("#sign button").click();
  }

  private static int number(Browser page, String selector) {
    return Integer.parseInt(page.text(selector));
  }
}
