/**
 * Figures of clients and monitors as Micrometer meters. Needs {@code micrometer-core}, which this
 * library does not bring along.
 *
 * <p>Imports {@code metrics}, {@code topology} and the table of {@code internal.base.meters}.
 *
 * <p><b>Why</b> that table: whatever stands in it is registered and recorded here by its
 * definition.
 */
package io.github.jedisfailover.integration.micrometer;
