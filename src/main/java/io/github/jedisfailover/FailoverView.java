package io.github.jedisfailover;

import io.github.jedisfailover.internal.client.ClientRuntime;
import io.github.jedisfailover.internal.client.execution.View;
import io.github.jedisfailover.internal.client.execution.route.ViewOptions;

/**
 * A client with other policies or less patience, for one call or for many; made by {@code
 * client.reading(policy)}, {@code client.retrying(policy)}, {@code client.within(limit)}, {@code
 * client.durable(promise)} and {@code client.failingFast()}, which can follow each other. For the
 * rest it does what the client does: its pipelines, transactions, subscriptions and iterations
 * survive a failover in the same way, by its own policies. What it has no policy of its own for
 * follows the client's, also when that is changed while it runs.
 *
 * <p>Cheap to make: shares the pools, has no thread and no connection, needs no closing and closes
 * nothing. Takes the client's key prefix, JSON mapper and search dialect as they are when it is
 * made. Thread-safe.
 */
public class FailoverView extends RoutedJedis {
  private final ViewOptions terms;

  FailoverView(ClientRuntime runtime, ViewOptions terms) {
    this(runtime, terms, runtime.views().of(terms));
  }

  private FailoverView(ClientRuntime runtime, ViewOptions terms, View view) {
    super(runtime, view, view.connections());
    this.terms = terms;
  }

  /** Creates the unusable instance behind a CDI proxy. Applications do not call this. */
  protected FailoverView() {
    this.terms = null;
  }

  @Override
  ViewOptions terms() {
    return terms;
  }

  /** Closes nothing: the client does. */
  @Override
  public void close() {}
}
