package shop.boot4;

import org.springframework.boot.data.redis.test.autoconfigure.DataRedisTest;

/** A test class of the application. The annotation has this package in Boot 4. */
@DataRedisTest
public class Slice {}
