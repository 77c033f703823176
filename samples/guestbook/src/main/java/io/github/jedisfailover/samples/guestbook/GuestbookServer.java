package io.github.jedisfailover.samples.guestbook;

import com.google.gson.Gson;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;
import redis.clients.jedis.exceptions.JedisException;

/** Starts a shop with its Redis and shows it at work, until Ctrl-C. */
public final class GuestbookServer {
  private GuestbookServer() {}

  /**
   * Runs the guestbook.
   *
   * @param args see {@link Options#USAGE}
   */
  public static void main(String[] args) {
    Options options;
    try {
      options = Options.parse(args);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\n" + Options.USAGE);
      System.exit(2);
      return;
    }
    System.setProperty("slf4j.internal.verbosity", "ERROR"); // it would say so in three lines
    if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
      System.err.println("No SLF4J binding on the class path: the library's log is not shown.");
    }
    System.out.println(
        options.election()
            ? "Starting a master and two replicas with node election ..."
            : "Starting a master, two replicas and three monitors ...");
    try {
      Shop shop = new Shop(options);
      Viewers viewers = new Viewers();
      String address = new Page(new Counter(shop, new Orders(shop)), viewers).open(options);
      film(shop, viewers);
      System.out.println("Sentinel clients find the master at " + shop.sentinels());
      System.out.println("The guestbook is open: " + address + "   (Ctrl-C stops it)");
    } catch (Exception e) {
      System.err.println("Cannot start the guestbook: " + e.getMessage());
      System.exit(1); // ends the servers too
    }
  }

  private static void film(Shop shop, Viewers viewers) {
    ScheduledExecutorService clock =
        Executors.newScheduledThreadPool(
            2,
            work -> {
              Thread thread = new Thread(work, "guestbook-clock");
              thread.setDaemon(true);
              return thread;
            });
    Gson gson = new Gson();
    Camera camera = new Camera(shop);
    long millis = Camera.INTERVAL.toMillis();
    Runnable show = () -> viewers.show(gson.toJson(camera.take()));
    clock.scheduleWithFixedDelay(steady(shop.book()::refresh), 0, millis, TimeUnit.MILLISECONDS);
    clock.scheduleAtFixedRate(steady(show), 0, millis, TimeUnit.MILLISECONDS);
  }

  /** A scheduled task that throws would not be run again. */
  private static Runnable steady(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (JedisException e) {
        // Nobody could be asked: the tally has counted it, and the page shows it.
      } catch (RuntimeException e) {
        System.err.println("guestbook: " + e);
      }
    };
  }
}
