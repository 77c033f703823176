/**
 * What releases of Jedis do differently, and which one is on the class path.
 *
 * <p><b>Why</b> {@code JedisVersion} names no class of Jedis: it has to run, and to say what is
 * wrong, where the library's other classes cannot be linked.
 */
package io.github.jedisfailover.internal.base.jedis;
