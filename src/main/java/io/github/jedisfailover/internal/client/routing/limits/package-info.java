/**
 * Computes how long an attempt may take to connect, to send its command and to get its reply. Pure.
 *
 * <p><b>Why.</b> Commands, pipelines and transactions run on pooled or shared connections. With one
 * rule for all of them, their limits cannot disagree.
 */
package io.github.jedisfailover.internal.client.routing.limits;
