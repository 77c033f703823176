package io.github.jedisfailover.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledForJreRange;

/** Skips a test before Java 21. {@code .ci/long servers} runs these tests on a newer JDK. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("virtual")
@EnabledForJreRange(minVersion = 21, disabledReason = "@NeedsVirtualThreads")
public @interface NeedsVirtualThreads {}
