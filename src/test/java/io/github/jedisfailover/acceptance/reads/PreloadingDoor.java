package io.github.jedisfailover.acceptance.reads;

import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.testsupport.Door;
import io.github.jedisfailover.testsupport.JedisDoor;
import redis.clients.jedis.UnifiedJedis;

/**
 * If the cache is on, reads each key before it is set. Some programs read a key only once, so the
 * cache would otherwise never hold an old value of it.
 *
 * @param reader the client whose cache is loaded
 */
record PreloadingDoor(Door door, Door reader) implements Door {

  static Door of(UnifiedJedis redis) {
    Door plain = new JedisDoor(redis, false);
    return new PreloadingDoor(plain, plain);
  }

  @Override
  public void set(String key, String value) {
    OptionalCache.load(() -> reader.get(key));
    door.set(key, value);
  }

  @Override
  public String get(String key) {
    return door.get(key);
  }

  @Override
  public void push(String queue, String job) {
    door.push(queue, job);
  }

  @Override
  public String pop(String queue) {
    return door.pop(queue);
  }

  @Override
  public boolean take(String lock) {
    return door.take(lock);
  }

  @Override
  public void delete(String key) {
    door.delete(key);
  }

  @Override
  public boolean countDown(String key) {
    return door.countDown(key);
  }
}
