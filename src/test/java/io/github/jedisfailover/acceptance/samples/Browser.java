package io.github.jedisfailover.acceptance.samples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Chromium without a window, driven as a person would. */
final class Browser implements AutoCloseable {
  private static final Path PHOTOS = Path.of("target", "screenshots");

  private static final int PHONE = 390;

  private final ChromeDriver driver;

  private Browser(ChromeDriver driver) {
    this.driver = driver;
  }

  /** What is not installed; empty if nothing is missing. */
  static String missing() {
    if (program("chromium", "google-chrome", "chrome").isEmpty()) {
      return "no chromium on the PATH";
    }
    return program("chromedriver").isEmpty() ? "no chromedriver on the PATH" : "";
  }

  private static Optional<Path> program(String... names) {
    String[] folders = Optional.ofNullable(System.getenv("PATH")).orElse("").split(":");
    return Stream.of(names)
        .flatMap(name -> Arrays.stream(folders).map(f -> Path.of(f, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * @param profile an empty directory
   */
  static Browser open(Path profile) {
    ChromeOptions options = new ChromeOptions();
    options.setBinary(program("chromium", "google-chrome", "chrome").orElseThrow().toFile());
    options.addArguments(
        "--headless=new",
        "--disable-gpu",
        "--hide-scrollbars",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--user-data-dir=" + profile);
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox"); // Chromium does not start as root without it
    }
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(program("chromedriver").orElseThrow().toFile())
            .build();
    return new Browser(new ChromeDriver(service, options));
  }

  void visit(String address) {
    driver.get(address);
  }

  WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  /** Text that is shown; empty if there is no such element now. */
  String text(String selector) {
    return rereading(selector).until(() -> readText(selector), Objects::nonNull);
  }

  private String readText(String selector) {
    return driver.findElements(By.cssSelector(selector)).stream()
        .findFirst()
        .map(WebElement::getText)
        .orElse("");
  }

  void await(String what, Callable<Boolean> condition) {
    rereading(what).until(condition);
  }

  /** The page can replace an element between the requests that find it and read it. */
  private static ConditionFactory rereading(String what) {
    return Awaitility.await(what)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .ignoreException(StaleElementReferenceException.class);
  }

  /** Keeps what a desk and a phone show now, each from the top of the page to its end. */
  void photograph(String name) throws IOException {
    photograph(name + "-desktop", 1280, false);
    photograph(name + "-phone", PHONE, true);
    driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
  }

  private void photograph(String name, int width, boolean mobile) throws IOException {
    resize(width, 800, mobile);
    Object height = driver.executeScript("return document.documentElement.scrollHeight");
    resize(width, Math.min(4_000, ((Number) height).intValue()), mobile);
    Object photo = driver.executeCdpCommand("Page.captureScreenshot", Map.of()).get("data");
    Files.createDirectories(PHOTOS);
    Files.write(PHOTOS.resolve(name + ".png"), Base64.getDecoder().decode((String) photo));
  }

  /** By how many pixels a page is wider than a phone's screen. */
  long sideways(String address) {
    resize(PHONE, 800, true);
    visit(address);
    String script = "const e = document.documentElement; return e.scrollWidth - e.clientWidth";
    return ((Number) driver.executeScript(script)).longValue();
  }

  /** Gives the first matching element this text, and returns by how many pixels it overflows. */
  long overflow(String selector, String text) {
    String script =
        "const e = document.querySelector(arguments[0]); e.textContent = arguments[1];"
            + " return e.scrollWidth - e.clientWidth";
    return ((Number) driver.executeScript(script, selector, text)).longValue();
  }

  private void resize(int width, int height, boolean mobile) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", mobile));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
