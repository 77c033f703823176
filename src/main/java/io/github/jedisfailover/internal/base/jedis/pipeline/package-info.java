/** Delivers the pipeline that an application leaves open when it closes a connection. */
package io.github.jedisfailover.internal.base.jedis.pipeline;
