package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.listener.RunningCore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/**
 * The current view that a monitor in this JVM has of a group, read directly from its core.
 *
 * @param votedEpoch the epoch of its last vote in that group; 0 if it knows of none
 */
@NullMarked
public record LocalVoterStatus(CoreView.Master group, long votedEpoch) {
  /** Empty if the core does not answer within the limit, or does not know the group. */
  static Optional<LocalVoterStatus> ask(RunningCore core, String masterName, Duration limit) {
    try {
      CoreView view = core.view().get(limit.toMillis(), TimeUnit.MILLISECONDS);
      Optional<CoreView.Master> group = view.master(masterName);
      if (group.isEmpty()) {
        return Optional.empty();
      }
      CoreAction.AnswerPeer vote = core.vote(group.get().current(), 0, view.myId(), limit);
      long epoch = vote.leader().equals("*") ? 0 : vote.leaderEpoch();
      return Optional.of(new LocalVoterStatus(group.get(), epoch));
    } catch (CancellationException | ExecutionException | TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
