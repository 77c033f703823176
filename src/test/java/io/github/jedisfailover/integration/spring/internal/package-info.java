/** Tests of the Lettuce transport that need no server. */
package io.github.jedisfailover.integration.spring.internal;
