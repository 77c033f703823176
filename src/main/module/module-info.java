/**
 * High availability for Jedis. The module exports its API only. It is open, because JMX, Spring and
 * JUnit use its classes by reflection.
 *
 * <p>Spring, Micrometer, OpenTelemetry and Testcontainers are automatic modules. They are readable
 * through Jedis, which is automatic too, whenever the application has them.
 */
open module io.github.jedisfailover {
  requires transitive org.apache.commons.pool2;
  requires transitive redis.clients.jedis;
  requires io.github.resilience4j.circuitbreaker;
  requires io.github.resilience4j.core;
  requires io.github.resilience4j.retry;
  requires java.management;
  requires org.slf4j;
  requires redis.clients.authentication.core;

  // Jedis needs these two, but an automatic module cannot declare that.
  requires com.google.gson;
  requires org.json;

  exports io.github.jedisfailover;
  exports io.github.jedisfailover.config;
  exports io.github.jedisfailover.event;
  exports io.github.jedisfailover.exceptions;
  exports io.github.jedisfailover.health;
  exports io.github.jedisfailover.integration.micrometer;
  exports io.github.jedisfailover.integration.opentelemetry;
  exports io.github.jedisfailover.integration.spring;
  exports io.github.jedisfailover.metrics;
  exports io.github.jedisfailover.testing;
  exports io.github.jedisfailover.testing.containers;
  exports io.github.jedisfailover.testing.junit;
  exports io.github.jedisfailover.topology;
}
