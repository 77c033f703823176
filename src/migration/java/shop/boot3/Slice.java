package shop.boot3;

import org.springframework.boot.test.autoconfigure.data.redis.DataRedisTest;

/** A test class of the application. The annotation has this package in Boot 3. */
@DataRedisTest
public class Slice {}
